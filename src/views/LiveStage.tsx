import { use, useEffect, useRef, useState } from 'react';
import type { AnyRun } from '../engine/sim';
import { useTexts } from '../i18n';
import { Stage, type StageProps } from '../picture/stage/Stage';
import { StageDescription } from '../picture/stage/StageDescription';
import type { StageAnimation, StageView } from '../picture/stage/stage-view';
import type { Step } from '../steps/step';
import type { StepPlayer } from '../steps/step-player';
import { pictureOfRun, stageAnimationOf, viewOfStep } from '../steps/step-stage';
import { useNarratedStep } from '../steps/usePlayer';
import { useAppState, useAppStore, useLatestViolation } from '../store';
import { useReducedMotion } from './layout/document-hooks';
import { LazyProofList, PickWayContext } from './proof/lazy-proof-list';
import { useShareView } from './screen-reader/shown-view';
import { useStagePlayhead } from './useStagePlayhead';
import { useSteadyLoop } from './useSteadyLoop';

export interface LiveStageProps<S extends Step = Step>
  extends Partial<
    Pick<
      StageProps,
      'onSelect' | 'onMenu' | 'onCut' | 'onDragCut' | 'onPoint' | 'overlay' | 'selection' | 'broken' | 'leastScale'
    >
  > {
  /** With a player, the stage shows the current step and animates between steps. */
  readonly player?: StepPlayer<S> | null;
  /** Overrides for the step's view, or for the run's default view if there's no step. */
  readonly view?: Partial<StageView> | ((step: S) => Partial<StageView>);
}

/** How long the animation between the ring and the rows lasts, in real milliseconds. */
const GLIDE_MS = 500;

const isSameCluster = (one: AnyRun, other: AnyRun) =>
  one.seed === other.seed && one.config.servers === other.config.servers;

/** The stage, connected to the run in the page's store. */
export function LiveStage<S extends Step>({ player, view: changes, ...handlers }: LiveStageProps<S>) {
  const store = useAppStore();
  const { app, stage: texts } = useTexts();
  const selection = useAppState(({ view }) => view.selection);
  const paused = useAppState(({ playback }) => !playback.playing);
  const reducedMotion = useReducedMotion();
  const onPick = use(PickWayContext);
  const broken = useLatestViolation();
  const { trace, time, motion: planned, detail } = useStagePlayhead(player);
  const narratedStep = useNarratedStep(player);
  // A synchronized window receives the step and the run in separate messages, so they can briefly describe different
  // clusters. The step's marks are only drawn on the cluster that they belong to.
  const isOwnCluster =
    narratedStep !== undefined && isSameCluster((planned?.to ?? narratedStep).run, store.getState().session.run);
  const motion = isOwnCluster ? planned : null;
  const [restedAt, setRestedAt] = useState(time);
  if ((paused || time < restedAt) && time !== restedAt) setRestedAt(time);

  const step = motion?.to ?? narratedStep;
  const changesAt = (one: S | undefined) => (typeof changes === 'function' ? one && changes(one) : changes);
  const own: StageView = player && step ? viewOfStep(step, player.steps) : pictureOfRun(trace.run);
  // Once the reader has moved on from a step, its sentence no longer says what to look at.
  const isAway = !isOwnCluster || (motion === null && time !== step?.time);
  const view = { ...own, ...(isAway && { subject: undefined, focus: null, notice: undefined }), ...changesAt(step) };
  useShareView({ trace, view });
  const glide = useGlide(view, !player && !reducedMotion);
  const loop = useSteadyLoop(
    step?.isSteady && motion === null && paused && !isAway && !reducedMotion ? step : undefined,
  );
  let animation: StageAnimation | null = null;
  if (player && motion !== null) {
    const { from, ...rest } = stageAnimationOf(motion, player.steps, trace);
    animation = { ...rest, from: { ...from, view: { ...from.view, ...changesAt(motion.from) } } };
  } else if (glide !== null) {
    animation = {
      from: { trace, time, view: glide.from },
      until: time,
      lead: glide.lead,
      settle: 1,
    };
  } else if (!paused || loop) animation = { from: { trace, time: restedAt, view }, lead: 1, settle: 0 };
  const stage = (
    <Stage
      onSelect={store.select}
      groups={store.groupTraces()}
      trace={trace}
      time={loop?.time ?? time}
      view={view}
      animation={animation}
      detail={detail}
      texts={texts}
      selection={selection}
      reducedMotion={reducedMotion}
      broken={broken}
      {...handlers}
    />
  );
  return (
    <>
      {step?.proof === undefined ? (
        stage
      ) : (
        <LazyProofList
          proof={step.proof}
          isPlaying={motion !== null && time < step.time}
          onPick={onPick}
          stage={stage}
        />
      )}
      {loop?.button}
      <StageDescription
        {...{ trace, time, view, texts }}
        groups={store.groupTraces()}
        broken={handlers.broken === undefined ? broken : handlers.broken}
        isPlaying={!paused}
        heading={app.regions.describe}
      />
    </>
  );
}

/** Animates the change to another arrangement, or to the parts that a line of code needs. Returns null once it's over. */
function useGlide(view: StageView, isWanted: boolean) {
  const { animate } = useAppStore();
  const layout = String([view.arrangement, view.running && view.without]);
  const shown = useRef(view);
  useEffect(() => {
    shown.current = view;
  });
  const [glide, setGlide] = useState({ from: view, to: layout, lead: 1 });
  if (glide.to !== layout) setGlide({ from: shown.current, to: layout, lead: isWanted ? 0 : 1 });
  const isMoving = glide.lead < 1;
  useEffect(() => {
    if (!isMoving) return;
    return animate((passed) => {
      setGlide((before) => ({ ...before, lead: Math.min(1, before.lead + passed / GLIDE_MS) }));
      return true;
    });
  }, [animate, isMoving]);
  return isMoving ? glide : null;
}
