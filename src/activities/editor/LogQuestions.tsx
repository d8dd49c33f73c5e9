/**
 * Shows the answers and proofs for three questions about a table of logs: whether the logs are possible, who can win an
 * election, and which entries are safe.
 */
import './log-questions.css';
import { type ReactNode, useState } from 'react';
import { assumedTermsOf, candidatesOf, type EntryFate, type ProofStory, storyText } from '../../engine/log-questions';
import type { LogTable } from '../../engine/scenario-text';
import type { StepSubject } from '../../engine/trace/step-subject';
import { ANSWER_TEXTS, EDITOR_TEXTS, useTexts } from '../../i18n';
import { Button, Icon } from '../../ui';
import type { AnswerSearch } from './useLogAnswers';

interface LogQuestionsProps {
  readonly table: LogTable;
  readonly search: AnswerSearch;
  /** Highlights the entry that the reader has selected. */
  readonly onPoint: (subject: StepSubject) => void;
  /** Plays a proof, given as the text of a scenario. */
  readonly onPlay: (text: string) => void;
}

const FATES = ['safe', 'open', 'doomed', 'unknown'] as const;

export function LogQuestions({ table, search, onPoint, onPlay }: LogQuestionsProps) {
  const texts = useTexts(ANSWER_TEXTS);
  const words = useTexts(EDITOR_TEXTS).answers;
  const answers = search.phase === 'done' ? search.answers : null;
  const candidates = candidatesOf(table);
  const assumed = assumedTermsOf(table);
  // The first answer can be about the story's start, but the other two never are.
  const isAboutStart = answers !== null && answers.possible.answer !== 'unknown' && answers.possible.isAboutStart;
  const scope = isAboutStart ? <p className="quiet">{words.aboutThisStep}</p> : null;
  const proof = (label: string, title: string, story: ProofStory) => (
    <Button icon={<Icon name="play" />} onClick={() => onPlay(`# ${title}\n${storyText(story, texts.story)}`)}>
      {label}
    </Button>
  );
  return (
    <div className="log-questions" aria-busy={search.phase === 'searching'}>
      <section className="stack">
        <h2>{texts.questions.possible}</h2>
        <p role="status">
          {answers === null ? words[search.phase as 'searching'] : texts.possibility(answers.possible)}
        </p>
        {assumed.length === 0 ? null : <p className="quiet">{texts.assumed(assumed)}</p>}
        <div className="wrap">
          {search.phase === 'searching' && search.share !== null ? (
            <>
              <progress value={search.share} aria-label={words.searching} />
              <Button onClick={search.stop}>{words.stop}</Button>
            </>
          ) : null}
          {'again' in search ? <Button onClick={search.again}>{words.again}</Button> : null}
          {answers?.possible.answer === 'yes' && answers.possible.story.steps.length > 0
            ? proof(words.playStory, words.story, answers.possible.story)
            : null}
        </div>
      </section>
      <section className="stack">
        <h2>{texts.questions.candidates}</h2>
        {scope}
        <ul className="stack">
          {[true, false].flatMap((wins) =>
            candidates
              .filter(({ canWin }) => canWin === wins)
              .map((candidate) => (
                <li key={candidate.name} className={wins ? undefined : 'quiet'}>
                  {texts.candidate(candidate)}
                </li>
              )),
          )}
        </ul>
      </section>
      <section className="stack">
        <h2>{texts.questions.entries}</h2>
        {scope}
        {answers === null ? null : answers.entries.length === 0 ? (
          <p>{table.rows.some(({ log }) => log.length > 0) ? words.contradictory : words.noEntries}</p>
        ) : (
          <Fates entries={answers.entries} onPoint={onPoint} proof={proof} />
        )}
        {answers?.entries.some(({ fate }) => fate === 'safe') && <p className="quiet">{texts.safeOrCommitted}</p>}
      </section>
    </div>
  );
}

interface FatesProps extends Pick<LogQuestionsProps, 'onPoint'> {
  readonly entries: readonly EntryFate[];
  readonly proof: (label: string, title: string, story: ProofStory) => ReactNode;
}

/** Lists the entries grouped by what can happen to them, and explains the selected one. */
function Fates({ entries, onPoint, proof }: FatesProps) {
  const texts = useTexts(ANSWER_TEXTS);
  const words = useTexts(EDITOR_TEXTS).answers;
  const [pressed, setPressed] = useState<EntryFate | null>(null);
  const chosen =
    entries.find((entry) => entry === pressed) ??
    entries.find(({ fate }) => fate === 'open') ??
    entries[entries.length - 1];
  const choose = (entry: EntryFate) => {
    setPressed(entry);
    onPoint({ cells: [{ servers: entry.servers, from: entry.index, to: entry.index }] });
  };
  return (
    <>
      <dl className="log-questions__fates">
        {FATES.filter((fate) => entries.some((entry) => entry.fate === fate)).map((fate) => (
          <div key={fate}>
            <dt>{texts.fateNames[fate]}</dt>
            <dd className="wrap">
              {entries
                .filter((entry) => entry.fate === fate)
                .map((entry) => (
                  <Button
                    key={`${entry.index} ${entry.term}`}
                    aria-pressed={entry === chosen}
                    onClick={() => choose(entry)}
                  >
                    <span>
                      {entry.index} <small>{words.ofTerm(entry.term)}</small>
                    </span>
                  </Button>
                ))}
            </dd>
          </div>
        ))}
      </dl>
      <p>{texts.fate(chosen)}</p>
      {chosen.fate === 'open' ? (
        <div className="wrap">
          {proof(words.playKept, words.kept(chosen.index, chosen.term), chosen.kept)}
          {proof(words.playLost, words.lost(chosen.index, chosen.term), chosen.lost)}
        </div>
      ) : null}
    </>
  );
}
