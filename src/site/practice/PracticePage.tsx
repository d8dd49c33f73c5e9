/** Everything that a reader can practice, sorted by the rule that it's about. */
import './practice-page.css';
import { dueRules, mistakesOf } from '../../activities/progress/practice-round';
import { type Progress, useProgress } from '../../activities/progress/progress';
import { answerTo, finishedSelfTests, selfTest } from '../../activities/progress/self-test';
import { PROTOCOL_CHALLENGE_TOPICS } from '../../content/challenges/catalog';
import { worksheetQuizAddress } from '../../content/challenges/worksheet-items';
import { exerciseKeysOf, PRACTICE_RULES, WHOLE_RAFT } from '../../content/practice-rules';
import { PRACTICE_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import { EXERCISE_KINDS, type PracticeLink, practiceAddress, roundAddress, SELF_TEST_ADDRESS } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PictureCard } from '../shell/contents/PictureCard';
import { PART_CLOSE_UPS, PART_THUMBNAILS } from '../shell/contents/part-thumbnails';
import { PageShell } from '../shell/PageShell';
import { useIsDone } from './useIsDone';

// The exercises' titles come from six text bundles, which the list of rules doesn't need.
const ExercisesOfRule = lazyComponent<{ rule: string }>(async () => (await import('./Exercises')).ExercisesOfRule);
const ExercisesOfKind = lazyComponent<PracticeLink>(async () => (await import('./Exercises')).ExercisesOfKind);

export function PracticePage({ link: { rule = '', kind, variant } }: { readonly link: PracticeLink }) {
  const { pages } = useTexts();
  const texts = useTexts(PRACTICE_TEXTS);
  const group = Object.hasOwn(texts.groups, rule) ? texts.groups[rule] : undefined;
  usePageTitle(pages.titles.story(group?.[0] ?? pages.practice));
  return (
    <PageShell page="practice" className="contents-page">
      <main key={rule} className="page-body contents practice">
        {group ? (
          <ExercisesOfRule rule={rule} />
        ) : (
          <>
            <Head />
            <nav className="practice__kinds wrap" aria-label={texts.filter}>
              {[undefined, ...EXERCISE_KINDS].map((one) => (
                <a key={one ?? ''} href={practiceAddress({ kind: one })} aria-current={one === kind || undefined}>
                  {one ? texts.kinds[one][0] : texts.byRule}
                </a>
              ))}
            </nav>
            {kind ? <ExercisesOfKind kind={kind} variant={variant} /> : <Rules />}
          </>
        )}
      </main>
    </PageShell>
  );
}

/** The main button leads to the reader's mistakes, or else to what's due, or else to the test. */
function Head() {
  const { pages } = useTexts();
  const texts = useTexts(PRACTICE_TEXTS);
  const { test } = useTexts(PROGRESS_TEXTS).course;
  const progress = useProgress();
  const mistakes = mistakesOf(progress).length;
  const round = mistakes > 0 ? texts.mistakes(mistakes) : dueRules(progress).length > 0 ? texts.review : null;
  const score = lastScoreOf(progress);
  return (
    <div className="contents__head">
      <div className="intro">
        <PageHeading>{pages.practice}</PageHeading>
        <p>{texts.about}</p>
        {(round || score) && (
          <div className="wrap">
            {round && (
              <a className="button" href={SELF_TEST_ADDRESS}>
                {test}
              </a>
            )}
            {score && (
              <a className="button" href={score.address}>
                {texts.lastScore(score.right, score.count)}
              </a>
            )}
          </div>
        )}
      </div>
      <a className="button button--primary next-step" href={round ? roundAddress() : SELF_TEST_ADDRESS}>
        {round ?? test}
      </a>
    </div>
  );
}

function lastScoreOf({ answers }: Progress) {
  const tests = finishedSelfTests(answers);
  if (tests === 0) return null;
  const questions = selfTest(tests - 1, answers);
  const right = questions.map((item) => answerTo(item, answers)).filter((one) => one?.inQuiz ?? one?.right).length;
  return { right, count: questions.length, address: worksheetQuizAddress(questions) };
}

function Rules() {
  const texts = useTexts(PRACTICE_TEXTS);
  const progress = useProgress();
  const isDone = useIsDone();
  const isNarrow = usePageLayout().form === 'narrow';
  const [mistakes, due] = [mistakesOf(progress), dueRules(progress)];
  return (
    <>
      <div className="contents__tour">
        {[...PRACTICE_RULES, WHOLE_RAFT].map((rule) => {
          const [title = '', about] = texts.groups[rule.id] ?? [];
          const keys = exerciseKeysOf(rule);
          const done = keys.filter(isDone).length;
          const isMissed = mistakes.some(({ key }) => keys.includes(key));
          const mark = isMissed ? texts.missed : due.includes(rule) ? texts.due : done ? texts.doneCount(done) : '';
          const href = practiceAddress({ rule: rule.id });
          return (
            <PictureCard
              key={rule.id}
              pictures={isNarrow ? PART_CLOSE_UPS : PART_THUMBNAILS}
              id={rule.part}
              heading="h2"
              {...{ href, title, mark }}
            >
              {about}
            </PictureCard>
          );
        })}
      </div>
      <section className="contents__tour">
        <h2 className="voice practice__wide">{texts.otherProtocols}</h2>
        {PROTOCOL_CHALLENGE_TOPICS.map((id) => (
          <a key={id} className="contents__tile contents__chapter" href={practiceAddress({ rule: id })}>
            <h3 className="voice">{texts.groups[id]?.[0]}</h3>
            <p>{texts.groups[id]?.[1]}</p>
          </a>
        ))}
      </section>
    </>
  );
}
