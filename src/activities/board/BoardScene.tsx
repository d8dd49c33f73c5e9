/**
 * The board's layout: the task at the top, the stage beside the list of moves, and then a caption and a line of help.
 */
import '../reader/reader.css';
import './board.css';
import type { ReactNode } from 'react';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { announceRef } from '../../ui/announcer';

interface BoardSceneProps {
  /** Whether one of Raft's rules is turned off. */
  readonly isNotRaft?: boolean;
  readonly task: ReactNode;
  readonly stage: ReactNode;
  readonly moves?: ReactNode;
  /** Whether the list of moves replaces the stage on a phone. */
  readonly hasList?: boolean;
  readonly sentence: ReactNode;
  /** Whether the caption changes too often for a screen reader to announce it. */
  readonly isBusy?: boolean;
  /** Shown below the caption. */
  readonly children: ReactNode;
}

export function BoardScene({ isNotRaft, task, stage, moves, hasList, sentence, isBusy, children }: BoardSceneProps) {
  const { app, pages } = useTexts();
  const texts = useTexts(BOARD_TEXTS);
  return (
    <div className="tour__main column board">
      <p className="board__task row quiet">
        {isNotRaft && <span className="tour__off">{texts.notRaft}</span>}
        {task && <span>{task}</span>}
      </p>
      <div className={`tour__stage board__table${hasList ? ' has-list' : ''}`}>
        <section className="board__stage" aria-label={app.regions.stage}>
          {stage}
        </section>
        {moves}
      </div>
      <section id="narration" className="tour__words" aria-label={pages.story.narration} tabIndex={-1}>
        <p className="tour__sentence board__sentence" ref={isBusy ? undefined : announceRef}>
          <span>{sentence}</span>
        </p>
        <div className="tour__hand board__hand" ref={announceRef}>
          {children}
        </div>
      </section>
    </div>
  );
}

/** The board's row of controls. `end` is shown at the end of the row. */
export function BoardControls({ children, end }: { readonly children: ReactNode; readonly end: ReactNode }) {
  const { pages } = useTexts();
  return (
    <fieldset className="controls board__controls" aria-label={pages.story.controls}>
      <div className="controls__start" />
      <div className="controls__main">{children}</div>
      <div className="controls__end">{end}</div>
    </fieldset>
  );
}
