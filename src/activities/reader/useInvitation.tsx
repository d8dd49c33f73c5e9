import { useState } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import { frameAt } from '../../engine/trace/frame-at';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import { curvePath } from '../../picture/primitives/svg-paths';
import { partitionGroups } from '../../picture/stage/layout/sides';
import type { Step } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { traceOfStep } from '../../steps/step-stage';
import type { LiveStageProps } from '../../views/LiveStage';

interface Invitation extends Pick<LiveStageProps, 'onSelect' | 'onCut' | 'overlay'> {
  readonly hint?: string;
}

const frameOf = (step: Step) => frameAt(traceOfStep(step), step.time);
const textOf = (groups: readonly (readonly ServerId[])[]) => groups.map(String).sort().join(' ');

/** Lets the reader start the next step by crashing a server or drawing a partition. */
export function useInvitation({ steps, position }: StepPlayer, onDone: () => void): Invitation {
  const { common } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const [miscut, setMiscut] = useState<Step | null>(null);
  const { index, goal } = position();
  const [step, next] = steps.slice(index);
  if (goal !== null) return {};
  if (step.invites === 'crash') {
    const victims = next.run.actions.flatMap(({ at, action }) =>
      action.type === 'crash' && at >= step.time && at <= next.time ? action.server : [],
    );
    return {
      hint: texts.clickToCrash(common.servers(victims.slice(0, 1))),
      onSelect: (target) => target?.type === 'server' && victims.includes(target.id) && onDone(),
    };
  }
  // Only a ring has room to draw a partition. In rows, the reader uses the button instead.
  if (step.invites !== 'cut' || step.picture?.arrangement !== 'ring') return {};
  const { network } = frameOf(next);
  const sides = partitionGroups(network);
  return {
    hint: miscut === step ? texts.cutAgain(sides.map((side) => common.servers(side))) : texts.drawCut,
    onCut: (groups) => (textOf(groups) === textOf(sides) ? onDone() : setMiscut(step)),
    overlay: (layout) =>
      layout
        .cutsBetween(sides)
        .map(curvePath)
        .map((path) => <path key={path} className="tour__guide" d={path} />),
  };
}
