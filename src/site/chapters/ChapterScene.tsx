/** A step of a chapter: its longer sentence stands beside the picture, with its source and what to try. */
import { useState, useSyncExternalStore } from 'react';
import { type ChapterListTexts, useTexts } from '../../i18n';
import { ChapterFigures } from '../../learn/chapter/ChapterFigures';
import { LazyNextStepLink } from '../../learn/progress/LazyNextStepLink';
import { isLastChapterStep, loadReadingProgress } from '../../learn/progress/reading-progress';
import { focusNext } from '../../learn/reader/ReaderControls';
import { findChapter, type SideBySideRun } from '../../lessons/chapters';
import { StepQuestion } from '../../steps/StepQuestion';
import { type Step, showsStage, toldStepIndex } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { lazyComponent } from '../../store/loading/lazy-component';
import { challengeAddress } from '../../store/route';
import { LiveStage } from '../../views/LiveStage';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { RaftGroupChooser } from '../../views/raft/RaftGroupChooser';
import { useRaftGroups } from '../../views/raft/useRaftGroups';
import { ChapterMenu } from './ChapterMenu';
import { ChapterNarration } from './ChapterNarration';

const ClientWaitLanes = lazyComponent(
  async () => (await import('./ClientWaitLanes')).ClientWaitLanes,
  ({ children }) => <div style={{ height: 78 }}>{children}</div>,
);

interface ChapterSceneProps {
  readonly id: string;
  readonly contents: ChapterListTexts;
  readonly player: StepPlayer;
  /** The index of the step in the address; -1 if there is no such step. */
  readonly wanted: number;
  readonly onOpen: (run: SideBySideRun) => void;
}

/** Until readers know roles, they cannot take over. */
export const knowsRoles = ({ picture }: Step): boolean => !picture?.without?.includes('roles');

/** On an upright phone the question is in the footer, and so always in sight. */
function useAsksInFooter(): boolean {
  const { form, width, height } = usePageLayout();
  return form === 'narrow' && width <= height;
}

export function ChapterScene({ id, contents, player, wanted, onOpen }: ChapterSceneProps) {
  const texts = useTexts().pages.story;
  const narrow = usePageLayout().form === 'narrow';
  const asksInFooter = useAsksInFooter();
  const position = useSyncExternalStore(player.subscribe, player.position);
  const last = player.steps.length - 1;
  const step = player.steps[toldStepIndex(position)];
  const shown = player.steps[position.index];
  const [isLost] = useState(wanted < 0);
  // Who looks up a step of a finished chapter wants to go back to where they were.
  const [isLookingUp] = useState(
    () => wanted > 0 && wanted < last && isLastChapterStep(id, loadReadingProgress().places[id]),
  );
  // On phones, high pictures would push the sentence out of sight.
  const isSaidFirst = !showsStage(shown) && shown.figure?.type !== 'diagram';
  const challenge = position.index === last ? findChapter(id)?.challenge : undefined;
  const offer = knowsRoles(step) && step.tryIt !== undefined && (
    <div className="try">
      <div>
        <h2>{texts.tryIt}</h2>
        <p>{step.tryIt}</p>
      </div>
      {challenge !== undefined && (
        <a className="button" href={challengeAddress({ challenge, variant: 1 })} title={texts.challengeHint}>
          {texts.challenge}
        </a>
      )}
    </div>
  );
  const narration = (
    <section id="narration" className="narration" aria-label={texts.narration} tabIndex={-1}>
      {!narrow && <ChapterMenu id={id} contents={contents} />}
      <ChapterNarration step={step} />
      {isLost && (
        <p className="narration__lost" role="status">
          {texts.noCue}
        </p>
      )}
      {!asksInFooter && <StepQuestion player={player} onAnswered={focusNext} />}
      {isLookingUp && <LazyNextStepLink className="button narration__way-back" />}
      {!narrow && offer}
    </section>
  );
  return (
    <>
      {!narrow && narration}
      <div className="story__pictures">
        {narrow && isSaidFirst && narration}
        {showsStage(shown) ? <ChapterStage player={player} /> : <ChapterFigures step={shown} onOpen={onOpen} />}
        {narrow && !isSaidFirst && narration}
        {narrow && offer}
      </div>
    </>
  );
}

function ChapterStage({ player }: { readonly player: StepPlayer }) {
  const texts = useTexts();
  const groups = useRaftGroups();
  return (
    <section className={`story__stage${groups.length === 0 ? '' : ' has-groups'}`} aria-label={texts.app.regions.stage}>
      <RaftGroupChooser groups={groups} />
      <LiveStage player={player} />
    </section>
  );
}

/** Above the controls: the question, or a lane for each protocol that is compared. */
export function ChapterFoot({ player, step }: { readonly player: StepPlayer; readonly step: Step }) {
  const narrow = usePageLayout().form === 'narrow';
  if (useAsksInFooter()) return <StepQuestion player={player} onAnswered={focusNext} />;
  const steps = player.steps.filter(({ run }) => run === step.run);
  const [{ together, time }] = steps;
  if (together === undefined || narrow) return null;
  return (
    <ClientWaitLanes
      runs={together.runs}
      from={Math.min(together.from ?? time, time)}
      to={steps[steps.length - 1].time}
    />
  );
}
