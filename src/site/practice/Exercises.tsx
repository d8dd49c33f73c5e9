/** The Practice page's lists of exercises, for one rule or of one kind. */
import { useChallengeProgress } from '../../activities/progress/challenge-record';
import { type ListedExercise, loadExerciseList } from '../../activities/progress/exercise-list';
import { puzzleStatusOf } from '../../activities/progress/solved-puzzles';
import { challengeScoreOf, firstUnansweredVariant } from '../../content/challenges/challenge-progress';
import { findPart } from '../../content/course';
import { exerciseKeysOf, PRACTICE_RULES } from '../../content/practice-rules';
import { CHALLENGE_LIST_TEXTS, createLazyCache, PRACTICE_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import {
  challengeAddress,
  EXERCISE_KINDS,
  LOOKUP,
  type PracticeLink,
  practiceAddress,
  roundAddress,
  stepAddress,
} from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { BackToListLink } from '../shell/BackToListLink';
import { PART_THUMBNAILS, Thumbnail } from '../shell/contents/Thumbnail';
import { ClassBox, ProgressBox } from './ChallengeBoxes';
import { useIsDone } from './useIsDone';

const EXERCISES = createLazyCache(loadExerciseList);

export function ExercisesOfRule({ rule: id }: { readonly rule: string }) {
  const { language } = useTexts();
  const texts = useTexts(PRACTICE_TEXTS);
  const exercises = useTexts(EXERCISES).filter(({ group }) => group === id);
  const [title, about] = texts.groups[id] ?? [];
  const rule = PRACTICE_RULES.find((one) => one.id === id);
  const part = rule && findPart(rule.part);
  const questions = rule ? exerciseKeysOf(rule).filter((key) => /^(turn|written)\//.test(key)) : [];
  return (
    <>
      <div className="practice__rule">
        <div className="intro">
          <BackToListLink href={practiceAddress()}>{texts.allRules}</BackToListLink>
          <PageHeading>{title}</PageHeading>
          <p>{about}</p>
          {part && (
            <div className="wrap">
              <a className="button" href={stepAddress(part.key, LOOKUP)}>
                {texts.learn(titleOfPart(part, language))}
              </a>
              <a className="button" href={roundAddress(questions)}>
                {texts.questions}
              </a>
            </div>
          )}
        </div>
        {part && <Thumbnail pictures={PART_THUMBNAILS} id={part.key} />}
      </div>
      {EXERCISE_KINDS.filter((kind) => exercises.some((one) => one.kind === kind)).map((kind) => (
        <section key={kind} className="contents__tour practice__kind">
          <header className="contents__tile">
            <h2 className="voice">{texts.kinds[kind].task}</h2>
            <p>{texts.kinds[kind].name}</p>
          </header>
          <ul>
            {exercises
              .filter((one) => one.kind === kind)
              .map((one) => (
                // A story ends with a link back to where the reader opened it.
                <Row key={one.id} {...one} address={one.address.replace('from=failures', `from=rule-${id}`)} />
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}

export function ExercisesOfKind({ kind = 'story', variant }: PracticeLink) {
  const { kinds, groups } = useTexts(PRACTICE_TEXTS);
  const exercises = useTexts(EXERCISES).filter((one) => one.kind === kind);
  return (
    <section className="contents__tour practice__kind">
      <header className="contents__tile">
        <h2 className="voice">{kinds[kind].task}</h2>
        <p>{kinds[kind].about}</p>
      </header>
      <div className="stack">
        <ol>
          {exercises.map((one, i) => (
            <Row
              key={one.id}
              {...one}
              number={i + 1}
              variant={variant}
              about={one.about || (groups[one.group]?.[0] ?? '')}
            />
          ))}
        </ol>
        {kind === 'challenge' && (
          <>
            <ProgressBox />
            <ClassBox assignedVariant={variant} />
          </>
        )}
      </div>
    </section>
  );
}

interface RowProps extends ListedExercise {
  readonly number?: number;
  /** The variant that a challenge opens with. By default, it's the first one that the reader hasn't answered. */
  readonly variant?: number | undefined;
}

function Row({ kind, id, address, title, about, number, variant }: RowProps) {
  const { done, puzzleStatuses } = useTexts(PROGRESS_TEXTS);
  const { score } = useTexts(CHALLENGE_LIST_TEXTS);
  const progress = useChallengeProgress();
  const isDone = useIsDone()(`${kind}/${id}`);
  const { right, answered } = challengeScoreOf(progress, id);
  const isChallenge = kind === 'challenge';
  const isHinted = kind === 'puzzle' && puzzleStatusOf(id) === 'hinted';
  const mark = isChallenge && answered > 0 ? score(right, answered) : isHinted ? puzzleStatuses.hinted : isDone && done;
  const href = isChallenge
    ? challengeAddress({ challenge: id, variant: variant ?? firstUnansweredVariant(id, progress.answers) })
    : address;
  return (
    <li>
      <a className="practice__exercise" href={href}>
        <h3 className="voice">
          <span className="quiet">{number}</span> {title}
        </h3>
        <span className="contents__mark">
          {isDone && <Icon name="check" size={16} />} {mark}
        </span>
        <p>{about}</p>
      </a>
    </li>
  );
}
