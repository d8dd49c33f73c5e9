/**
 * Lets a scenario's polls keep their IDs, and so their votes, through edits. The text is compared with the one that was
 * last presented instead of the previous edit, because typing passes through drafts that lack a question or an option.
 */
import { type PresentedScenario, presentedScenarioOf } from '../../engine/share/lecture-file';
import { hashOf } from '../../engine/share/text-hash';
import { editDistance } from '../../engine/spelling-suggestions';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { memoize } from '../../engine/utils';
import type { Step, StepPair } from '../../steps/step';
import type { SlideStep } from './lecture-plan';
import { pollIdOf } from './story-plan';

type PollSlide = Step & Partial<SlideStep>;

/** Changes the ID of a slide's poll, and of the polls in its wrong options' outcomes and its follow-up question. */
export function withPollIds<S extends PollSlide>(slide: S, idOf: (id: string, slide: PollSlide) => string): S {
  const { poll, question } = slide;
  if (poll === undefined) return slide;
  const own = { ...poll, question: idOf(poll.question, slide) };
  const behind = (step: Step) => withPollIds(step, idOf);
  const turn = question?.turn && {
    ...question.turn,
    detours: Object.fromEntries(Object.entries(question.turn.detours).map(([i, step]) => [i, behind(step)])),
    secondCase: question.turn.secondCase?.map(behind) as StepPair | undefined,
  };
  return { ...slide, poll: own, ...(question && { question: { ...question, turn } }) };
}

interface ScenarioPoll {
  /** The ID that the text alone gives the poll. */
  readonly id: string;
  readonly question: string;
  readonly options: readonly string[];
  readonly slide: PollSlide;
}

/**
 * The cluster that a question is about, as text. Its run won't do, because the compiler chooses some settings to suit
 * the steps after the question.
 */
const clusterOf = memoize(({ hasNoCluster, run, time }: Step): string => {
  if (hasNoCluster) return '';
  const { servers, network, options, messages } = frameAt(createTrace(run), time);
  return JSON.stringify([
    servers.map(({ status, role, term, votedFor, commitIndex, log }) => [
      status,
      role,
      term,
      votedFor,
      commitIndex,
      log,
    ]),
    [network.groups, network.isolated, network.cuts],
    messages.map(({ from, to }) => [from, to]),
    options,
  ]);
});

/** The polls in order, each follow-up question right after the one that it follows. */
function pollsIn(slides: readonly PollSlide[]): readonly ScenarioPoll[] {
  return slides.flatMap((slide) => {
    const { isQuestion, poll, question } = slide;
    if (!isQuestion || !poll || !question) return [];
    const own = {
      id: poll.question,
      question: poll.text ?? '',
      options: question.options.map(({ text }) => text),
      slide,
    };
    return [own, ...pollsIn(question.turn?.secondCase ?? [])];
  });
}

const distance = (one: string, other: string): number =>
  one === other ? 0 : editDistance(one.toLowerCase(), other.toLowerCase());

/** Whether one text reads as a correction of the other: it adds or drops words, or at least half of it is the same. */
function isRewording(one: string, other: string): boolean {
  const [shorter, longer] = [one, other].map((text) => text.toLowerCase()).sort((a, b) => a.length - b.length);
  const words = (text: string) => text.match(/\p{sc=Han}|[^\s\p{P}\p{sc=Han}]+/gu) ?? [text];
  const known = new Set(words(longer));
  return words(shorter).every((word) => known.has(word)) || distance(one, other) <= Math.max(1, longer.length / 2);
}

/** How many characters were changed, or null if the earlier poll's votes would mean something else in the later one. */
function rewordingOf(earlier: ScenarioPoll, later: ScenarioPoll): number | null {
  if (earlier.options.length !== later.options.length) return null;
  if (!isRewording(earlier.question, later.question)) return null;
  let changed = distance(earlier.question, later.question);
  for (const [i, option] of later.options.entries()) {
    const own = distance(earlier.options[i], option);
    const hasMoved = earlier.options.some((other) => distance(other, option) < own);
    if (hasMoved || !isRewording(earlier.options[i], option)) return null;
    changed += own;
  }
  return clusterOf(earlier.slide) === clusterOf(later.slide) ? changed : null;
}

/** Maps each later poll to the index of the earlier one that it continues. The closest pairs are matched first. */
function matchPolls(earlier: readonly ScenarioPoll[], later: readonly ScenarioPoll[]): Map<ScenarioPoll, number> {
  const pairs = later.flatMap((poll, to) =>
    earlier.flatMap((old, from) => {
      const changed = rewordingOf(old, poll);
      return changed === null ? [] : { poll, from, changed, moved: Math.abs(to - from) };
    }),
  );
  const matches = new Map<ScenarioPoll, number>();
  const taken = new Set<number>();
  for (const { poll, from } of pairs.sort((a, b) => a.changed - b.changed || a.moved - b.moved)) {
    if (matches.has(poll) || taken.has(from)) continue;
    matches.set(poll, from);
    taken.add(from);
  }
  return matches;
}

/**
 * Gives an edited scenario's polls their IDs. A new poll's ID isn't random, because every window has to arrive at the
 * same one.
 *
 * @param load returns a text's slides, or none if it has errors
 * @returns the slides, and what the step has to store once they've been presented
 */
export async function identifyPolls(
  { id, text, presented }: { readonly id?: string; readonly text: string; readonly presented: PresentedScenario },
  load: (text: string) => Promise<readonly SlideStep[]>,
): Promise<{ slides: readonly SlideStep[]; presented: PresentedScenario }> {
  const slides = await load(text);
  if (slides.length === 0) return { slides, presented };
  const [earlier, later] = [pollsIn(await load(presented.text)), pollsIn(slides)];
  const current = presentedScenarioOf(text);
  const isEdited = current.hash !== presented.hash || current.text !== presented.text;
  const matches = isEdited ? matchPolls(earlier, later) : new Map(later.map((poll, i) => [poll, i]));
  const revision = (presented.revision ?? 0) + Number(isEdited);
  const polls = later.map((poll) => {
    const from = matches.get(poll);
    if (from === undefined) return `own-${hashOf(`${id} ${poll.id}`)}-r${revision}.1`;
    const { slide } = earlier[from];
    return presented.polls?.[from] ?? pollIdOf(presented.hash, slide.origin?.stepId ?? slide.id);
  });
  const ids = new Map(later.map((poll, i) => [poll.id, polls[i]]));
  return {
    slides: slides.map((slide) => withPollIds(slide, (own) => ids.get(own) ?? own)),
    presented: isEdited ? { ...current, polls, revision } : presented,
  };
}
