import './verdict.css';
import { type ReactNode, useEffect, useId, useMemo, useRef } from 'react';
import { type ChallengeInstance, type ChallengeQuestionPart, MAX_CHALLENGE_VARIANTS } from '../../content/challenges';
import { isFollowUpWithoutEffect } from '../../content/challenges/follow-up-effect';
import { RAFT_RULES } from '../../engine/raft';
import {
  CHALLENGE_LIST_TEXTS,
  type ChallengeListTexts,
  type ChallengeTexts,
  EXPLANATION_TEXTS,
  useLocalizedResource,
  useTexts,
} from '../../i18n';
import { challengeAddress, withSandboxOrigin } from '../../store/route';
import { Button, Icon, IconButton, usePanelMotion } from '../../ui';
import { PaperCitation } from '../../views/why/PaperCitation';
import { CHALLENGE_IDS } from './challenge-ids';
import { type ChallengeTextFormatter, challengeFollowUpText } from './challenge-text-formatter';
import {
  type ChallengePrediction,
  choicesMarkedYes,
  countCorrectParts,
  isPredictionCorrect,
  unansweredQuestionParts,
} from './prediction';
import { AnswerChoiceContent } from './QuestionPartField';
import { runAddress } from './run-address';

export interface ChallengeResultProps {
  readonly id: string;
  readonly variant: number;
  readonly situation: ChallengeInstance;
  readonly words: ChallengeTexts;
  readonly wording: ChallengeTextFormatter;
  readonly prediction: ChallengePrediction;
  readonly onWatch: (stretch: ChallengeInstance['play']) => void;
  /** The links to what comes next; defaults to those of the page. */
  readonly nextSteps?: ReactNode;
  /** Set if the challenge is an exercise of a tour. `next` links to the tour's next exercise. */
  readonly tour?: { readonly id: string; readonly next: ReactNode } | undefined;
  /** An embed links to the full page, and has a button of its own for another variant. */
  readonly embedded?: { readonly urlOf: (address: string) => string; readonly another: ReactNode };
}

/** Compares the prediction with the outcome, and explains it. */
export function ChallengeResult(props: ChallengeResultProps) {
  const { situation, words, wording, prediction, nextSteps = <NextSteps {...props} /> } = props;
  const { parts, outcome } = situation;
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const id = useId();
  const box = useRef<HTMLElement>(null);
  usePanelMotion(box);
  // The focused button is gone, so the focus moves to the result.
  useEffect(() => box.current?.focus({ preventScroll: true }), []);
  // In a class poll, the lecturer may reveal the result before this reader has answered.
  const isUnanswered = unansweredQuestionParts(prediction, parts).length > 0;
  const isRight = countCorrectParts(prediction, parts) === parts.length;
  return (
    <section ref={box} className="verdict" aria-labelledby={id} tabIndex={-1}>
      <h2 id={id} className="verdict__head">
        {isUnanswered ? null : <Icon name={isRight ? 'check' : 'close'} size={20} />}
        {isUnanswered ? contents.late : headline(prediction, situation, contents)}
      </h2>
      {parts.map((part) => (part.form === 'each' ? <JudgedResult key={part.id} part={part} {...props} /> : null))}
      {parts.every(({ form }) => form === 'each') ? null : <Results {...props} />}
      <p className="verdict__why">{wording.fill(words.why[outcome])}</p>
      <details className="verdict__more">
        <summary>{contents.more}</summary>
        <div className="verdict__rule">
          <Reason situation={situation} text={words.rule} />
        </div>
      </details>
      {nextSteps}
    </section>
  );
}

/** The rule that decides, and where it is written. */
function Reason({ situation, text }: { readonly situation: ChallengeInstance; readonly text: string | undefined }) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { citation, common } = useTexts();
  const why = useLocalizedResource(EXPLANATION_TEXTS).data;
  const { rule, section = rule && RAFT_RULES[rule].section } = situation;
  const source = section && (
    <PaperCitation section={section} rule={situation.section === undefined ? rule : undefined}>
      {common.capital(citation(section))}
    </PaperCitation>
  );
  if (rule === undefined) {
    return (
      <>
        <p>{text}</p>
        <p>{source}</p>
      </>
    );
  }
  return (
    <>
      <p>
        <strong>{contents.rule(contents.ruleNames[rule as keyof typeof contents.ruleNames])}</strong> {source}
      </p>
      <p>{why?.rules[rule].neutral}</p>
    </>
  );
}

function headline(prediction: ChallengePrediction, { parts }: ChallengeInstance, contents: ChallengeListTexts): string {
  const right = countCorrectParts(prediction, parts);
  const { confidence } = prediction;
  if (right === parts.length) return confidence === 'guess' ? contents.lucky : contents.right;
  const said = right === 0 ? contents.wrong : contents.partly(right, parts.length);
  return confidence === 'certain' ? `${said} ${contents.overconfident}` : said;
}

