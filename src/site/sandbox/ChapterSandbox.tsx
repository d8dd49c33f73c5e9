import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react';
import { STORY_CACHE, storyKeyOf } from '../../activities/chapter/load-story';
import { hiddenAfterTakeOver, hideableParts } from '../../activities/reader/take-over';
import { isTour } from '../../content/tours/catalog';
import type { Frame } from '../../engine/trace/frame-types';
import { useLocalizedResource, useTexts } from '../../i18n';
import { lookOf } from '../../picture/stage/looks';
import type { StagePart, StageView } from '../../picture/stage/stage-view';
import { type Step, type Story, stepsWithWord, stepToTakeOver } from '../../steps/step';
import { pictureOfRun, viewOfStep } from '../../steps/step-stage';
import { hasRunningLeader, useAppState, useAppStore, useFrameSelector } from '../../store';
import type { ChapterLink } from '../../store/route';
import { storedWord } from '../../store/stored-keys';
import { type ChapterSandboxSettings, IN_WORDS } from './chapter-sandbox-settings';

export interface ChapterSandboxProps {
  readonly back: ChapterLink;
  /** Renders the sandbox. `taken` is null if the chapter doesn't exist or failed to load. */
  readonly children: (taken: ChapterSandboxSettings | null) => ReactNode;
}

/** The sandbox after the reader takes over a tour or chapter, with that step's cluster, caption, and task. */
export function ChapterSandbox({ back, children }: ChapterSandboxProps) {
  const key = storyKeyOf(back.chapter, back.stepId);
  const { data: story, failed } = useLocalizedResource(key === '' ? null : STORY_CACHE, key);
  const steps = useMemo(() => (story ? stepsWithWord(story, storedWord()) : []), [story]);
  const run = useAppState(({ session }) => session.run);
  if (key !== '' && story === undefined && !failed) return null;
  const step = steps.find(({ id }) => id === back.stepId);
  if (!isTour(back.chapter) && !story?.lesson) {
    if (!story) return children(null);
    return (
      <TakenChapter story={story} step={step}>
        {children}
      </TakenChapter>
    );
  }
  // If the reader takes over at the last step or an unknown one, the sandbox drops the lesson's picture and caption.
  if (step === undefined || step === steps.at(-1)) return children(IN_WORDS);
  const { arrangement, entries, keepsHues, room } = viewOfStep(step, steps);
  return children({
    view: {
      ...IN_WORDS.view,
      arrangement,
      entries,
      keepsHues,
      room,
      look: 'takenLesson',
      without: hiddenAfterTakeOver(step, run),
    },
    step,
  });
}

interface TakenChapterProps extends Pick<ChapterSandboxProps, 'children'> {
  readonly story: Story;
  /** Undefined if the URL doesn't name a step of the chapter. */
  readonly step: Step | undefined;
}

function TakenChapter({ story, step, children }: TakenChapterProps) {
  const here = step ?? story.steps[0];
  useTask(story, here);
  const view = useMemo(() => viewToTakeOver(story.steps, here), [story, here]);
  const writes = useAppState(
    ({ session }) => session.run.actions.filter(({ action }) => action.type === 'clientRequest').length,
  );
  const [before] = useState(writes);
  // After the reader's first write, show the logs and the client, even in a chapter that hides them.
  const hasWritten = writes > before;
  const without = view.without?.filter((part) => !hasWritten || (part !== 'logs' && part !== 'client'));
  return children({ view: { ...view, without }, step });
}

/** These are drawn even if the step hid them, because a reader who crashes the leader needs to see the election. */
const ALWAYS_DRAWN: readonly StagePart[] = ['messages', 'tallies'];

function viewToTakeOver(steps: readonly Step[], step: Step): StageView {
  const taken = stepToTakeOver(steps, step);
  const view = viewOfStep(taken, steps);
  // A step can use rows for any protocol, but they have no room for everything that some protocols send.
  const arrangement = pictureOfRun(taken.run).arrangement === 'rows' ? view.arrangement : 'ring';
  return {
    ...view,
    arrangement,
    look: lookOf(view).isQuiet ? 'takenChapter' : 'pane',
    subject: undefined,
    focus: null,
    notice: undefined,
    without: hideableParts(taken).filter((part) => !ALWAYS_DRAWN.includes(part)),
  };
}

/** Shows the suggested task in the sandbox. If the task needs a leader, this first plays until one is elected. */
function useTask({ steps, tryIt: chapterTask = '' }: Story, step: Step): void {
  const store = useAppStore();
  const { app, pages } = useTexts();
  const { text, isForLeader } = useMemo(() => {
    const last = steps.findLast(({ isAside }) => !isAside) ?? step;
    const own = step.tryIt === chapterTask ? undefined : step.tryIt;
    // A step's own task comes first. Otherwise, the chapter's task applies at the step that `tryAt` names, or to any
    // working cluster if there's no `tryAt`.
    const isForAny = own === undefined && last.tryAt === undefined;
    const isForOther = own === undefined && !isForAny && stepToTakeOver(steps, step) !== stepToTakeOver(steps, last);
    const asked = isForOther ? pages.story.free : (own ?? chapterTask);
    const isCut = new Set(store.frame().network.groups).size > 1;
    return { text: isForAny && isCut ? `${pages.story.healFirst} ${asked}` : asked, isForLeader: isForAny };
  }, [steps, chapterTask, step, pages, store]);
  // If the task names exactly one server, select that server.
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
}

/** Stop waiting for a leader after this many election timeouts, because the cluster may never elect one. */
const MAX_ELECTION_TIMEOUTS = 2;

/** Whether a majority of the voters are running, not isolated, and on the same side of any partition. */
function canElect({ servers, network: { groups, isolated } }: Frame): boolean {
  const voters = servers.filter(({ membership }) => membership === 'voter');
  const up = voters.filter(({ id, status }) => status === 'up' && !isolated[id - 1]);
  const sides = up.map(({ id }) => up.filter((other) => groups[other.id - 1] === groups[id - 1]).length);
  return Math.max(0, ...sides) >= (voters[0]?.majority ?? 1);
}
