/** Exercises on paper: the questions with room to write, and the solutions on pages of their own. */
import { useMemo } from 'react';
import { AnswerChoiceContent } from '../../activities/challenge/AnswerChoiceContent';
import {
  type ChallengeTextFormatter,
  createChallengeTextFormatter,
} from '../../activities/challenge/challenge-text-formatter';
import type { ChallengeQuestionPart } from '../../content/challenges';
import { RAFT_RULES } from '../../engine/raft';
import { CHALLENGE_LIST_TEXTS, useTexts, type WorksheetTexts } from '../../i18n';
import { QrCode } from '../../presenting/qr/QrCode';
import { challengeAddress, withSandboxOrigin } from '../../store/route';
import { WorksheetPictures } from './WorksheetPictures';
import type {
  WorksheetQuestion,
  WorksheetQuestionVariant,
  WorksheetVersion,
  WrittenQuestions,
} from './worksheet-questions';

interface SheetProps {
  readonly texts: WorksheetTexts;
  readonly questions: readonly WorksheetQuestion[];
  /** The written questions, which follow the challenges. */
  readonly written: WrittenQuestions | null;
  readonly sheet: WorksheetVersion;
}

/** The sheet that students get, which has no solutions and no links to them. */
export function QuestionWorksheet({ texts, questions, written, sheet }: SheetProps) {
  const names: Readonly<Record<string, string>> = useTexts().app.header.protocols;
  const [first, ...others] = new Set(questions.map(({ protocol }) => names[protocol]));
  return (
    <article className="paper">
      <header className="paper__head flow">
        <h2>{written?.title ?? (others.length === 0 ? texts.headingOf(first) : texts.heading)}</h2>
        <strong>{texts.sheets[sheet]}</strong>
        <span className="paper__name">{texts.name}</span>
      </header>
      <p>
        {questions.length > 0 ? texts.how : texts.howWritten} <small>{texts.source}</small>
      </p>
      <ol>
        {questions.map((question, i) => (
          <Exercise key={question.challenge.id} texts={texts} question={question} sheet={sheet} number={i + 1} />
        ))}
        {written?.questions.map(({ id, exercise }, i) => (
          <li key={id} className="exercise" lang={written.language}>
            <h3>
              <b>{questions.length + i + 1}</b> {exercise}
            </h3>
            <div className="exercise__lines">
              <span />
              <span />
              <span />
              <span />
            </div>
          </li>
        ))}
      </ol>
    </article>
  );
}

/** A question's situation on one of the two sheets, along with its wording. */
function usePosed({ words, posed }: WorksheetQuestion, sheet: WorksheetVersion) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const texts = useTexts();
  const { situation, variant, address } = posed[sheet];
  const wording = useMemo(
    () => createChallengeTextFormatter(situation, words, contents, texts),
    [situation, words, contents, texts],
  );
  return { situation, variant, address, wording };
}

interface ExerciseProps {
  readonly texts: WorksheetTexts;
  readonly question: WorksheetQuestion;
  readonly sheet: WorksheetVersion;
  readonly number: number;
}

function Exercise({ texts, question, sheet, number }: ExerciseProps) {
  const { challenge } = question;
  const { situation, wording } = usePosed(question, sheet);
  const name = useTexts().common.parts([texts.sheets[sheet], String(number)]);
  const answers = (
    <>
      {situation.parts.map((part) => (
        <Part key={part.id} part={part} label={wording.part(part)} wording={wording} texts={texts} />
      ))}
      <div className="exercise__lines">
        <span>{texts.because}</span>
        <span />
        <span />
        <span />
      </div>
    </>
  );
  return (
    <li className="exercise">
      <h3>
        <b>{number}</b> {wording.question}
      </h3>
      <WorksheetPictures
        situation={situation}
        challenge={challenge}
        clients={challenge.client ? texts.clients : null}
        name={name}
      >
        {answers}
      </WorksheetPictures>
    </li>
  );
}

interface PartProps {
  readonly part: ChallengeQuestionPart;
  readonly label: string;
  readonly wording: ChallengeTextFormatter;
  readonly texts: WorksheetTexts;
}

