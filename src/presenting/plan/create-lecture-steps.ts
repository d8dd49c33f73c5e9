import { loadStory } from '../../activities/chapter/load-story';
import { findChallenge } from '../../content/challenges/catalog';
import { levelChallengeId } from '../../content/levels/catalog';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { loadDetectedProtocol } from '../../engine/protocols/load-detected-protocol';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { qualifiedScenarioName } from '../../engine/protocols/scenario-name';
import { parseAnyRun } from '../../engine/protocols/serialize-any-run';
import { forAudience } from '../../engine/share/for-audience';
import {
  createLecture,
  decodeLecture,
  LECTURE_LIMITS,
  type Lecture,
  type LectureChapterStep,
  type LectureFileError,
  type LectureRunStep,
  type LectureStep,
  lectureFromJson,
} from '../../engine/share/lecture-file';
import { parseLinkTime } from '../../engine/share/link-time-format';
import { isOverlongLink, linkFragmentOf } from '../../engine/share/parse-run-text';
import { type AnyRun, type Microseconds, withBookmarks } from '../../engine/sim';
import { exerciseChallengeId, USER_FUNCTION_EXERCISES } from '../../user-code/rules/exercises';
import { parseLectureAddress } from '../lecture-address';

export interface StepsFault extends Omit<LectureFileError, 'code'> {
  readonly code: LectureFileError['code'] | 'nothing' | 'unknown';
}

type StepsFound =
  | { readonly ok: true; readonly name: string | null; readonly steps: Lecture['steps'] }
  | { readonly ok: false; readonly fault: StepsFault };

const found = (steps: readonly LectureStep[]): StepsFound => ({ ok: true, ...createLecture('', steps), name: null });
const fault = (code: StepsFault['code']): StepsFound => ({ ok: false, fault: { code, detail: '' } });

/**
 * A step that shows a run at `at`. It takes its caption and notes from the bookmark at that time, if there is one.
 * The notes and comments in the run's text are left out, because the lecture has no place to show or delete them.
 */
export function lectureStepOfRun(run: AnyRun, at: Microseconds, group = 1): LectureRunStep {
  const { name = '', caption = '', notes = '' } = run.bookmarks?.find((bookmark) => bookmark.at === at) ?? {};
  return {
    type: 'run',
    run: encodeAnyRun(forAudience(run.bookmarks === undefined ? run : withBookmarks(run, []))),
    at,
    ...(group === 1 ? {} : { group }),
    ...(caption === '' || name === '' ? {} : { name }),
    ...(caption === '' && name === '' ? {} : { caption: caption || name }),
    ...(notes === '' ? {} : { notes }),
  };
}

export const lectureStepsOfBookmarks = (run: AnyRun): readonly LectureStep[] =>
  (run.bookmarks ?? []).map(({ at }) => lectureStepOfRun(run, at));

/** All steps of a chapter, or none if it's unknown. Rejects when loading fails. */
export async function lectureStepsOfChapter(id: string): Promise<readonly LectureChapterStep[]> {
  const stepOf = ({ id: cue }: { readonly id: string }): LectureChapterStep => ({ type: 'chapter', chapter: id, cue });
  return (await loadStory('en', id))?.steps.map(stepOf) ?? [];
}

/** Wraps a scenario's text in a step, even if it has errors. Null if the text isn't a scenario. */
async function stepsOfScenarioText(text: string): Promise<StepsFound | null> {
  const scenarios = await import('../../engine/scenario-text').catch(() => null);
  if (!scenarios?.beginsAsScenario(text)) return null;
  return text.length > LECTURE_LIMITS.scenario ? fault('tooLong') : found([{ type: 'scenario', text }]);
}

/** The steps in a file: a lecture, a scenario, or a run with its bookmarks. Never rejects. */
export async function lectureStepsOfFile(text: string): Promise<StepsFound> {
  const read = lectureFromJson(text);
  if (read.ok) return { ok: true, ...read.value };
  const scenario = read.fault.code === 'notJson' ? await stepsOfScenarioText(text) : null;
  if (scenario !== null) return scenario;
  if (read.fault.code !== 'notALecture') return { ok: false, fault: read.fault };
  await loadDetectedProtocol(text).catch(() => {});
  const run = parseAnyRun(text);
  if (!run.ok) return { ok: false, fault: read.fault };
  const steps = lectureStepsOfBookmarks(run.value);
  return found(steps.length > 0 ? steps : [lectureStepOfRun(run.value, run.value.actions.at(-1)?.at ?? 0)]);
}

