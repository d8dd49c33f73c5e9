/** A puzzle's header: its title, which opens the puzzle list, and a menu to save the game or open it elsewhere. */

import type { PuzzleState } from '../../activities/board/puzzle-state';
import { puzzleStatusOf } from '../../activities/progress/solved-puzzles';
import type { WayOnLink } from '../../activities/progress/useWayOn';
import { PUZZLES, puzzleTitleOf } from '../../content/puzzles';
import { positionOf, textOfGame } from '../../engine/board';
import { encodeRun } from '../../engine/share/run-link';
import { BOARD_TEXTS, PROGRESS_TEXTS, PUZZLE_TEXTS, TOUR_TEXTS, useTexts } from '../../i18n';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { currentUrl } from '../../store/address/url-writer';
import { exampleAddress, type PuzzleLink, puzzleAddress } from '../../store/route';
import { MenuButton, type MenuItem, menuItem } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { ReaderHeader } from '../shell/ReaderHeader';
import { linkItem } from '../shell/site-menu';

interface PuzzleHeaderProps {
  readonly link: PuzzleLink;
  readonly state: PuzzleState;
  readonly title: string;
  /** A link back to the course, if the puzzle was opened from there. */
  readonly skip?: WayOnLink | undefined;
  readonly onStartOver: () => void;
}

export function PuzzleHeader({ link, state: { puzzle, game }, title, skip, onStartOver }: PuzzleHeaderProps) {
  const texts = useTexts(BOARD_TEXTS);
  const tour = useTexts(TOUR_TEXTS);
  const all = useTexts(PUZZLE_TEXTS);
  const statuses = useTexts(PROGRESS_TEXTS).puzzleStatuses;

  const puzzles = (): MenuItem[] =>
    PUZZLES.map(({ id }, i) => {
      const status = puzzleStatusOf(id);
      const label = texts.listed(i + 1, puzzleTitleOf(all[id]), status && statuses[status]);
      return { ...linkItem(id, label, puzzleAddress({ puzzle: id })), checked: id === link.puzzle };
    });

  const saveMoves = () => {
    const moves = game.map(({ outcome }, i) => `${i + 1}. ${texts.outcome(outcome)}`);
    const text = [title, puzzle.task.sentence.text, '', ...moves, '', currentUrl(), ''].join('\n');
    downloadBlobWithSafeName(new Blob([text], { type: 'text/plain' }), title, 'txt');
  };
  const others = (): MenuItem[] => [
    menuItem(texts.startOver, onStartOver, { disabled: game.length === 0 }),
    menuItem(texts.saveMoves, saveMoves, { disabled: game.length === 0 }),
    linkItem('editor', texts.openInEditor, exampleAddress(textOfGame(puzzle, game))),
    menuItem(texts.openInFreePlay, () => void continueInSandbox(positionOf(puzzle, game), null)),
    linkItem('lecture', tour.present, `#lecture=own&run=${encodeRun(puzzle.lesson.scenes[0].run)}`),
  ];
  return (
    <ReaderHeader page="puzzle" items={others}>
      <MenuButton className="button button--plain reader__place" label={`${texts.title} / ${title}`} items={puzzles}>
        <span className="reader__title">{`${texts.title} / `}</span>
        <span>{title}</span>
      </MenuButton>
      <div className="head__space" />
      {skip && (
        <a className="button" href={skip.address} onClick={skip.onClick}>
          {skip.label}
        </a>
      )}
    </ReaderHeader>
  );
}
