/** The plan of a lecture: an ordered list of cues, each an instant of a run with its texts. */

import type { Sentence } from '../../../engine/scenario-text';
import { type AnyRun, type Microseconds, SECOND } from '../../../engine/sim';
import { type ChapterCaptions, formatInstant } from '../../../i18n';
import type { CueFigure, SideBySideRun } from '../../../lessons/chapters';
import type { StageView } from '../../../picture/stage/stage-view';
import type { ProtocolComparisonResultsProps } from '../../chapter/side-by-side/ProtocolComparisonResults';
import type { Step } from '../../steps/step';
import { mentionsInCaption } from '../../texts/caption-mentions';
import type { LectureAddress } from '../lecture-address';
import type { ClassPollQuestion } from '../poll';

export interface LectureCue extends Step {
  readonly scenario: string | null;
  readonly group: number;
  /** The text for the audience; may be empty. Without `about`, the servers that it names are highlighted. */
  readonly caption: string;
  /** The caption with its bold, italics, code and links. */
  readonly sentence?: Sentence;
  /** The slide has only words: this title, which may be empty, and the caption. */
  readonly heading?: string;
  /** Where the paper says it; the notes begin with it. */
  readonly source?: string;
  /** The presenter's notes; may be empty. */
  readonly notes: string;
  /** The title in lists. */
  readonly name: string;
  readonly figure: CueFigure | null;
  readonly content: SlideContent;
  /** Below the caption: what there is to choose from, or the answer. */
  readonly lines?: readonly string[];
  /** What the class can vote on. */
  readonly poll?: ClassPollQuestion;
  /** A note for each server, shown while paused at this cue. */
  readonly serverNotes?: readonly (string | null)[];
  /** The cue asks what will happen, so the picture must not give it away. */
  readonly isQuestion?: true;
  /** The cue shares a lecture step with the previous one, as an answer does with its question. */
  readonly continues?: true;
  /** The cues of released links that now mean this one. */
  readonly replaces?: readonly CueAddress[];
  /** The planned time. */
  readonly minutes?: number;
  /** Runs of several protocols, shown side by side instead of `run`. */
  readonly together?: SideBySideCue;
}

type CueAddress = Pick<LectureAddress, 'cue' | 'time'>;

interface SideBySideCue {
  readonly runs: readonly SideBySideRun[];
  /** A caption for each protocol, by its id. */
  readonly each: Readonly<Record<string, string>>;
  /** If set, a table of the requests' outcomes replaces the runs. */
  readonly verdicts: ProtocolComparisonResultsProps | null;
}

/** What a lecture adds to the view of a step. */
export function lectureViewOf({
  about,
  caption,
  lines,
  content,
  picture,
  serverNotes,
  isQuestion,
}: LectureCue): Partial<StageView> {
  return {
    // A question is about all servers, whichever it names, and so is its answer.
    subject: lines === undefined ? (about ?? mentionsInCaption(caption)) : {},
    words: picture?.words && (content.captions?.words ?? {}),
    notes: serverNotes,
    isQuestion,
  };
}

/** How many steps of a lecture the cues are. An answer counts with its question. */
export const countLectureSteps = (cues: readonly LectureCue[]): number =>
  cues.filter(({ continues }) => !continues).length;

/** Leaves out the cue that answers each question, and the question's notes, which may tell the answer, too. */
export const withoutSolutions = (cues: readonly LectureCue[]): readonly LectureCue[] =>
  cues.filter((_, i) => !cues[i - 1]?.isQuestion).map((cue) => (cue.isQuestion ? { ...cue, notes: '' } : cue));

/** Whether its picture is too wide to have words beside it. */
export const cueNeedsFullWidth = ({ figure, together, heading }: LectureCue): boolean =>
  figure !== null || together !== undefined || heading !== undefined;

/** A cue's notes without the lines of the previous cue, so that a handout prints them once. */
export function withoutRepeatedNotes({ notes, source }: LectureCue, before: LectureCue | undefined): string {
  const known = before?.notes.split('\n') ?? [];
  const lines = notes.split('\n').filter((line) => line === source || !known.includes(line));
  return lines.join('\n');
}

