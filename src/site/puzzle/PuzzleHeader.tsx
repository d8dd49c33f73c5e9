/** A puzzle's header: its title, which leads back to a list, and a menu to save the game or open it elsewhere. */

import type { PuzzleState } from '../../activities/board/puzzle-state';
import type { WayOnLink } from '../../activities/progress/useWayOn';
import { positionOf, textOfGame } from '../../engine/board';
import { encodeRun } from '../../engine/share/run-link';
import { BOARD_TEXTS, TOUR_TEXTS, useTexts } from '../../i18n';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { currentUrl } from '../../store/address/url-writer';
import { editorAddress } from '../../store/route';
import { type MenuItem, menuItem } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { ExerciseTitle, type ExerciseTitleProps, ReaderHeader } from '../shell/ReaderHeader';
import { linkItem } from '../shell/site-menu';

interface PuzzleHeaderProps extends ExerciseTitleProps {
  readonly state: PuzzleState;
  /** A link back to the course, if the puzzle was opened from there. */
  readonly skip?: WayOnLink | undefined;
  readonly onStartOver: () => void;
}

export function PuzzleHeader({ list, state: { puzzle, game }, title, skip, onStartOver }: PuzzleHeaderProps) {
  const texts = useTexts(BOARD_TEXTS);
  const tour = useTexts(TOUR_TEXTS);
  const saveMoves = () => {
    const moves = game.map(({ outcome }, i) => `${i + 1}. ${texts.outcome(outcome)}`);
    const text = [title, puzzle.task.sentence.text, '', ...moves, '', currentUrl(), ''].join('\n');
    downloadBlobWithSafeName(new Blob([text], { type: 'text/plain' }), title, 'txt');
  };
  const others = (): MenuItem[] => [
    menuItem(texts.startOver, onStartOver, { disabled: game.length === 0 }),
    menuItem(texts.saveMoves, saveMoves, { disabled: game.length === 0 }),
    linkItem('editor', texts.openInEditor, editorAddress(textOfGame(puzzle, game))),
    menuItem(texts.openInFreePlay, () => void continueInSandbox(positionOf(puzzle, game), null)),
    linkItem('lecture', tour.present, `#lecture=own&run=${encodeRun(puzzle.lesson.scenes[0].run)}`),
  ];
  return (
    <ReaderHeader page="puzzle" items={others}>
      <ExerciseTitle title={title} list={list} />
      <div className="head__space" />
      {skip && (
        <a className="button" href={skip.address} onClick={skip.onClick}>
          {skip.label}
        </a>
      )}
    </ReaderHeader>
  );
}
