/**
 * A lecture's URL holds the lecture, the step, and the exact time, so that a reload can restore them. Its forms are:
 * - `#lecture=<chapter>&cue=<id>&t=<ms>` for a chapter, a tour, or a ready-made lecture
 * - `#lecture=own&run=<run>&cue=<number>&t=<ms>` for a run's bookmarks
 * - `#lecture=named&steps=<lecture>&cue=<number>&t=<ms>` for a custom lecture
 * - `#lecture=saved&id=<id>&cue=<number>&t=<ms>` for a lecture that's saved in this browser
 *
 * The optional parameters are:
 * - `slide`: the `key` of a saved lecture's slide, which overrides `cue`
 * - `now`: the current run, if the presenter has changed it
 * - `until`: when the generated steps end, for a run without bookmarks, whose `t` overrides `cue`
 * - `of`: the scenario that the run started from
 * - `with`: the channel that syncs the windows
 * - `role`: which view this window shows
 * - `optional=1`: selects the full edition of a ready-made lecture
 */
import { editionHasSlide } from '../content/ready-lectures';
import { defaultEditionOf, editionsOf, readyLectureOf } from '../content/tours/catalog';
import { formatLinkTime, parseLinkTime } from '../engine/share/link-time-format';
import { RUN_LIMITS } from '../engine/share/run-limits';
import type { Microseconds } from '../engine/sim';

export interface LectureAddress {
  readonly source:
    | { readonly type: 'chapter'; readonly id: string }
    /** A run, encoded as in a link, and the scenario that it began as. */
    | { readonly type: 'own'; readonly run: string; readonly of?: string }
    /** A custom lecture, encoded by `encodeLecture`. */
    | { readonly type: 'named'; readonly steps: string }
    | { readonly type: 'saved'; readonly id: string };
  /**
   * A chapter step's ID, or the 1-based number of a bookmark or step. Null means the step at `time`, or the first step
   * if `time` is null too.
   */
  readonly stepId: string | null;
  readonly key?: string;
  /** The playback position. Null means the step's own time. */
  readonly time: Microseconds | null;
  readonly now: string | null;
  /** When the generated steps end, for a run without bookmarks. Null if it hasn't been set yet. */
  readonly until: Microseconds | null;
  readonly channel: string | null;
  readonly role: 'presenter' | 'audience';
}

const NAME = /^[a-z0-9-]{1,60}$/;
const STEP_ID = /^[\p{L}\d-]{1,60}$/u;
const SCENARIO = /^[a-z0-9/-]{1,120}$/;
const RUN = /^[\w-]+$/;

/** Parses a lecture's URL hash. Returns null if it doesn't name a lecture, and ignores other invalid fields. */
export function parseLectureAddress(hash: string): LectureAddress | null {
  if (hash.length > 2 * RUN_LIMITS.link) return null;
  const fields = new URLSearchParams(hash.replace(/^#/, ''));
  const of = (name: string, shape: RegExp) => {
    const text = fields.get(name);
    return text !== null && shape.test(text) ? text : null;
  };
  const stepId = of('cue', STEP_ID);
  const id = storyOf(of('lecture', NAME), stepId, fields.get('optional') === '1');
  const source = sourceOf(id, of);
  if (source === null) return null;
  return {
    source,
    stepId,
    key: of('slide', NAME) ?? undefined,
    time: fields.has('t') ? parseLinkTime(fields.get('t')) : null,
    now: of('now', RUN),
    until: fields.has('until') ? parseLinkTime(fields.get('until')) : null,
    channel: of('with', NAME),
    role: fields.get('role') === 'presenter' ? 'presenter' : 'audience',
  };
}

/** A ready-made lecture opens in its default edition, unless the link names another one or needs one for its slide. */
function storyOf(id: string | null, stepId: string | null, hasOptional: boolean): string | null {
  const lecture = readyLectureOf(id);
  if (lecture === undefined) return id;
  if (hasOptional) return lecture;
  const editions = editionsOf(lecture);
  const asked = editions.find((edition) => edition === id && edition !== lecture) ?? defaultEditionOf(lecture);
  return [asked, ...editions].find((edition) => editionHasSlide(edition, stepId)) ?? asked;
}

export function lectureFieldsOfStory(story: string): string {
  const lecture = readyLectureOf(story);
  if (story === lecture) return `lecture=${story}&optional=1`;
  return `lecture=${lecture && story === defaultEditionOf(lecture) ? lecture : story}`;
}

function sourceOf(
  id: string | null,
  of: (name: string, shape: RegExp) => string | null,
): LectureAddress['source'] | null {
  const [run, steps, saved, scenario] = [of('run', RUN), of('steps', RUN), of('id', /./), of('of', SCENARIO)];
  if (id === 'own') return run === null ? null : { type: 'own', run, ...(scenario !== null && { of: scenario }) };
  if (id === 'named') return steps === null ? null : { type: 'named', steps };
  if (id === 'saved') return saved === null ? null : { type: 'saved', id: saved };
  return id === null ? null : { type: 'chapter', id };
}

const firstFieldOf = (source: LectureAddress['source']): string => {
  if (source.type === 'own') return `lecture=own&run=${source.run}${source.of === undefined ? '' : `&of=${source.of}`}`;
  if (source.type === 'saved') return `lecture=saved&id=${encodeURIComponent(source.id)}`;
  return source.type === 'named' ? `lecture=named&steps=${source.steps}` : lectureFieldsOfStory(source.id);
};

export function serializeLectureAddress(address: LectureAddress): string {
  const { source, stepId, key, time, now, until, channel, role } = address;
  const fields = [
    firstFieldOf(source),
    stepId === null ? null : `cue=${stepId}`,
    key === undefined ? null : `slide=${key}`,
    time === null ? null : `t=${formatLinkTime(time)}`,
    now === null ? null : `now=${now}`,
    until === null ? null : `until=${formatLinkTime(until)}`,
    channel === null ? null : `with=${channel}`,
    role === 'audience' ? null : `role=${role}`,
  ];
  return `#${fields.filter((field) => field !== null).join('&')}`;
}
