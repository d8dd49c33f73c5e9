import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { type ChapterCaptions, fillCaptionPlaceholders, useLocalizedResource, useTexts } from '../../i18n';
import { CHAPTER_CACHE, type LoadedChapter } from '../../learn/chapter/chapter-cache';
import { stepOfCue } from '../../learn/chapter/chapter-steps';
import { STORY_CACHE, storyKeyOf } from '../../learn/chapter/load-story';
import {
  type Chapter,
  type CuePosition,
  chapterTextsId,
  cueToOpenInSandbox,
  findChapter,
  findCuePositions,
  tryItValuesAt,
} from '../../lessons/chapters';
import { isTour } from '../../lessons/tours/catalogue';
import type { StagePart, StageView } from '../../picture/stage/stage-view';
import { stepsWithWord } from '../../steps/step';
import { viewOfStep } from '../../steps/step-stage';
import { hasRunningLeader, useAppState, useAppStore, useFrameSelector } from '../../store';
import type { ChapterLink } from '../../store/route';
import { storedWord } from '../../store/stored-keys';
import { type ChapterSandboxSettings, IN_WORDS } from './chapter-sandbox-settings';

export interface ChapterSandboxProps {
  readonly back: ChapterLink;
  /** Null: there is no such chapter. */
  readonly children: (taken: ChapterSandboxSettings | null) => ReactNode;
}

/** A taken-over tour or chapter: the sandbox with its cluster, its sentence and its task. */
export function ChapterSandbox({ back, children }: ChapterSandboxProps) {
  const key = storyKeyOf(back.chapter, back.cue);
  const { data: story, failed } = useLocalizedResource(key === '' ? null : STORY_CACHE, key);
  const steps = useMemo(() => (story ? stepsWithWord(story, storedWord()) : []), [story]);
  if (key !== '' && story === undefined && !failed) return null;
  const step = steps.find(({ id }) => id === back.cue);
  if (!isTour(back.chapter))
    return <ChapterWithTask back={back}>{(taken) => children(taken && { ...taken, step })}</ChapterWithTask>;
  // The last step hands over an ordinary cluster.
  if (step === undefined || step === steps.at(-1)) return children(IN_WORDS);
  return children({ view: { ...IN_WORDS.view, arrangement: step.picture?.arrangement ?? 'rows' }, step });
}

function ChapterWithTask({ back, children }: ChapterSandboxProps) {
  const entry = findChapter(back.chapter, back.cue);
  const { data, failed } = useLocalizedResource(
    entry === null ? null : CHAPTER_CACHE,
    entry === null ? '' : chapterTextsId(entry),
  );
  if (entry === null || failed) return children(null);
  if (data == null) return null;
  return (
    <TakenChapter back={back} {...data}>
      {children}
    </TakenChapter>
  );
}

function TakenChapter({ back, chapter, captions, children }: ChapterSandboxProps & LoadedChapter) {
  const view = useTask(chapter, captions, back);
  const writes = useAppState(
    ({ session }) => session.run.actions.filter(({ action }) => action.type === 'clientRequest').length,
  );
  const [before] = useState(writes);
  // Whoever writes wants to see where that goes, even in a chapter without logs.
  const hasWritten = writes > before;
  const without = view.without?.filter((part) => !hasWritten || (part !== 'logs' && part !== 'client'));
  return children({ view: { ...view, without } });
}

/** The reader may crash the leader, and then has to see the election. */
const ALWAYS_DRAWN: readonly StagePart[] = ['messages', 'tallies'];

function viewToTakeOver(chapter: Chapter, cues: readonly CuePosition[], taken: CuePosition): StageView {
  const steps = cues.map((cue) => stepOfCue(chapter, cue));
  const { without = [], ...view } = viewOfStep(steps[taken.index], steps);
  return { ...view, subject: undefined, focus: null, without: without.filter((part) => !ALWAYS_DRAWN.includes(part)) };
}

/** Shows the task in the sandbox, once the cluster is in a state that allows it. Returns the chapter's view. */
function useTask(chapter: Chapter, captions: ChapterCaptions, { cue }: ChapterLink) {
  const store = useAppStore();
  const { common, app, pages } = useTexts();
  const { text, isForLeader, view } = useMemo(() => {
    const found = findCuePositions(chapter);
    const positions = found.ok ? found.value : [];
    const position = positions.find((one) => one.cue.id === cue) ?? positions[0];
    const taken = cueToOpenInSandbox(positions, position);
    const own = captions.cues[position.cue.id]?.tryIt;
    const last = positions[positions.length - 1];
    // A cue's task applies at its instant; the chapter's task at a given instant, or else to any working cluster.
    const isForAny = own === undefined && last.cue.tryAt === undefined;
    const isForOther = own === undefined && !isForAny && taken !== cueToOpenInSandbox(positions, last);
    const asked = fillCaptionPlaceholders(
      isForOther ? pages.story.free : (own ?? captions.tryIt),
      tryItValuesAt(chapter, positions, position),
      common,
    );
    const isCut = new Set(store.frame().network.groups).size > 1;
    return {
      text: isForAny && isCut ? `${pages.story.healFirst} ${asked}` : asked,
      isForLeader: isForAny,
      view: viewToTakeOver(chapter, positions, taken),
    };
  }, [chapter, captions, cue, common, pages, store]);
  // Selects the server that the task is about.
  useEffect(() => {
    const names = [...new Set(text.match(/S\d/g))];
    if (names.length === 1) store.select({ type: 'server', id: Number(names[0].slice(1)) });
  }, [text, store]);
  const [isReady, setReady] = useState(false);
  const from = useMemo(() => store.time(), [store]);
  const canBegin = useFrameSelector(
    useCallback(
      (frame: Frame) =>
        hasRunningLeader(frame) ||
        !canElect(frame) ||
        frame.time > from + MAX_ELECTION_TIMEOUTS * frame.timing.electionMax,
      [from],
    ),
  );
  const needsLeader = useAppState(({ session }) => session.trace.kit.needsLeader);
  const waits = isForLeader && needsLeader && !isReady && !canBegin;
  useEffect(() => {
    setReady(!waits);
    if (!waits) return;
    store.play();
    return () => store.pause();
  }, [waits, store]);
  const task = waits ? app.taken.wait : text;
  useEffect(() => {
    store.setTask(task);
    return () => store.setTask(null);
  }, [store, task]);
  return view;
}

/** Servers that have no leader after so many timeouts may never have one. */
const MAX_ELECTION_TIMEOUTS = 2;

/** Whether enough voters run and hear each other. */
function canElect({ servers, network: { groups, isolated } }: Frame): boolean {
  const voters = servers.filter(({ membership }) => membership === 'voter');
  const up = voters.filter(({ id, status }) => status === 'up' && !isolated[id - 1]);
  const sides = up.map(({ id }) => up.filter((other) => groups[other.id - 1] === groups[id - 1]).length);
  return Math.max(0, ...sides) >= (voters[0]?.majority ?? 1);
}
