import { useSyncExternalStore } from 'react';
import type { Violation } from '../../engine/invariants/safety-property';
import type { Box } from '../scene/geometry';
import type { StageLinks } from '../scene/message-sprites';
import { layoutPausedStage, type PausedStage, type PausedStageOptions } from '../scene/paused-stage';
import { violationLocationOf } from '../scene/shown-decision';
import type { StageLayout } from '../scene/stage-layout';
import type { SideLabel } from './PartitionSideLabels';
import { serverLabelBoxes } from './ServerNode';
import type { FrameSource, StageTexts } from './stage-types';
import type { ServerModel } from './useStageStructure';

interface StageFacts extends Omit<PausedStageOptions, 'texts' | 'breach' | 'written'> {
  readonly isResting: boolean;
  readonly texts: StageTexts;
  readonly broken: Violation<string> | null;
  readonly servers: readonly ServerModel[];
  readonly notes: readonly (string | null)[] | undefined;
  readonly sides: readonly SideLabel[];
  /** An overlay may name a server above its label: "You". */
  readonly hasNames: boolean;
}

const NEVER = () => () => {};

/** What the ring shows while paused, otherwise null. During playback no frames are built for it. */
export function useStageAtRest(source: FrameSource, links: StageLinks, facts: StageFacts): PausedStage | null {
  const { isResting, texts, broken, servers, notes, sides, hasNames, ...options } = facts;
  const snapshot = () => (isResting ? source.current() : null);
  const frame = useSyncExternalStore(isResting ? source.subscribe : NEVER, snapshot, snapshot);
  if (frame === null) return null;
  const { layout } = links;
  return layoutPausedStage(frame, links, {
    ...options,
    paused: true,
    texts: texts.verdicts,
    breach: violationLocationOf(broken, frame),
    written: [
      ...servers.flatMap((server) => serverLabelBoxes(server, layout, texts, notes?.[server.id - 1] ?? null)),
      ...sides.map(({ box }) => box),
      ...(hasNames ? nameBoxes(layout) : []),
    ],
  });
}

const nameBoxes = ({ places, font }: StageLayout): Box[] =>
  places.map(({ label: { box } }) => ({ ...box, y: box.y - font.leading, height: font.leading }));
