/** What stands between the stage and its buttons: one sentence, and below it what to try. */
import { useEffect, useState } from 'react';
import { MILLISECOND } from '../../engine/sim';
import { BOOKMARK_TEXTS, EXPLANATION_TEXTS, NOTICE_TEXTS, useTexts } from '../../i18n';
import type { PointedMark } from '../../picture/stage/pointer/pointed-mark';
import { SentenceText } from '../../steps/SentenceText';
import type { Step } from '../../steps/step';
import { useAppState, useAppStore, useLatestViolation, violationsOf } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { SandboxOrigin } from '../../store/route';
import { useBookmarkCaption } from '../../tools/bookmarks/useBookmarkCaption';
import { markOverflowingTextRef, useFocusableScroll } from '../../ui';
import type { BrokenGuaranteeProps } from '../../views/safety/BrokenGuarantee';
import { useCurrentClimaxTexts } from '../../views/useCurrentClimaxTexts';
import { useSelectedMessage } from '../../views/useSelectedMessage';
import { LazyHeadline } from '../../views/why/LazyExplanationPane';
import { WhyButton } from '../../views/why/WhyButton';
import { isDared } from './dare-origin';
import { MentionedPanelButtons } from './MentionedPanelButtons';
import type { ProposalProps } from './Proposal';
import { useTools } from './tools';

const Proposal = lazyComponent<ProposalProps>(
  async (language) => (await Promise.all([import('./Proposal'), EXPLANATION_TEXTS.load(language)]))[0].Proposal,
  () => null,
);

const BrokenGuarantee = lazyComponent<BrokenGuaranteeProps>(
  async (language) =>
    (await Promise.all([import('../../views/safety/BrokenGuarantee'), NOTICE_TEXTS.load(language)]))[0].BrokenGuarantee,
  () => null,
);

interface SandboxWordsProps {
  readonly pointed: PointedMark | null;
  /** Where the sandbox was opened from. */
  readonly back: SandboxOrigin | null;
  /** The step that was taken over. */
  readonly step?: Step;
}

export function SandboxWords({ back, step, pointed }: SandboxWordsProps) {
  const { pages } = useTexts();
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
  const isLeaderCut = useIsJustCut();
  const stepSentence = step !== undefined && isAtStep && <SentenceText sentence={step.sentence} target="_blank" />;
  const { broken, isNow } = useBroken();
  // What clients saw is told better by the situation, such as a stale read.
  const brokenSentence = isNow && broken !== null && broken.property !== 'linearizability' && (
    <BrokenGuarantee violation={broken} part="sentence" />
  );
  const written = !isAsked && (finding || bookmark || climax?.sees || stepSentence || brokenSentence);
  return (
    <div className={`sandbox__words${hasTasks ? ' has-tasks' : ''}${broken === null ? '' : ' has-harm'}`} {...scroll}>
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
        {broken !== null && (
          <BrokenGuarantee violation={broken} part={written && written === brokenSentence ? 'cause' : 'line'} />
        )}
        {isLeaderCut && broken === null && <CutHint />}
        {(!hasTasks || isDared(back)) && task === undefined && broken === null && <Proposal onFinding={setFinding} />}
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

/** The violation at which playback stands, or else the first so far: later ones may only follow from it. */
function useBroken() {
  const latest = useLatestViolation();
  const first = useAppState(({ session }) => violationsOf(session.trace)[0]);
  const isNow = useAppState(({ playback }) => !playback.playing && playback.time === latest?.at);
  // A recording has its findings beside the stage.
  const isTold = !useIsViewingRecording() && latest !== null;
  return { broken: isTold ? (isNow ? latest : (first ?? latest)) : null, isNow };
}

/** Whether the reader's last action has cut off one server, as the button does. A drag names both sides. */
function useIsJustCut(): boolean {
  return useAppState(({ session: { run, undoable }, playback }) => {
    const last = run.actions.at(-1);
    const isCut = last?.action.type === 'partition' && last.action.groups.length === 1;
    return undoable && isCut && playback.time < last.at + CUT_HINT_STAYS;
  });
}

/** About as long as the others take to elect a leader. */
const CUT_HINT_STAYS = 400 * MILLISECOND;

/** Only a ring can be cut by a drag. */
function CutHint() {
  const { app, actions } = useTexts();
  const isRing = useTools().arrangement === 'ring';
  return isRing ? <p>{app.hints.cut}</p> : <MentionedPanelButtons task={actions.partition.label} />;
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