/** What is on a slide beside the caption. */
export interface SlideContent {
  readonly captions: ChapterCaptions | null;
  /** Shows disabled rules and violations. Chapters and challenges choose when to reveal them. */
  readonly faults?: boolean;
  /** There is no caption; an automatic explanation replaces it. */
  readonly why?: boolean;
}

export interface LecturePlan {
  readonly title: string;
  readonly cues: readonly LectureCue[];
  /** The chapters around this one. */
  readonly before?: string;
  readonly next?: { readonly id: string; readonly title: string };
  /** The address where the lecture is edited, for the back link. */
  readonly home?: string;
}

/** The planned minutes for the cues before `index`; null if nothing was planned. */
export function plannedMinutesUntil(cues: readonly LectureCue[], index: number): number | null {
  if (cues.every(({ minutes }) => minutes === undefined)) return null;
  return cues.slice(0, index).reduce((sum, { minutes = 0 }) => sum + minutes, 0);
}

/** A named instant. */
export interface NamedInstant {
  readonly at: Microseconds;
  readonly name: string;
  /** In place of the explanation of what has just happened. */
  readonly caption?: string;
}

const PLAIN: SlideContent = { captions: null, faults: true };
const EXPLAINED: SlideContent = { ...PLAIN, why: true };

/** An instant of a run. Without a caption, the slide explains what has just happened. */
export function createLectureCue(
  run: AnyRun,
  { at, name }: NamedInstant,
  i: number,
  caption = '',
  notes = '',
): LectureCue {
  return {
    id: String(i + 1),
    run,
    scenario: null,
    time: at,
    group: 1,
    caption,
    notes,
    name,
    figure: null,
    content: caption === '' ? EXPLAINED : PLAIN,
  };
}

/** The plan of a run with bookmarks, in their order. */
export function lecturePlanOfBookmarks(
  run: AnyRun,
  title: string,
  nameOf: (name: string, place: number) => string,
): LecturePlan {
  const cues = (run.bookmarks ?? []).map(({ at, name, caption, notes }, i) =>
    createLectureCue(run, { at, name: nameOf(name, i + 1) }, i, caption || name, notes),
  );
  return { title, cues };
}

/** The plan of a run without bookmarks: its key moments are the cues. */
export function lecturePlanOfKeyMoments(run: AnyRun, title: string, moments: readonly NamedInstant[]): LecturePlan {
  return { title, cues: moments.map((moment, i) => createLectureCue(run, moment, i, moment.caption)) };
}

/** The limit of the messages between windows. */
const MOMENTS_MOST = 1000;

/** The start, and the first that is named at each later instant. */
export function distinctNamedInstants(named: readonly NamedInstant[], from: Microseconds): readonly NamedInstant[] {
  const moments = [{ at: from, name: formatInstant(from) }];
  for (const moment of named) if (moment.at > moments[moments.length - 1].at) moments.push(moment);
  return moments.slice(0, MOMENTS_MOST);
}

/** Automatic cues continue this long after the last action and the start of the lecture, in virtual time. */
const AFTER: Microseconds = SECOND;

/** The end of the automatic cues. */
export function automaticCuesEndTime(run: AnyRun, begun: Microseconds | null): Microseconds {
  return Math.max(run.actions.at(-1)?.at ?? 0, begun ?? 0) + AFTER;
}

/** What an address names today: itself, or the cue that has replaced a released one. Time null: at that cue. */
export function upgradeCueAddress(cues: readonly LectureCue[], address: CueAddress): CueAddress {
  const { cue, time } = address;
  for (const { id, replaces = [] } of cues) {
    const former = replaces.find((one) => one.cue === cue);
    if (former !== undefined) return { cue: id, time: time === former.time ? null : time };
  }
  return address;
}

/** The latest cue at or before an instant, else the first one. */
export function cueIndexAt(cues: readonly LectureCue[], time: Microseconds): number {
  const reached = cues.filter((cue) => cue.run === cues[0].run && cue.time <= time);
  return reached.length === 0 ? 0 : cues.indexOf(reached.reduce((last, cue) => (cue.time > last.time ? cue : last)));
}
