/** A puzzle in an embed. A win is reported as the answer to a challenge. */
import '../views/embed-story.css';
import { useEffect, useMemo, useState } from 'react';
import { Board } from '../../../activities/board/Board';
import { builtInPuzzle } from '../../../activities/board/load-puzzle';
import { useSavedGame } from '../../../activities/board/saved-game';
import { PUZZLES, UNWINNABLE_PUZZLE } from '../../../content/puzzles';
import { formatMoves, type Puzzle, puzzleOfText } from '../../../engine/board';
import { BOARD_TEXTS, PUZZLE_TEXTS, useTexts } from '../../../i18n';
import { type Playthrough, usePlaythrough } from '../../../steps/playthrough';
import { LOOKUP, puzzleAddress, stepAddress } from '../../../store/route';
import { layoutClassNames, useMeasuredPageLayout } from '../../../views/layout/layout-hooks';
import type { EmbedPuzzleContent } from '../content/embed-content-types';
import type { EmbedModel } from '../embed-model';
import { fullPageUrl } from '../full-page-url';
import { FullPageLink } from '../views/EmbedControlBar';
import { puzzleWinEventPayload } from './xapi-statements';

interface EmbedPuzzleProps {
  readonly embed: EmbedModel;
  readonly challenge: EmbedPuzzleContent;
}

/** The height that a puzzle requests from the host page, in pixels. */
const HEIGHT = 580;

export function EmbedPuzzle({ embed, challenge }: EmbedPuzzleProps) {
  const { language } = useTexts();
  const texts = useTexts(PUZZLE_TEXTS);
  const { text, puzzle: link } = challenge;
  const puzzle = useMemo(
    () => (text === undefined ? builtInPuzzle(link.puzzle, texts, language) : puzzleOfText(text, language)),
    [text, link.puzzle, texts, language],
  );
  const playthrough = usePlaythrough(text ?? link.puzzle);
  return (
    puzzle && <Game key={language} playthrough={playthrough} embed={embed} challenge={challenge} puzzle={puzzle} />
  );
}

function Game({
  embed,
  challenge,
  puzzle,
  playthrough,
}: EmbedPuzzleProps & { readonly puzzle: Puzzle; readonly playthrough: Playthrough }) {
  const { language } = useTexts();
  const texts = useTexts(BOARD_TEXTS);
  const className = layoutClassNames(useMeasuredPageLayout(), 'reader');
  const [state, dispatch] = useSavedGame(playthrough, puzzle, challenge.puzzle.moves ?? '');
  const [first] = useState(() => ({ state, at: performance.now() }));
  const { game, win } = state;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the host only needs an update when the moves change.
  useEffect(() => {
    if (game === first.state.game) return;
    // Keep the moves in the full-page link so that it opens the current game.
    const link = { ...challenge.puzzle, moves: formatMoves(game.map(({ move }) => move)) };
    const address = puzzleAddress(link);
    embed.set({ content: { ...embed.state().content, challenge: { ...challenge, puzzle: link, address } } });
    if (win === null) return;
    const payload = puzzleWinEventPayload({
      id: challenge.id,
      address: puzzleAddress({ ...link, moves: '' }),
      title: puzzle.lesson.title ?? '',
      task: puzzle.task.sentence.text,
      moves: game.map(({ outcome }) => texts.outcome(outcome)),
      fewest: puzzle.solution?.length ?? null,
      link: fullPageUrl(address),
      base: new URL('.', window.location.href).href,
      language,
      responseTimeMs: performance.now() - first.at,
      now: Date.now(),
      uuid: globalThis.crypto?.randomUUID?.(),
    });
    embed.emit('challenge:answer', payload);
  }, [game]);
  return (
    <Board
      state={state}
      dispatch={dispatch}
      isFirst={challenge.puzzle.puzzle === PUZZLES[0].id}
      lessonAddress={puzzle.isUnwinnable ? fullPageUrl(stepAddress(UNWINNABLE_PUZZLE.proof, LOOKUP)) : undefined}
      layOut={(scene, controls) => (
        <main className={`embed ${className}`} data-wanted={HEIGHT}>
          {scene}
          <div className="embed__controls">
            <div className="reader__bar">{controls}</div>
          </div>
        </main>
      )}
    >
      <FullPageLink />
    </Board>
  );
}