function Part({ part, label, wording, texts }: PartProps) {
  const { choices } = useTexts(CHALLENGE_LIST_TEXTS);
  return (
    <div className="exercise__part">
      <p>
        <b>{label}</b> {part.form === 'several' ? texts.several : null}
      </p>
      <ul className={part.form === 'each' ? 'exercise__each' : undefined}>
        {part.choices.map((choice) => (
          <li key={wording.choice(choice)}>
            {part.form === 'each' ? null : <span className={part.form === 'one' ? 'tick tick--one' : 'tick'} />}
            <AnswerChoiceContent choice={choice} wording={wording} />
            {part.form === 'each' ? (
              <>
                <span className="tick tick--one" /> {choices.yes}
                <span className="tick tick--one" /> {choices.no}
              </>
            ) : null}
          </li>
        ))}
      </ul>
    </div>
  );
}

interface SolutionSheetProps extends SheetProps {
  /** The site's public URL for links, or null if it isn't known. */
  readonly site: string | null;
}

export function SolutionWorksheet({ texts, questions, written, sheet, site }: SolutionSheetProps) {
  return (
    <article className="paper solutions">
      <header className="paper__head flow">
        <h2>{texts.solutions(texts.sheets[sheet])}</h2>
        <small>{texts.source}</small>
      </header>
      {written !== null && <p>{texts.marking}</p>}
      <ol>
        {questions.map((question, i) => (
          <Solution
            key={question.challenge.id}
            texts={texts}
            question={question}
            sheet={sheet}
            site={site}
            number={i + 1}
          />
        ))}
        {written?.questions.map(({ id, exercise, marking = [], part, section }, i) => (
          <li key={id} className="solution solution--written" lang={written.language}>
            <h3>
              <b>{questions.length + i + 1}</b> {exercise}
            </h3>
            {marking.map((point) => (
              <p key={point}>
                <span className="tick" /> {point}
              </p>
            ))}
            <p className="solution__rule">{[part, section].filter(Boolean).join(' · ')}</p>
          </li>
        ))}
      </ol>
    </article>
  );
}

/** The longest URL whose QR code prints legibly. If a run's URL is longer, the code links to the challenge instead. */
const CODE_MOST = 300;

function Solution({ texts, question, sheet, number, site }: ExerciseProps & Pick<SolutionSheetProps, 'site'>) {
  const { challenge, words } = question;
  const { situation, variant, address, wording } = usePosed(question, sheet);
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { parts, outcome } = situation;
  const place = { challenge: challenge.id, variant };
  const run = `${site ?? ''}${withSandboxOrigin(address, place)}`;
  const letters = `${site ?? ''}${challengeAddress(place)}`;
  // Without a public URL, the links only work on this computer, so they aren't printed.
  const local = site === null ? ' is-local' : '';
  return (
    <li className="solution">
      <div>
        <h3>
          <b>{number}</b> {contents.titles[challenge.id as keyof typeof contents.titles]}
        </h3>
        <dl>
          {parts.map((part) => (
            <div key={part.id}>
              <dt>{wording.part(part)}</dt>
              <dd>
                <Answer part={part} wording={wording} />
              </dd>
            </div>
          ))}
        </dl>
        <p>{wording.fill(words.why[outcome])}</p>
        <p className="solution__rule">
          <Source situation={situation} text={words.rule} />
        </p>
        <p className={`solution__watch${local}`}>
          <a href={letters}>{letters.replace(/^https?:\/\//, '')}</a>
        </p>
      </div>
      <a className={`solution__code${local}`} href={run} aria-label={texts.watchHere}>
        {site === null ? (
          texts.watchHere
        ) : (
          <QrCode text={run.length > CODE_MOST ? letters : run} tooLong={texts.watchHere} />
        )}
      </a>
    </li>
  );
}

/** The rule behind the answer, and a citation of its source. */
function Source({
  situation,
  text,
}: Pick<WorksheetQuestionVariant, 'situation'> & { readonly text: string | undefined }) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { citation, common } = useTexts();
  const { rule, section = rule && RAFT_RULES[rule].section } = situation;
  const name = rule === undefined ? text : contents.rule(contents.ruleNames[rule as keyof typeof contents.ruleNames]);
  return `${name} ${section === undefined ? '' : common.capital(citation(section))}`.trim();
}

/** Shows the correct answer. Logs are drawn, and everything else is text. */
function Answer({ part, wording }: { readonly part: ChallengeQuestionPart; readonly wording: ChallengeTextFormatter }) {
  const right = part.answer.map((place) => part.choices[place]);
  if (right[0]?.type !== 'log') return wording.answer(part, part.answer);
  return right.map((choice) => <AnswerChoiceContent key={wording.choice(choice)} choice={choice} wording={wording} />);
}
