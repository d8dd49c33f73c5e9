/** A puzzle in the reader's frame: the stage with its handles, the moves, one sentence, and one row of controls. */
import '../reader/reader.css';
import './board.css';
import { type ReactNode, useEffect, useState } from 'react';
import { actionsIn, MAX_MOVES, positionOf } from '../../engine/board';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { withServerNames } from '../../i18n/server-display-names';
import { SentenceText } from '../../steps/SentenceText';
import { Button } from '../../ui';
import { LiveStage } from '../../views/LiveStage';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { focusNext } from '../reader/ReaderControls';
import { BoardHandles } from './BoardHandles';
import { MoveList } from './MoveList';
import type { PuzzleAction, PuzzleState } from './puzzle-state';
import { asideOf, gestureInWords, sentenceOf } from './puzzle-words';
import { ServerActions } from './ServerActions';
import { useBoardGesture } from './useBoardGesture';
import { useClip } from './useClip';

interface BoardProps {
  readonly state: PuzzleState;
  readonly dispatch: (action: PuzzleAction) => void;
  /** It shows the first move of its solution, to teach the gesture. */
  readonly isFirst?: boolean;
  /** In place of the line below the sentence. */
  readonly notice?: string;
  /** The address of the step that teaches the rule. */
  readonly lessonAddress?: string;
  /** The address of the written question about that rule. */
  readonly questionAddress?: string;
  /** Where the main button leads at the end. By default it starts over. */
  readonly end?: { readonly label: string; go(): void };
  /** At the end of the row of controls. */
  readonly children?: ReactNode;
  readonly layOut: (scene: ReactNode, controls: ReactNode) => ReactNode;
}

export function Board(props: BoardProps) {
  const { state, dispatch, isFirst, notice, lessonAddress, questionAddress, end, children, layOut } = props;
  const { app, pages } = useTexts();
  const texts = useTexts(BOARD_TEXTS);
  const { puzzle, game, clip, win, pick, hint } = state;
  const { hosts } = positionOf(puzzle, game);
  const { player, ...place } = useClip(clip);
  const gesture = useBoardGesture((move) => dispatch({ type: 'move', move }));
  const [isListOpen, setListOpen] = useState(false);
  const isWon = win !== null && place.isOver;
  const isOpen = win === null && game.length < MAX_MOVES;
  const again = typeof pick === 'number' ? (win?.again?.game ?? null) : null;
  const isDone = isWon && (again !== null || win.again === null);
  const lesson = isFirst && game.length === 0 ? (puzzle.solution?.[0] ?? null) : null;
  const { sentence, aside, moves } = withServerNames(puzzle.start.run.config.names, () => {
    const begun = isOpen ? gestureInWords(gesture, hosts, texts) : null;
    const shown = again?.slice(0, place.index) ?? game.filter(({ time }) => time <= clip.steps[place.index].time);
    return {
      sentence: begun ?? <SentenceText sentence={sentenceOf(state, place, texts)} target="_blank" />,
      aside: win === null && begun === null ? (notice ?? asideOf(state, lesson, place.isOver, texts)) : '',
      moves: shown.map(({ outcome }) => texts.outcome(outcome)),
    };
  });
  // The handles go with the win, and would take the focus with them.
  useEffect(() => {
    if (isWon && pick !== 'asked' && document.activeElement === document.body && document.hasFocus()) focusNext();
  }, [isWon, pick]);
  const back = (count: number) => {
    gesture.begin(null);
    dispatch({ type: 'back', moves: count });
  };
  const isRaft = again !== null || puzzle.start.run.config.options.off.length === 0;
  const hasList = pick === 'asked' || (isListOpen && isOpen && game.length > 0);
  const last = end ?? { label: texts.playAgain, go: () => back(0) };
  const scene = (
    <div className="tour__main board">
      <p className="board__task">
        {!isRaft && <span className="tour__off">{texts.notRaft}</span>}
        {game.length > 0 && again === null && (
          <span>
            <SentenceText sentence={puzzle.task.sentence} target="_blank" />
          </span>
        )}
      </p>
      <div className={`tour__stage board__table${hasList ? ' has-list' : ''}`}>
        <section className="board__stage" aria-label={app.regions.stage}>
          {player && (
            <LiveStage
              player={player}
              // At rest, a leader's + takes the place of the word that named the latest change.
              view={({ entries }) => ({ entries, ...(isOpen && place.isResting && { playedFrom: undefined }) })}
              selection={null}
              onSelect={undefined}
              overlay={(layout, columns, marks) =>
                isOpen && (
                  <BoardHandles
                    layout={layout}
                    columns={columns}
                    marks={marks}
                    hosts={hosts}
                    gesture={gesture}
                    guide={hint?.type === 'move' ? hint.move : lesson}
                    isPlaying={!place.isResting}
                  />
                )
              }
            />
          )}
        </section>
        <MoveList
          moves={moves}
          current={moves.length}
          onPick={pick === 'asked' ? (number) => dispatch({ type: 'pick', pick: number }) : undefined}
        />
      </div>
      <section id="narration" className="tour__words" aria-label={pages.story.narration} tabIndex={-1}>
        <p className="tour__sentence board__sentence" aria-live="polite" aria-atomic="true">
          <span>{sentence}</span>
        </p>
        <div className="tour__hand board__hand" aria-live="polite">
          {aside !== '' && <p className={hint === null ? undefined : 'board__hint'}>{aside}</p>}
          {hint?.type === 'back' && <Button onClick={() => back(hint.moves)}>{texts.backTo(hint.moves)}</Button>}
          {isOpen && <ServerActions actions={actionsIn(puzzle, game)} hosts={hosts} gesture={gesture} />}
          {isWon && pick === null && (
            <p>
              {win.playedOn && 'leader' in win.harm && texts.playedOn(win.harm.leader)}
              {texts.score(game.length, puzzle.solution?.length ?? null)}
            </p>
          )}
          {isDone && (
            <p className="board__hint">
              {again !== null && `${texts.picked(Number(pick), again.length)} `}
              {puzzle.moral && <SentenceText sentence={puzzle.moral} target="_blank" />}{' '}
              {lessonAddress && <a href={lessonAddress}>{texts.seeInTour}</a>}
              {lessonAddress && questionAddress && ' · '}
              {questionAddress && <a href={questionAddress}>{texts.explainIt}</a>}
            </p>
          )}
        </div>
      </section>
      {player && <ScreenReaderText announces={false} />}
    </div>
  );
  const controls = (
    <fieldset className="controls board__controls" aria-label={pages.story.controls}>
      <div className="controls__start" />
      <div className="controls__main">
        {win === null && (
          <>
            <Button variant="plain" disabled={game.length === 0} onClick={() => back(game.length - 1)}>
              {texts.undo}
            </Button>
            {isOpen && (puzzle.solution ?? puzzle.task.hints) && (
              <Button variant="plain" onClick={() => dispatch({ type: 'hint' })}>
                {hint?.type === 'words' ? texts.nextHint : texts.hint}
              </Button>
            )}
            <Button variant={isOpen ? 'plain' : 'primary'} disabled={game.length === 0} onClick={() => back(0)}>
              {texts.startOver}
            </Button>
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
          <Button
            variant="primary"
            className="controls__next"
            onClick={isDone ? last.go : () => dispatch({ type: 'pick', pick: 'asked' })}
          >
            {isDone ? last.label : texts.byTheRules}
          </Button>
        )}
      </div>
      <div className="controls__end">{children}</div>
    </fieldset>
  );
  return layOut(scene, controls);
}
