/** A puzzle in play: the stage with its drag handles, the caption, and one row of controls. */
import { type ReactNode, useEffect, useState } from 'react';
import { actionsIn, MAX_MOVES, positionOf } from '../../engine/board';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { withServerNames } from '../../i18n/server-display-names';
import { SentenceText } from '../../steps/SentenceText';
import { Button, onSingleClick } from '../../ui';
import { BoardHandles } from '../../views/by-hand/BoardHandles';
import { useBoardGesture } from '../../views/by-hand/useBoardGesture';
import { LiveStage } from '../../views/LiveStage';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { focusNext } from '../reader/ReaderControls';
import { BoardControls, BoardScene } from './BoardScene';
import { handlesOf } from './handles-of';
import { MoveList } from './MoveList';
import type { PuzzleAction, PuzzleState } from './puzzle-state';
import { asideOf, gestureInWords, movesShown, sentenceOf } from './puzzle-words';
import { ServerActions } from './ServerActions';
import { UnwinnableEnding } from './unwinnable/UnwinnableEnding';
import { useClip } from './useClip';
import { useAdvice, useFewest } from './usePuzzleSearch';

interface BoardProps {
  readonly state: PuzzleState;
  readonly dispatch: (action: PuzzleAction) => void;
  /** Whether this is the first puzzle, which shows the first move of its solution to teach the gesture. */
  readonly isFirst?: boolean;
  /** Replaces the help text below the caption. */
  readonly notice?: string;
  /**
   * A link to the step that teaches the puzzle's rule or, for the unwinnable puzzle, to the proof that it can't be won.
   */
  readonly lessonAddress?: string;
  /**
   * Each solved puzzle's winning moves (empty if not saved). They're replayed if the player gives up on the unwinnable
   * puzzle.
   */
  readonly wins?: Readonly<Record<string, string>>;
  /** Where the main button leads at the end. By default it starts over. */
  readonly end?: { readonly label: string; go(): void };
  /** Shown at the end of the row of controls. */
  readonly children?: ReactNode;
  readonly layOut: (scene: ReactNode, controls: ReactNode) => ReactNode;
}

export function Board(props: BoardProps) {
  const { state, dispatch, wins = {}, lessonAddress, children, layOut } = props;
  if (!state.hasGivenUp) return <PlayedBoard {...props} />;
  return (
    <UnwinnableEnding
      unwinnable={state.puzzle}
      wins={wins}
      proofAddress={lessonAddress}
      onKeepTrying={() => dispatch({ type: 'keepTrying' })}
      layOut={layOut}
    >
      {children}
    </UnwinnableEnding>
  );
}

