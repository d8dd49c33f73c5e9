import type { ServerId } from '../../engine/cluster-model';
import type { Action } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { valuesWrittenIn } from '../../steps/requests-by-hand';
import { lazyComponent } from '../../store/loading/lazy-component';
import { BoardHandles, type BoardHandlesProps } from './BoardHandles';
import { DragLabel } from './DragLabel';
import { freshWrite, labelOfTalk, refusalAt } from './moves-by-hand';
import { useBoardGesture } from './useBoardGesture';
import type { WarningLabelProps } from './WarningLabel';

const WarningLabel = lazyComponent<WarningLabelProps>(
  async (language) => (await Promise.all([import('./WarningLabel'), BOARD_TEXTS.load(language)]))[0].WarningLabel,
  DragLabel,
);

export interface HandOverlayProps extends Pick<BoardHandlesProps, 'layout' | 'columns' | 'marks' | 'selected'> {
  readonly trace: Trace;
  readonly frame: Frame;
  /** Receives a move that the cluster accepts at this frame. */
  readonly onMove: (actions: readonly Action[]) => void;
  readonly onDragStart?: () => void;
  /** Whether to offer drags (`talk`) and + buttons (`submit`). By default, both are offered. */
  readonly offers?: (type: 'talk' | 'submit') => boolean;
  /** The values that + avoids. By default, those are the ones in the run. */
  readonly used?: readonly string[];
  /** In a puzzle, a drag's label doesn't give the answer away. */
  readonly isPuzzle?: boolean;
}

/** A stage's overlay for directing a cluster by hand, with drags and + buttons. */
export function HandOverlay(props: HandOverlayProps) {
  const { trace, frame, onMove, onDragStart, offers = () => true, used, isPuzzle, ...picture } = props;
  const texts = useTexts();
  const accepts = (action: Action) => refusalAt(trace, frame, action) === null;
  const gesture = useBoardGesture((move) => {
    const action: Action =
      move.type === 'talk'
        ? { type: 'talk', server: move.from, to: move.to }
        : freshWrite(move.server, used ?? valuesWrittenIn(trace.run), texts);
    // The label has already said why a drag is refused.
    if (accepts(action)) onMove([action]);
  });
  const begin = (from: ServerId | null) => {
    if (from !== null) onDragStart?.();
    gesture.begin(from);
  };
  const writable = (offers('submit') ? frame.servers : [])
    .filter(({ id, role }) => role === 'leader' && accepts(freshWrite(id, [], texts)))
    .map(({ id, log }) => ({ id, lastIndex: log.index }));
  const label: BoardHandlesProps['label'] = (way) => {
    const { from, to } = gesture;
    if (from === null) return null;
    const plain = { text: labelOfTalk(trace, frame, from, to, texts), way, layout: picture.layout };
    // The warnings start to load before the drag reaches another server.
    if (!isPuzzle && accepts({ type: 'talk', server: from, to }))
      return <WarningLabel {...plain} {...{ trace, frame, from, to }} />;
    return <DragLabel {...plain} />;
  };
  return (
    <BoardHandles
      {...picture}
      gesture={{ ...gesture, begin }}
      canSend={() => offers('talk')}
      writable={writable}
      label={label}
    />
  );
}
