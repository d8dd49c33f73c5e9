import { type CSSProperties, useRef, useState } from 'react';
import { termsAround, withEntryAdded, withEntryTerm, withLogCut } from '../../activities/editor/table-edits';
import { candidatesOf } from '../../engine/log-questions';
import type { EditorTexts } from '../../i18n';
import type { answerTexts } from '../../i18n/en/scenario-text/answers';
import { termColorClassName } from '../../picture/primitives/canvas-styles';
import { Button } from '../../ui/Button';
import type { ArticleFigureProps } from './figure-props';
import { comparisonOf, LOG_EXAMPLES } from './log-examples';
import { useAnswers } from './useAnswers';

/** The most entries that fit on a phone, which is enough for Figure 7 plus one more. */
const MAX_ENTRIES = 13;
const REMOVE = 0;

interface LogsFigureProps extends ArticleFigureProps {
  readonly answerWords: typeof answerTexts;
  readonly editWords: EditorTexts['table'];
}

/** The reader edits the logs and sees who can win, how each server would vote, and which entries are safe. */
export function LogsFigure({ caption, words: { logs: words }, answerWords, editWords }: LogsFigureProps) {
  const [table, setTable] = useState(LOG_EXAMPLES[0].table);
  const [selected, setSelected] = useState<number>(LOG_EXAMPLES[0].candidate);
  const [pointed, setPointed] = useState<readonly [row: number, column: number] | null>(null);
  const [asked, setAsked] = useState<number>(LOG_EXAMPLES[0].asked);
  // A new entry appears under the mouse, which doesn't mean that the reader is pointing at it.
  const isJustAdded = useRef(false);
  const { rows } = table;
  const answers = useAnswers(table);
  const candidates = candidatesOf(table);
  const impossible = answers?.possible.answer === 'no' ? answers.possible : null;
  const fates = impossible ? [] : (answers?.entries ?? []);
  const fateAt = (row: number, column: number) =>
    fates.find(({ index, servers }) => index === column + 1 && servers.includes(row + 1));
  const explained = (pointed && fateAt(...pointed)) ?? fateAt(0, asked - 1) ?? fates.at(-1);
  const indexes = Array.from({ length: Math.max(...rows.map(({ log }) => log.length)) }, (_, i) => i + 1);

  const show = (next: typeof table) => {
    setTable(next);
    setPointed(null);
  };
  const cell = (row: number, column: number) => {
    const { name, log } = rows[row];
    const { term } = log[column];
    const found = fateAt(row, column);
    const change = (to: number) =>
      show(to === REMOVE ? withLogCut(table, row, column) : withEntryTerm(table, row, column, to));
    return (
      <span key={column} className={`logs__cell ${termColorClassName(term)}`} data-fate={found?.fate}>
        <span aria-hidden="true">{term}</span>
        <select
          value={term}
          autoComplete="off"
          aria-label={editWords.cell(name, column + 1, term)}
          onFocus={() => setPointed([row, column])}
          onPointerEnter={() => isJustAdded.current || setPointed([row, column])}
          onPointerLeave={({ pointerType }) => {
            isJustAdded.current = false;
            if (pointerType === 'mouse') setPointed(null);
          }}
          onChange={({ currentTarget }) => change(Number(currentTarget.value))}
        >
          {termsAround(term, 1, table).map((one) => (
            <option key={one} value={one}>
              {editWords.term(one)}
            </option>
          ))}
          <option value={REMOVE}>{column === log.length - 1 ? editWords.remove : editWords.removeRest}</option>
        </select>
      </span>
    );
  };
  return (
    <>
      <div className="article__controls">
        {LOG_EXAMPLES.map((example) => (
          <Button
            key={example.id}
            aria-pressed={example.table === table}
            onClick={() => {
              show(example.table);
              setSelected(example.candidate);
              setAsked(example.asked);
            }}
          >
            {words.examples[example.id]}
          </Button>
        ))}
      </div>
      <div className="logs" style={{ '--columns': Math.min(MAX_ENTRIES, indexes.length + 1) } as CSSProperties}>
        <div className="logs__row is-head" aria-hidden="true">
          <span>{words.index}</span>
          <div className="logs__cells">
            {indexes.map((index) => (
              <span key={index}>{index}</span>
            ))}
          </div>
        </div>
        {candidates.map(({ name, canWin, voters }, row) => (
          <div key={name} className={row === selected ? 'logs__row is-selected' : 'logs__row'}>
            <Button
              translate="no"
              aria-label={words.run(name)}
              aria-pressed={row === selected}
              onClick={() => setSelected(row)}
            >
              {name}
            </Button>
            <b className="article__fallback" translate="no">
              {name}
            </b>
            <div className="logs__cells">
              {rows[row].log.map((_, column) => cell(row, column))}
              {rows[row].log.length < MAX_ENTRIES && (
                <button
                  type="button"
                  className="logs__add"
                  aria-label={editWords.add(name)}
                  onClick={() => {
                    isJustAdded.current = true;
                    show(withEntryAdded(table, row));
                  }}
                >
                  +
                </button>
              )}
            </div>
            <span className="logs__vote">
              {row === selected
                ? words.candidate(voters.length, rows.length)
                : words.voteOn(rows[selected].name, words.votes[comparisonOf(rows[row], rows[selected])])}
            </span>
            <span className="logs__verdict">{canWin ? <b>{words.canWin}</b> : words.cannotWin}</span>
          </div>
        ))}
      </div>
      <p className="logs__legend">
        {(['safe', 'open', 'doomed'] as const).map((fate) => (
          <span key={fate}>
            <span className="logs__cell" data-fate={fate} />
            {answerWords.fateNames[fate]}
          </span>
        ))}
      </p>
      <p className={impossible ? 'logs__status article__off' : 'logs__status'} role="status">
        {impossible
          ? `${answerWords.questions.possible} ${answerWords.possibility(impossible)}`
          : answers === null
            ? words.checking
            : explained && answerWords.fate(explained)}
      </p>
      <figcaption>{caption}</figcaption>
    </>
  );
}
