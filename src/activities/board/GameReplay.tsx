/** Replays a game automatically, and lists each move as it's played. */
import type { ReactNode } from 'react';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { SentenceText } from '../../steps/SentenceText';
import { LiveStage } from '../../views/LiveStage';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { BoardScene } from './BoardScene';
import { MoveList } from './MoveList';
import type { PuzzleState } from './puzzle-state';
import { movesShown, sentenceOf } from './puzzle-words';
import { useClip } from './useClip';

interface GameReplayProps {
  readonly state: PuzzleState;
  readonly isNotRaft?: boolean;
  readonly task: ReactNode;
  /** Shown below the caption once the game is over. */
  readonly children: ReactNode;
}

export function GameReplay({ state, isNotRaft, task, children }: GameReplayProps) {
  const texts = useTexts(BOARD_TEXTS);
  const { player, ...place } = useClip(state.clip);
  const moves = movesShown(state, place, texts);
  return (
    <BoardScene
      isNotRaft={isNotRaft}
      task={task}
      stage={
        player && (
          <>
            <LiveStage player={player} view={({ entries }) => ({ entries })} selection={null} onSelect={undefined} />
            <ScreenReaderText announces={false} />
          </>
        )
      }
      moves={<MoveList moves={moves} current={moves.length} />}
      sentence={<SentenceText sentence={sentenceOf(state, place, texts)} target="_blank" />}
    >
      {place.isOver && <p className="board__hint">{children}</p>}
    </BoardScene>
  );
}