/**
 * Creates steps from a Raftarium link or a file's contents. Rejects if a link's chapter or protocol can't be loaded.
 */
export async function lectureStepsOfLinkOrText(text: string): Promise<StepsFound> {
  if (/^\s*\{/.test(text)) return lectureStepsOfFile(text);
  const typed = await stepsOfScenarioText(text);
  if (typed !== null) return typed;
  const fields = linkFragmentOf(text);
  if (fields === null) return fault(isOverlongLink(text) ? 'tooLong' : 'nothing');
  const all = new URLSearchParams(fields);
  const lecture = all.get('lecture');
  if (lecture === 'named') {
    const read = decodeLecture(all.get('steps') ?? '');
    return read.ok ? { ok: true, ...read.value } : { ok: false, fault: read.fault };
  }
  const source = parseLectureAddress(fields)?.source;
  if (source?.type === 'saved') {
    const saved = (await import('./custom-lecture-plan')).customLectureOf(source)?.lecture;
    return saved ? { ok: true, ...saved } : fault('unknown');
  }
  if (all.has('run')) {
    await loadDetectedProtocol(text);
    return stepsOfRunLink(all);
  }
  if (all.has('example')) return (await stepsOfScenarioText(all.get('text') ?? '')) ?? fault('nothing');
  const chapter = all.get('story') ?? (source?.type === 'chapter' ? source.id : lecture);
  if (chapter !== null) return stepsOfChapterLink(chapter, all.get('cue'));
  const challenge = all.get('challenge');
  if (challenge !== null) {
    const variant = Number(all.get('v') ?? 1);
    const isKnown = findChallenge(challenge) !== null && variant >= 1 && variant <= LECTURE_LIMITS.variants;
    return isKnown ? found([{ type: 'challenge', challenge, variant }]) : fault('unknown');
  }
  const level = LEVEL_IDS.find((id) => id === all.get('server'));
  if (level !== undefined) return found([{ type: 'challenge', challenge: levelChallengeId(level), variant: 1 }]);
  const exercise = USER_FUNCTION_EXERCISES.find(({ id }) => id === all.get('write'));
  if (exercise !== undefined)
    return found([{ type: 'challenge', challenge: exerciseChallengeId(exercise.id), variant: 1 }]);
  const scenario = qualifiedScenarioName(all.get('protocol'), all.get('scenario'));
  if (scenario === '') return fault('nothing');
  await loadDetectedProtocol(text);
  const opened = (await import('../../content/scenario-registry')).resolveScenarioByName(scenario);
  if (opened === null) return fault('unknown');
  return found([
    lectureStepOfRun(opened.run, (all.has('t') ? parseLinkTime(all.get('t')) : null) ?? opened.climax ?? 0),
  ]);
}

async function stepsOfChapterLink(chapter: string, stepId: string | null): Promise<StepsFound> {
  const steps = await lectureStepsOfChapter(chapter);
  if (steps.length === 0) return fault('unknown');
  const one = steps.filter((step) => step.cue === stepId);
  return found(one.length > 0 ? one : steps);
}

async function stepsOfRunLink(fields: URLSearchParams): Promise<StepsFound> {
  const run = decodeAnyRun(fields.get('run') ?? '');
  if (!run.ok) return fault('damaged');
  const { text } = run.value;
  const isWhole = text !== undefined && ['example', 'lecture', 'story'].some((page) => fields.has(page));
  if (isWhole && (await import('../../engine/scenario-text')).lessonOfRun(run.value))
    return found([{ type: 'scenario', text }]);
  const marked = fields.get('lecture') === 'own' ? lectureStepsOfBookmarks(run.value) : [];
  const group = Number(fields.get('g') ?? 1);
  return found(marked.length > 0 ? marked : [lectureStepOfRun(run.value, parseLinkTime(fields.get('t')) ?? 0, group)]);
}