function PlayedBoard(props: BoardProps) {
  const { state, dispatch, isFirst, notice, lessonAddress, end, children, layOut } = props;
  const texts = useTexts(BOARD_TEXTS);
  const { puzzle, game, clip, win, pick, hint } = state;
  const { hosts } = positionOf(puzzle, game);
  const { player, ...place } = useClip(clip);
  const gesture = useBoardGesture((move) => dispatch({ type: 'move', move }));
  const [isListOpen, setListOpen] = useState(false);
  useAdvice(state, dispatch);
  const fewest = useFewest(state);
  const isWon = win !== null && place.isOver;
  const isOpen = win === null && game.length < MAX_MOVES;
  const again = typeof pick === 'number' ? (win?.again ?? null) : null;
  const isDone = isWon && (again !== null || win.again === null);
  const lesson = isFirst && game.length === 0 ? (puzzle.solution?.[0] ?? null) : null;
  const { sentence, aside, moves, playedOn } = withServerNames(puzzle.start.run.config.names, () => {
    const begun = isOpen ? gestureInWords(gesture, hosts, texts) : null;
    return {
      sentence: begun ?? <SentenceText sentence={sentenceOf(state, place, texts)} target="_blank" />,
      aside: win === null && begun === null ? (notice ?? asideOf(state, lesson, place.isOver, texts)) : '',
      moves: movesShown(state, place, texts),
      playedOn: win?.playedOn && texts.playedOn(win.playedOn.leader, win.playedOn.words),
    };
  });
  // Winning removes the drag handles, so move the focus to the primary button.
  useEffect(() => {
    if (isWon && pick !== 'asked' && document.activeElement === document.body && document.hasFocus()) focusNext();
  }, [isWon, pick]);
  const back = (count: number) => {
    gesture.begin(null);
    dispatch({ type: 'back', moves: count });
  };
  const isRaft = again !== null || puzzle.start.run.config.options.off.length === 0;
  const hasList = pick === 'asked' || (isListOpen && isOpen && game.length > 0);
  const backTo = hint?.type === 'none' ? hint.back : null;
  const last = end ?? { label: texts.playAgain, go: () => back(0) };
  const stage = player && (
    <>
      <LiveStage
        player={player}
        // Once the animation ends, hide the label for the latest change to make room for the leader's + button.
        view={({ entries }) => ({ entries, ...(isOpen && place.isResting && { playedFrom: undefined }) })}
        selection={null}
        onSelect={undefined}
        overlay={(layout, columns, marks) =>
          isOpen && (
            <BoardHandles
              layout={layout}
              columns={columns}
              marks={marks}
              {...handlesOf(hosts, gesture, texts)}
              gesture={gesture}
              guide={hint?.type === 'move' ? hint.move : lesson}
              isPlaying={!place.isResting}
            />
          )
        }
      />
      <ScreenReaderText announces={false} />
    </>
  );
  const scene = (
    <BoardScene
      isNotRaft={!isRaft}
      task={game.length > 0 && again === null && <SentenceText sentence={puzzle.task.sentence} target="_blank" />}
      stage={stage}
      moves={
        <MoveList
          moves={moves}
          current={moves.length}
          onPick={pick === 'asked' ? (number) => dispatch({ type: 'pick', pick: number }) : undefined}
        />
      }
      hasList={hasList}
      sentence={sentence}
    >
      {aside !== '' && <p className={hint === null ? undefined : 'board__hint'}>{aside}</p>}
      {backTo !== null && <Button onClick={onSingleClick(() => back(backTo))}>{texts.backTo(backTo)}</Button>}
      {isOpen && <ServerActions actions={actionsIn(puzzle, game)} hosts={hosts} gesture={gesture} />}
      {isWon && pick === null && (
        <p>
          {playedOn} {texts.score(game.length, fewest)}
        </p>
      )}
      {isDone && (
        <p className="board__hint">
          {again !== null && `${texts.picked(Number(pick), again.first)} `}
          {puzzle.moral && <SentenceText sentence={puzzle.moral} target="_blank" />}{' '}
          {lessonAddress && <a href={lessonAddress}>{texts.seeInTour}</a>}
        </p>
      )}
    </BoardScene>
  );
  const controls = (
    <BoardControls end={children}>
      {win === null && (
        <>
          <Button variant="plain" disabled={game.length === 0} onClick={() => back(game.length - 1)}>
            {texts.undo}
          </Button>
          {isOpen && (
            <Button variant="plain" onClick={onSingleClick(() => dispatch({ type: 'hint' }))}>
              {hint?.type === 'words' || hint?.type === 'distance' ? texts.nextHint : texts.hint}
            </Button>
          )}
          {puzzle.isUnwinnable && isOpen ? (
            <Button onClick={onSingleClick(() => dispatch({ type: 'giveUp' }))}>{texts.unwinnable.giveUp}</Button>
          ) : (
            <Button
              variant={isOpen ? 'plain' : 'primary'}
              disabled={game.length === 0}
              onClick={onSingleClick(() => back(0))}
            >
              {texts.startOver}
            </Button>
          )}
          <Button
            variant="plain"
            className="board__count"
            aria-expanded={hasList}
            disabled={game.length === 0}
            onClick={() => setListOpen(!hasList)}
          >
            {texts.count(game.length)}
          </Button>
        </>
      )}
      {isWon && pick !== 'asked' && (
        <>
          {fewest !== null && fewest < game.length && (
            <Button variant="plain" onClick={onSingleClick(() => back(0))}>
              {texts.tryAgain}
            </Button>
          )}
          <Button
            variant="primary"
            className="controls__next"
            onClick={onSingleClick(isDone ? last.go : () => dispatch({ type: 'pick', pick: 'asked' }))}
          >
            {isDone ? last.label : texts.byTheRules}
          </Button>
        </>
      )}
    </BoardControls>
  );
  return layOut(scene, controls);
}
