import { useAppState, useAppStore } from '../../store';
import { HandOverlay, type HandOverlayProps } from './HandOverlay';
import { type HandOptions, moveByHand, usedValues } from './hand-on-store';

export interface ByHandProps extends HandOptions, Pick<HandOverlayProps, 'layout' | 'columns' | 'marks' | 'isPuzzle'> {
  /** Whether the + buttons also appear during playback. */
  readonly keepsButtons?: boolean;
}

const COMMAND_OF = { talk: 'deliver', submit: 'write' } as const;

/** Connects `HandOverlay` to the store's cluster. */
export function ByHand({ allows = () => true, words, keepsButtons = false, ...picture }: ByHandProps) {
  const store = useAppStore();
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const trace = useAppState(({ session }) => session.trace);
  const selected = useAppState(({ view: { selection } }) => (selection?.type === 'server' ? selection.id : null));
  return (
    <HandOverlay
      {...picture}
      trace={trace}
      frame={store.frameToMove()}
      onMove={(actions) => moveByHand(store, actions)}
      onDragStart={store.finishExchange}
      offers={(type) => allows(COMMAND_OF[type]) && (type === 'talk' || keepsButtons || !isPlaying)}
      used={usedValues(store, { words })}
      selected={selected}
    />
  );
}
