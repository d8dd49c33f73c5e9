import type { ServerId } from '../../engine/cluster-model';
import { useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { BoardHandles, type BoardHandlesProps } from './BoardHandles';
import { freshWrite, type HandOptions, labelOfTalk } from './moves-by-hand';
import { useBoardGesture } from './useBoardGesture';

export type ByHandProps = HandOptions & Pick<BoardHandlesProps, 'layout' | 'columns' | 'marks'>;

/** A stage's overlay for directing the store's cluster by hand, with drags and the leaders' + buttons. */
export function ByHand({ allows = () => true, words, ...picture }: ByHandProps) {
  const store = useAppStore();
  const texts = useTexts();
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const writeAt = (server: ServerId) => freshWrite(store, server, texts, { words });
  const gesture = useBoardGesture((move) => {
    const action =
      move.type === 'talk' ? ({ type: 'talk', server: move.from, to: move.to } as const) : writeAt(move.server);
    // The label has already said why a move is refused.
    if (store.refusal(action) === null) store.act(action);
  });
  const begin = (from: ServerId | null) => {
    // The next move starts from the end of an exchange that's still playing, so its label has to as well.
    if (from !== null && isPlaying && store.frame().isByHand) store.finishPlayRequest();
    gesture.begin(from);
  };
  const writable = (isPlaying || !allows('write') ? [] : store.frame().servers)
    .filter(({ id, role }) => role === 'leader' && store.refusal(writeAt(id)) === null)
    .map(({ id, log }) => ({ id, lastIndex: log.index }));
  return (
    <BoardHandles
      {...picture}
      gesture={{ ...gesture, begin }}
      canSend={() => allows('deliver')}
      writable={writable}
      label={gesture.from === null ? null : labelOfTalk(store, gesture.from, gesture.to, texts)}
    />
  );
}
