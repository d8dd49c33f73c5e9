/** The board in the reader's frame: a line above, the stage beside the moves, one sentence, and a quiet line. */
import '../reader/reader.css';
import './board.css';
import type { ReactNode } from 'react';
import { BOARD_TEXTS, useTexts } from '../../i18n';

interface BoardSceneProps {
  /** A rule is off. */
  readonly isNotRaft?: boolean;
  readonly task: ReactNode;
  readonly stage: ReactNode;
  readonly moves?: ReactNode;
  /** On a phone, the moves take the place of the stage. */
  readonly hasList?: boolean;
  readonly sentence: ReactNode;
  /** The sentence changes too often to be read aloud. */
  readonly isBusy?: boolean;
  /** Below the sentence. */
  readonly children: ReactNode;
}

export function BoardScene({ isNotRaft, task, stage, moves, hasList, sentence, isBusy, children }: BoardSceneProps) {
  const { app, pages } = useTexts();
  const texts = useTexts(BOARD_TEXTS);
  return (
    <div className="tour__main board">
      <p className="board__task">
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
        <p className="tour__sentence board__sentence" aria-live={isBusy ? 'off' : 'polite'} aria-atomic="true">
          <span>{sentence}</span>
        </p>
        <div className="tour__hand board__hand" aria-live="polite">
          {children}
        </div>
      </section>
    </div>
  );
}

/** @param end at the end of the row */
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
