/** A puzzle's page. The URL holds the moves, so any game can be shared as a link. */

import { useEffect, useMemo, useState } from 'react';
import { Board } from '../../activities/board/Board';
import { builtInPuzzle } from '../../activities/board/load-puzzle';
import { useSavedGame } from '../../activities/board/saved-game';
import { gradePuzzle } from '../../activities/progress/grade-puzzle';
import { finishPlaythrough } from '../../activities/progress/saved-playthroughs';
import { saveWonGame, solutions, solvedPuzzles } from '../../activities/progress/solved-puzzles';
import { useRulePath } from '../../activities/progress/useRulePath';
import { useWayOn } from '../../activities/progress/useWayOn';
import { nextPuzzleOf, PUZZLES } from '../../content/puzzles';
import { formatMoves, movesOfGame, type Puzzle, parseMoves, puzzleOfText } from '../../engine/board';
import { upgradedTextOf } from '../../engine/scenario-text/tables/print-table';
import { decodeRun } from '../../engine/share/run-link';
import { hashText } from '../../engine/utils';
import { BOARD_TEXTS, PUZZLE_TEXTS, useTexts } from '../../i18n';
import type { Playthrough } from '../../steps/playthrough';
import { navigate, replaceUrl } from '../../store/address/url-writer';
import { LOOKUP, type PuzzleLink, practiceAddress, puzzleAddress, stepAddress } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { layoutClassNames, PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { usePagePlaythrough } from '../activity/page-playthrough';
import { NotFoundPage } from '../shell/NotFoundPage';
import { PuzzleHeader } from './PuzzleHeader';

export function PuzzlePage({ link }: { readonly link: PuzzleLink }) {
  const { language } = useTexts();
  const texts = useTexts(PUZZLE_TEXTS);
  const puzzle = useMemo(() => {
    if (link.run === undefined) return builtInPuzzle(link.puzzle, texts, language);
    const run = decodeRun(link.run);
    return run.ok ? puzzleOfText(upgradedTextOf(run.value) ?? '', language) : null;
  }, [link, texts, language]);
  // Switching languages keeps the current game, but opening a different link starts a new one.
  const [played, setPlayed] = useState({ link, opened: 0, moves: link.moves ?? '' });
  if (played.link !== link) setPlayed({ link, opened: played.opened + 1, moves: link.moves ?? '' });
  const playthrough = usePagePlaythrough(`puzzle/${link.run === undefined ? link.puzzle : hashText(link.run)}`, link);
  if (puzzle === null) return <NotFoundPage kind="puzzle" />;
  return (
    <PlayedPuzzle
      key={`${played.opened} ${language}`}
      link={link}
      playthrough={playthrough}
      puzzle={puzzle}
      firstMoves={played.moves}
      onMoves={(moves) => setPlayed((before) => (before.moves === moves ? before : { ...before, moves }))}
    />
  );
}

interface PlayedPuzzleProps {
  readonly link: PuzzleLink;
  readonly puzzle: Puzzle;
  readonly playthrough: Playthrough;
  /** The initial moves, in URL format. Later changes to this prop are ignored. */
  readonly firstMoves: string;
  readonly onMoves: (moves: string) => void;
}

function PlayedPuzzle({ link, puzzle, playthrough, firstMoves, onMoves }: PlayedPuzzleProps) {
  const { pages } = useTexts();
  const texts = useTexts(BOARD_TEXTS);
  const layout = useMeasuredPageLayout();
  const [state, dispatch] = useSavedGame(playthrough, puzzle, firstMoves, (won) => {
    finishPlaythrough(playthrough);
    if (link.run !== undefined) return;
    gradePuzzle(playthrough, link.puzzle, won.game.length);
    saveWonGame(link.puzzle, formatMoves(movesOfGame(won.game)));
  });
  const { game, win } = state;
  const [first] = useState(() => ({ game, isCutShort: win === null && game.length < parseMoves(firstMoves).length }));
  const title = puzzle.lesson.title ?? texts.title;
  usePageTitle(`${title} · Raftarium`);
  useEffect(() => {
    const moves = formatMoves(movesOfGame(game));
    onMoves(moves);
    replaceUrl(puzzleAddress({ ...link, moves }));
  }, [game, link, onMoves]);
  const wayOn = useWayOn(link.from);
  const path = useRulePath(`puzzle/${link.puzzle}`, link.from);
  const next = link.run === undefined ? nextPuzzleOf(solvedPuzzles(), link.puzzle) : undefined;
  const end =
    (wayOn ?? path)?.end ??
    (next && { label: pages.nextExercise, go: () => navigate(puzzleAddress({ puzzle: next })) });
  return (
    <PageLayoutProvider value={layout}>
      <div className={`${layoutClassNames(layout, 'learn')} ${layoutClassNames(layout, 'reader')} tour`}>
        <PuzzleHeader
          list={path?.skip ?? { label: texts.title, address: practiceAddress({ kind: 'puzzle' }) }}
          state={state}
          title={title}
          skip={layout.form === 'narrow' || win !== null ? wayOn?.skip : wayOn?.end}
          onStartOver={() => dispatch({ type: 'back', moves: 0 })}
        />
        <Board
          state={state}
          dispatch={dispatch}
          isFirst={link.puzzle === PUZZLES[0].id}
          notice={game === first.game && first.isCutShort ? texts.cutShort(game.length + 1) : undefined}
          lessonAddress={puzzle.chapter === null ? undefined : stepAddress(puzzle.chapter, LOOKUP)}
          wins={puzzle.isUnwinnable ? solutions() : undefined}
          end={end}
          layOut={(scene, controls) => (
            <>
              <main>
                <PageHeading className="unseen">{title}</PageHeading>
                {scene}
              </main>
              <footer>{controls}</footer>
            </>
          )}
        />
      </div>
    </PageLayoutProvider>
  );
}
