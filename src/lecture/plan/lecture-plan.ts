/** The plan of a lecture: an ordered list of cues, each an instant of a run with its texts. */

import type { Sentence } from '../../engine/scenario-text';
import { type AnyRun, type Microseconds, SECOND } from '../../engine/sim';
import { formatInstant } from '../../i18n';
import { plainSentence, type Step, showsStage } from '../../steps/step';
import { mentionsInCaption } from '../../store/texts/caption-mentions';
import type { LectureAddress } from '../lecture-address';
import type { ClassPollQuestion } from '../poll';

export interface LectureCue extends Step {
  /** The slide has only words: this title, which may be empty, and the caption. */
  readonly heading?: string;
  /** The presenter's notes; may be empty. */
  readonly notes: string;
  /** The title in lists. */
  readonly name: string;
  /** Shows disabled rules and violations. Chapters and challenges choose when to reveal them. */
  readonly showsFaults?: boolean;
  /** An explanation of what has just happened replaces the sentence. */
  readonly explains?: boolean;
  /** The question that `lines` belong to, if it is not the sentence. */
  readonly asks?: Sentence;
  /** Below the caption: what there is to choose from, or the answer. */
  readonly lines?: readonly string[];
  /** What the class can vote on. */
  readonly poll?: ClassPollQuestion;
  /** The cue asks what will happen, and the next one answers. */
  readonly isQuestion?: true;
  /** The cue shares a lecture step with the previous one, as an answer does with its question. */
  readonly continues?: true;
  /** The cues of released links that now mean this one. */
  readonly replaces?: readonly CueAddress[];
  /** The planned time. */
  readonly minutes?: number;
  /** The step of a story that an embed can show in its place. Without `story`, its run holds the text. */
  readonly origin?: { readonly story: string | null; readonly cue: string; readonly word: string };
}

type CueAddress = Pick<LectureAddress, 'cue' | 'time'>;

/** On paper, a cue without a sentence has its name. */
export const printedSentenceOf = ({ sentence, name }: LectureCue): Sentence =>
  sentence.text === '' ? plainSentence(name) : sentence;

/** The question that a cue answers, unless its own sentence repeats that. It stands above the answer. */
export function answeredQuestionOf({ isQuestion, poll, asks, sentence }: LectureCue): Sentence | null {
  if (isQuestion || poll?.text === undefined || poll.text === sentence.text) return null;
  return asks ?? plainSentence(poll.text);
}

/** How many steps of a lecture the cues are. An answer counts with its question. */
export const countLectureSteps = (cues: readonly LectureCue[]): number =>
  cues.filter(({ continues }) => !continues).length;

/** Leaves out each question's answer, and its notes, which may tell it, too. After a prediction the story goes on. */
export const withoutSolutions = (cues: readonly LectureCue[]): readonly LectureCue[] =>
  cues.flatMap((cue, i) => {
    if (cue.isQuestion) return { ...cue, notes: '' };
    if (!cues[i - 1]?.isQuestion) return cue;
    return cue.asks === undefined ? [] : { ...cue, asks: undefined, lines: undefined, poll: undefined };
  });

/** Whether its picture is too wide to have words beside it. */
export const cueNeedsFullWidth = (cue: LectureCue): boolean => !showsStage(cue) || cue.heading !== undefined;

/** A cue's notes without the lines of the previous cue, so that a handout prints them once. */
export function withoutRepeatedNotes({ notes, source }: LectureCue, before: LectureCue | undefined): string {
  const known = before?.notes.split('\n') ?? [];
  const lines = notes.split('\n').filter((line) => line === source?.text || !known.includes(line));
  return lines.join('\n');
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
    time: at,
    sentence: plainSentence(caption),
    about: mentionsInCaption(caption),
    notes,
    name,
    showsFaults: true,
    explains: caption === '',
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
