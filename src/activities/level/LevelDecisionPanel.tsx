import './level.css';
import { type ReactNode, useEffect, useRef } from 'react';
import {
  type JudgedLevelDecision,
  type PendingLevelDecision,
  ruleBehindDecision,
} from '../../content/levels/judge-decisions';
import type { BeAServerLevel } from '../../content/levels/level-types';
import type { MistakeConsequence } from '../../content/levels/mistake-consequences';
import { RAFT_RULES } from '../../engine/raft';
import { EXPLANATION_TEXTS, LEVEL_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { Button, Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { SpeedControl } from '../../views/PlaybackControls';
import { PaperCitation } from '../../views/why/PaperCitation';
import {
  decisionAnswerText,
  decisionPromptContent,
  decisionReasonText,
  judgedDecisionText,
  mistakeConsequenceText,
} from './decision-texts';
import type { LevelPlayer, LevelPlayerState } from './level-player';

/** Whether this document has the focus, but no control does. In an iframe, the host page may have it. */
const isFocusUnused = (): boolean => document.hasFocus() && document.activeElement?.closest('button, a, input') == null;

interface DecisionsProps {
  readonly level: BeAServerLevel;
  readonly turn: LevelPlayerState;
  readonly player: LevelPlayer;
  /** Rendered above the question; `foot` is rendered at the end. */
  readonly head: ReactNode;
  readonly foot?: ReactNode;
  /** Rendered once the level is over. */
  readonly after: ReactNode;
}

/** The open question, the previous decision, and the result of the level. */
export function LevelDecisionPanel({ level, turn, player, head, foot = null, after }: DecisionsProps) {
  const words = useTexts(LEVEL_TEXTS);
  const texts = useTexts();
  const { phase, due, made, consequence } = turn;
  const asked = phase === 'asked' && due !== null ? decisionPromptContent(due, words, texts) : null;
  const last = made.at(-1);
  const waiting = consequence === null ? words.watching : words.harming;
  const column = useRef<HTMLElement>(null);
  // The button that had the focus is gone.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each turn may remove it.
  useEffect(() => {
    if (document.activeElement === document.body && isFocusUnused()) column.current?.focus({ preventScroll: true });
  }, [turn]);
  return (
    <section
      ref={column}
      id="question"
      className="narration challenge__column"
      aria-label={words.question}
      tabIndex={-1}
    >
      {head}
      {last === undefined || asked === null ? null : (
        <p className="server__earlier quiet">
          <Icon name="check" size={14} /> {words.earlier(judgedDecisionText(last, words))} {words.right}
        </p>
      )}
      <PageHeading className="challenge__ask" aria-live={asked === null ? 'polite' : 'off'}>
        {asked?.question ??
          (phase === 'over' ? (
            <Result level={level} consequence={consequence} last={last} />
          ) : last === undefined ? (
            words.goals[level.id]
          ) : (
            // The goal describes the start of the level, so it is outdated after the first decision.
            waiting
          ))}
      </PageHeading>
      {asked === null || due === null ? null : <LevelDecisionPrompt key={due.at} due={due} onDecide={player.decide} />}
      {last === undefined || asked !== null ? null : (
        <LastLevelDecision {...last} hideMistake={phase === 'over' && consequence !== null} />
      )}
      {phase === 'watching' && last === undefined ? <p className="quiet">{waiting}</p> : null}
      <div className="verdict__buttons wrap server__buttons">
        {phase === 'watching' ? (
          <Button icon={<Icon name="forward" />} onClick={player.run}>
            {words.skip}
          </Button>
        ) : null}
        {made.length === 0 ? null : (
          <Button
            variant={consequence !== null && phase === 'over' ? 'primary' : undefined}
            icon={<Icon name="undo" />}
            onClick={() => player.takeBack()}
          >
            {words.takeBack}
          </Button>
        )}
        {phase === 'over' ? after : null}
      </div>
      <div className="server__pace wrap quiet">
        <span aria-hidden="true">{words.pace}</span>
        <SpeedControl />
      </div>
      {foot}
    </section>
  );
}

interface AskProps {
  readonly due: PendingLevelDecision;
  /** The index of the answer that was given, if it can be changed. */
  readonly given?: number | null;
  readonly onDecide: (answer: PendingLevelDecision['choices'][number]) => void;
}

/** What the message says beside what is on the reader's disk, and the answers. */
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
      <fieldset ref={box} className="server__answers" aria-label={question} tabIndex={-1}>
        {due.choices.map((choice, place) => (
          <Button
            key={String(choice)}
            aria-pressed={given === undefined ? undefined : given === place}
            onClick={() => onDecide(choice)}
          >
            {decisionAnswerText(due, choice, words)}
          </Button>
        ))}
      </fieldset>
    </>
  );
}

interface LastLevelDecisionProps extends JudgedLevelDecision {
  readonly text?: string;
  /** Leaves out the mistake, because the result above already names it. */
  readonly hideMistake?: boolean;
}

/** The last decision, followed by its mistake, or by the rule that makes it right. */
export function LastLevelDecision({ text, hideMistake = false, ...made }: LastLevelDecisionProps) {
  const { due, isRight } = made;
  const words = useTexts(LEVEL_TEXTS);
  const { citation, common } = useTexts();
  const why = useLocalizedResource(EXPLANATION_TEXTS).data;
  const rule = ruleBehindDecision(due);
  const { section } = RAFT_RULES[rule];
  return (
    <div className="server__last" role="status">
      <p>
        <Icon name={isRight ? 'check' : 'close'} size={16} /> {text ?? judgedDecisionText(made, words)}{' '}
        <strong>{isRight ? words.right : words.wrong}</strong>
      </p>
      <p className="verdict__rule">
        {why === undefined ? null : decisionReasonText({ ...made, isRight: isRight || hideMistake }, words, why)}{' '}
        <span>
          <PaperCitation section={section} rule={rule}>
            {common.capital(citation(section))}
          </PaperCitation>
        </span>
      </p>
    </div>
  );
}

interface ResultProps {
  readonly level: BeAServerLevel;
  readonly consequence: MistakeConsequence | null;
  readonly last: JudgedLevelDecision | undefined;
}

/** The lesson of the level, or the consequence of a mistake. */
function Result({ level, consequence, last }: ResultProps) {
  const words = useTexts(LEVEL_TEXTS);
  if (consequence !== null && last !== undefined) return mistakeConsequenceText(consequence, last, words);
  return words.passed(words.learnt[level.id]);
}
