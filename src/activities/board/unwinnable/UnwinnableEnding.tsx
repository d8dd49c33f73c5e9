/**
 * The unwinnable puzzle's ending. It replays the player's earlier wins against real Raft, then searches every short
 * game.
 */
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { PUZZLES, type PuzzleId } from '../../../content/puzzles';
import { type Puzzle, parseMoves } from '../../../engine/board';
import { BOARD_TEXTS, PUZZLE_TEXTS, useTexts } from '../../../i18n';
import { SentenceText } from '../../../steps/SentenceText';
import { Button, onSingleClick } from '../../../ui';
import { focusNext } from '../../reader/ReaderControls';
import { BoardControls } from '../BoardScene';
import { GameReplay } from '../GameReplay';
import { builtInPuzzle } from '../load-puzzle';
import { againstRaft } from './against-raft';
import { useEveryGame } from './useEveryGame';

interface UnwinnableEndingProps {
  readonly unwinnable: Puzzle;
  /** The winning moves for each solved puzzle, in URL format. The string is empty if the moves weren't saved. */
  readonly wins: Readonly<Record<string, string>>;
  readonly proofAddress?: string;
  readonly onKeepTrying: () => void;
  /** Shown at the end of the row of controls. */
  readonly children: ReactNode;
  readonly layOut: (scene: ReactNode, controls: ReactNode) => ReactNode;
}

export function UnwinnableEnding({
  unwinnable,
  wins,
  proofAddress,
  onKeepTrying,
  children,
  layOut,
}: UnwinnableEndingProps) {
  const texts = useTexts(BOARD_TEXTS).unwinnable;
  const solved = PUZZLES.flatMap(({ id }) => (id in wins ? id : []));
  const [index, setIndex] = useState(0);
  const search = useEveryGame(unwinnable, proofAddress, onKeepTrying);
  // The "I give up" button is gone, so move the focus to the primary button.
  useEffect(focusNext, []);
  const id = solved.at(index);
  const { scene, others, main } =
    id === undefined
      ? search
      : {
          scene: <WinAgainstRaft key={id} id={id} moves={wins[id]} place={index + 1} count={solved.length} />,
          others: index + 1 < solved.length && (
            <Button variant="plain" onClick={onSingleClick(() => setIndex(solved.length))}>
              {texts.skip}
            </Button>
          ),
          main: { label: texts.next, go: () => setIndex(index + 1) },
        };
  return layOut(
    scene,
    <BoardControls end={children}>
      {others}
      <Button variant="primary" className="controls__next" onClick={onSingleClick(main.go)}>
        {main.label}
      </Button>
    </BoardControls>,
  );
}

interface WinProps {
  readonly id: PuzzleId;
  readonly moves: string;
  readonly place: number;
  readonly count: number;
}

function WinAgainstRaft({ id, moves, place, count }: WinProps) {
  const { language } = useTexts();
  const all = useTexts(PUZZLE_TEXTS);
  const texts = useTexts(BOARD_TEXTS).unwinnable;
  const { state, isOwn } = useMemo(
    () => againstRaft(builtInPuzzle(id, all, language) as Puzzle, parseMoves(moves)),
    [id, moves, all, language],
  );
  const { puzzle, win } = state;
  return (
    <GameReplay state={state} task={texts.replay(puzzle.lesson.title ?? '', isOwn, place, count)}>
      {win?.again ? texts.stopped(win.again.game.length) : texts.notStopped}{' '}
      {puzzle.moral && <SentenceText sentence={puzzle.moral} target="_blank" />}
    </GameReplay>
  );
}
