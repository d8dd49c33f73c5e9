/** What stands between the stage and its buttons: one sentence, and below it what to try. */
import { useEffect, useState } from 'react';
import { BOOKMARK_TEXTS, EXPLANATION_TEXTS, useTexts } from '../../i18n';
import type { PointedMark } from '../../picture/stage/pointer/pointed-mark';
import { SentenceText } from '../../steps/SentenceText';
import type { Step } from '../../steps/step';
import { useAppState, useAppStore } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { SandboxOrigin } from '../../store/route';
import { useBookmarkCaption } from '../../tools/bookmarks/useBookmarkCaption';
import { markOverflowingTextRef, useFocusableScroll } from '../../ui';
import { useCurrentClimaxTexts } from '../../views/useCurrentClimaxTexts';
import { useSelectedMessage } from '../../views/useSelectedMessage';
import { LazyHeadline } from '../../views/why/LazyExplanationPane';
import { WhyButton } from '../../views/why/WhyButton';
import { isDared } from './dare-origin';
import { MentionedPanelButtons } from './MentionedPanelButtons';
import type { ProposalProps } from './Proposal';

const Proposal = lazyComponent<ProposalProps>(
  async (language) => (await Promise.all([import('./Proposal'), EXPLANATION_TEXTS.load(language)]))[0].Proposal,
  () => null,
);

interface SandboxWordsProps {
  readonly pointed: PointedMark | null;
  /** Where the sandbox was opened from. */
  readonly back: SandboxOrigin | null;
  /** The step that was taken over. */
  readonly step?: Step;
  readonly cutting: boolean;
}

export function SandboxWords({ back, step, cutting, pointed }: SandboxWordsProps) {
  const { app, pages } = useTexts();
  const { told } = useTexts(BOOKMARK_TEXTS);
  const scroll = useFocusableScroll<HTMLDivElement>(pages.story.narration);
  useEffect(() => markOverflowingTextRef(scroll.ref.current), [scroll.ref]);
  useTask(back);
  usePlayOnOpen(isDared(back) && step === undefined);
  const climax = useCurrentClimaxTexts();
  const task = useAppState(({ view }) => view.task) ?? climax?.tries;
  const hasTasks = useAppState(({ session }) => session.scenario !== null) || back !== null;
  const bookmark = useBookmarkCaption();
  const isAtStep = useIsAtStep(step);
  const isAsked = useSelectedMessage() !== null || pointed !== null;
  const [finding, setFinding] = useState<string | null>(null);
  const stepSentence = step !== undefined && isAtStep && <SentenceText sentence={step.sentence} target="_blank" />;
  const written = cutting ? app.hints.cut : !isAsked && (finding || bookmark || climax?.sees || stepSentence);
  return (
    <div className={hasTasks ? 'sandbox__words has-tasks' : 'sandbox__words'} {...scroll}>
      <section className={written ? 'told' : undefined} aria-label={written ? told : undefined} aria-live="polite">
        {written && (
          <p>
            {written}
            {written === climax?.sees && <WhyButton />}
          </p>
        )}
      </section>
      {!written && <LazyHeadline hasButtons pointed={pointed} inWords={isDared(back)} />}
      <div className="moment" aria-live="polite">
        {(!hasTasks || isDared(back)) && task === undefined && <Proposal onFinding={setFinding} />}
        {task !== undefined && (
          <>
            <p className="moment__tries">{task}</p>
            <MentionedPanelButtons task={task} />
          </>
        )}
      </div>
    </div>
  );
}

/**
 * Actions within this time after a step are settings made by taking over, not the reader's. In virtual microseconds.
 */
const HAND_OVER = 1000;

/** Whether the cluster is still as the step left it: the reader has neither acted nor played on. */
function useIsAtStep(step: Step | undefined): boolean {
  return useAppState(({ session, playback }) => {
    if (step === undefined || playback.playing || Math.abs(playback.time - step.time) > HAND_OVER) return false;
    return session.run.actions.every(({ at, action }) => at <= step.time || action.type.startsWith('set'));
  });
}

/** Links usually open paused, but a cluster that the first page or a tour hands over starts playing. */
function usePlayOnOpen(isWanted: boolean): void {
  const store = useAppStore();
  const config = useAppState(({ session }) => session.run.config);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another configuration is another cluster.
  useEffect(() => {
    if (isWanted && !store.isMotionReduced() && !store.isHeld()) store.play();
  }, [store, config, isWanted]);
}

/** Loads the task from the chapter, FAQ or challenge that the run was opened from. */
function useTask(back: SandboxOrigin | null): void {
  const store = useAppStore();
  const texts = useTexts();
  const { language } = texts;
  const place = originHasTask(back) ? JSON.stringify(back) : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts of a language are always the same.
  useEffect(() => {
    if (place === null || back === null || 'chapter' in back) return;
    let isWanted = true;
    import('./load-sandbox-task-prompt')
      .then(({ loadSandboxTaskPrompt }) => loadSandboxTaskPrompt(texts, back))
      .then(
        (task) => {
          if (!isWanted || task === null) return;
          store.setTask(task.text);
          if (task.playsFrom === store.time() && !store.isMotionReduced()) store.play();
        },
        () => undefined,
      );
    return () => {
      isWanted = false;
      store.setTask(null);
    };
  }, [store, language, place]);
}

/** Chapters, questions and challenges tell the reader what to do. */
const originHasTask = (back: SandboxOrigin | null): boolean =>
  back !== null && ('chapter' in back || 'question' in back || 'challenge' in back);