/** Links to the follow-up task, a replay, another variant and the next challenge. */
function NextSteps({ id, variant, situation, words, wording, onWatch, embedded, tour }: ChallengeResultProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { change, play } = situation;
  const isSame = useMemo(() => isFollowUpWithoutEffect(situation), [situation]);
  const following = CHALLENGE_IDS[CHALLENGE_IDS.indexOf(id) + 1];
  const other = variant < MAX_CHALLENGE_VARIANTS ? variant + 1 : 1;
  const task = withSandboxOrigin(runAddress(change), { challenge: id, variant });
  return (
    <div className="verdict__ways stack">
      <a
        className="verdict__change"
        href={embedded?.urlOf(task) ?? task}
        {...(embedded && { target: '_blank', rel: 'noopener' })}
      >
        <span>
          <strong>{contents.changeOne}</strong> {wording.fill(challengeFollowUpText(words, situation))}
          {isSame ? <span className="verdict__same quiet">{contents.noEffect}</span> : null}
        </span>
        <Icon name="hand" size={18} />
      </a>
      <div className="verdict__buttons wrap">
        <Button icon={<Icon name="undo" />} onClick={() => onWatch(play)}>
          {contents.again}
        </Button>
        {embedded?.another ?? (
          <>
            <a className="button" href={challengeAddress({ challenge: id, variant: other, tour: tour?.id })}>
              {contents.another}
            </a>
            {tour?.next ?? (
              <a
                className="button button--primary"
                href={following === undefined ? '#challenges' : challengeAddress({ challenge: following, variant })}
              >
                {following === undefined ? contents.last : contents.next}
              </a>
            )}
          </>
        )}
      </div>
    </div>
  );
}

type ResultsProps = Pick<ChallengeResultProps, 'situation' | 'words' | 'wording' | 'prediction'>;

/** The outcome of each part, with the prediction if it was different. */
function Results({ situation, words, wording, prediction }: ResultsProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const open = unansweredQuestionParts(prediction, situation.parts);
  return (
    <dl className="verdict__parts">
      {situation.parts.map((part) =>
        part.form === 'each' ? null : (
          <div key={part.id}>
            <dt>{wording.fill(words.parts[part.id])}</dt>
            {isPredictionCorrect(prediction, part) || open.includes(part) ? null : (
              <dd className="quiet">
                {contents.yours} {wording.answer(part, choicesMarkedYes(prediction, part))}
              </dd>
            )}
            <dd className="verdict__truth">
              <span className={isPredictionCorrect(prediction, part) ? 'unseen' : 'quiet'}>{contents.truth} </span>
              <Answer part={part} wording={wording} />
            </dd>
          </div>
        ),
      )}
    </dl>
  );
}

/** Logs are drawn, everything else is text. */
function Answer({ part, wording }: { readonly part: ChallengeQuestionPart; readonly wording: ChallengeTextFormatter }) {
  const [only] = part.answer.map((place) => part.choices[place]);
  return only?.type === 'log' ? (
    <AnswerChoiceContent choice={only} wording={wording} />
  ) : (
    wording.answer(part, part.answer)
  );
}

interface JudgedResultProps {
  readonly part: ChallengeQuestionPart;
  readonly wording: ChallengeTextFormatter;
  readonly prediction: ChallengePrediction;
  readonly onWatch: (stretch: ChallengeInstance['play']) => void;
}

/** Each choice, whether it is possible, and whether the user was right. Possible ones can be played. */
function JudgedResult({ part, wording, prediction, onWatch }: JudgedResultProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const isUnanswered = unansweredQuestionParts(prediction, [part]).length > 0;
  return (
    <ul className="verdict__judged">
      {part.choices.map((choice, place) => {
        const isTrue = part.answer.includes(place);
        const isSeen = choicesMarkedYes(prediction, part).includes(place) === isTrue;
        const made = choice.type === 'log' ? choice.made : null;
        const said = choice.type === 'log' ? contents.watch(choice.terms.join(' ')) : '';
        return (
          <li key={wording.choice(choice)}>
            <AnswerChoiceContent choice={choice} wording={wording} />
            {made === null ? null : (
              <IconButton
                tip="above-start"
                label={said}
                icon={<Icon name="play" size={13} />}
                onClick={() => onWatch(made)}
              />
            )}
            {isUnanswered || isSeen ? null : (
              <span className="verdict__mistake quiet">
                <Icon name="close" />
                {contents.said(isTrue ? contents.choices.no : contents.choices.yes)}
              </span>
            )}
            {isUnanswered || !isSeen ? null : (
              <span role="img" aria-label={contents.right}>
                <Icon name="check" />
              </span>
            )}
            <span className="verdict__truth">{isTrue ? contents.possible : contents.impossible}</span>
          </li>
        );
      })}
    </ul>
  );
}
