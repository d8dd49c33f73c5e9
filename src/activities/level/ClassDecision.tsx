/**
 * Shows a decision during a class role-play, with a table of the relevant facts and then whether the answer was right.
 */
import './level.css';
import { useEffect, useRef } from 'react';
import {
  type JudgedLevelDecision,
  type PendingLevelDecision,
  ruleBehindDecision,
} from '../../content/levels/judge-decisions';
import { RAFT_RULES } from '../../engine/raft';
import { EXPLANATION_TEXTS, LEVEL_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { Button, Icon, onSingleClick } from '../../ui';
import { PaperCitation } from '../../views/why/PaperCitation';
import { decisionAnswerText, decisionPromptContent, decisionReasonText } from './decision-texts';

const isFocusUnused = (): boolean => document.hasFocus() && document.activeElement?.closest('button, a, input') == null;

interface AskProps {
  readonly due: PendingLevelDecision;
  /** The index of the chosen answer, or null if there's none yet. Omit it if an answer can't be changed. */
  readonly given?: number | null;
  readonly onDecide: (answer: PendingLevelDecision['choices'][number]) => void;
}

/** Shows the facts that a decision depends on, followed by the answer buttons. */
export function LevelDecisionPrompt({ due, given, onDecide }: AskProps) {
  const words = useTexts(LEVEL_TEXTS);
  const texts = useTexts();
  const { head, rows, note, question } = decisionPromptContent(due, words, texts);
  // Preloads the texts that explain the answer.
  useLocalizedResource(EXPLANATION_TEXTS);
  const box = useRef<HTMLFieldSetElement>(null);
  // The button of the last answer is gone, so the next question takes the focus.
  useEffect(() => {
    if (isFocusUnused()) box.current?.focus({ preventScroll: true });
  }, []);
  return (
    <>
      {rows.length === 0 ? null : (
        <table className="server__facts" aria-label={words.facts.label}>
          {head === null ? null : (
            <thead>
              <tr>
                {head.map((cell) =>
                  cell === '' ? (
                    <td key={cell} />
                  ) : (
                    <th key={cell} scope="col">
                      {cell}
                    </th>
                  ),
                )}
              </tr>
            </thead>
          )}
          <tbody>
            {rows.map(([name, ...cells]) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {cells.map((cell, i) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: the columns stay.
                  <td key={i}>{cell}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {note === null ? null : <p>{note}</p>}
      <fieldset ref={box} className="server__answers wrap" aria-label={question} tabIndex={-1}>
        {due.choices.map((choice, place) => (
          <Button
            key={String(choice)}
            aria-pressed={given === undefined ? undefined : given === place}
            onClick={onSingleClick(() => onDecide(choice))}
          >
            {decisionAnswerText(due, choice, words)}
          </Button>
        ))}
      </fieldset>
    </>
  );
}

interface LastLevelDecisionProps extends JudgedLevelDecision {
  readonly text: string;
}

/** Shows the last decision, followed by the mistake in it or the rule that makes it correct. */
export function LastLevelDecision({ text, ...made }: LastLevelDecisionProps) {
  const { due, isRight } = made;
  const words = useTexts(LEVEL_TEXTS);
  const { citation, common } = useTexts();
  const why = useLocalizedResource(EXPLANATION_TEXTS).data;
  const rule = ruleBehindDecision(due);
  const { section } = RAFT_RULES[rule];
  return (
    <div className="server__last" role="status">
      <p>
        <Icon name={isRight ? 'check' : 'close'} size={16} /> {text}{' '}
        <strong>{isRight ? words.right : words.wrong}</strong>
      </p>
      <p className="quiet">
        {why === undefined ? null : decisionReasonText(made, words, why)}{' '}
        <span>
          <PaperCitation section={section} rule={rule}>
            {common.capital(citation(section))}
          </PaperCitation>
        </span>
      </p>
    </div>
  );
}
