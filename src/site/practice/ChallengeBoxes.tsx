/** What follows the list of challenges: the reader's score, and variants for a class. */
import { useId, useState } from 'react';
import { changeChallengeProgress, useChallengeProgress } from '../../activities/progress/challenge-record';
import { forgetAttempts } from '../../activities/progress/practice-record';
import { isProgressSaved, useProgressValue } from '../../activities/progress/progress-store';
import { QUIZ_PREFIX } from '../../activities/progress/quiz-score';
import { forgetPlaythroughs } from '../../activities/progress/saved-playthroughs';
import { challengeScoreOf, MAX_CHALLENGE_VARIANTS } from '../../content/challenges';
import { levelChallengeId } from '../../content/levels/catalog';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { CHALLENGE_LIST_TEXTS, LEVEL_TEXTS, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import { practiceAddress } from '../../store/route';
import { Button, onSingleClick } from '../../ui';
import { CopyLink } from '../../views/CopyLink';
import { BackupButtons } from '../shell/backup/BackupButtons';

const NUMBERS = Array.from({ length: MAX_CHALLENGE_VARIANTS }, (_, i) => i + 1);

/** Lets instructors assign variants. Each variant number asks the same questions about different runs. */
export function ClassBox({ assignedVariant }: { readonly assignedVariant: number | undefined }) {
  const texts = useTexts(CHALLENGE_LIST_TEXTS).forClass;
  const id = useId();
  const link = practiceAddress({ kind: 'challenge', variant: assignedVariant });
  return (
    <section className="stack" aria-label={texts.title}>
      <p>
        <strong>{texts.title}</strong> {texts.about}
      </p>
      <div className="wrap">
        <label htmlFor={id}>{texts.variant}</label>
        <select
          id={id}
          className="input"
          value={assignedVariant ?? ''}
          onChange={({ target }) => {
            navigate(practiceAddress({ kind: 'challenge', variant: Number(target.value) }));
          }}
        >
          <option value="">{texts.any}</option>
          {NUMBERS.map((variant) => (
            <option key={variant} value={variant}>
              {variant}
            </option>
          ))}
        </select>
        {assignedVariant === undefined ? null : (
          <CopyLink text={texts.copy} copied={texts.copied} address={() => link} onRefused={() => navigate(link)} />
        )}
        <a className="button" href="#sheet">
          {texts.sheet}
        </a>
      </div>
    </section>
  );
}

/** The reader's score and links to the runs of finished tasks, with buttons for backups and to clear the score. */
export function ProgressBox() {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const progress = useChallengeProgress();
  const isSaved = useProgressValue(isProgressSaved);
  const [asks, setAsks] = useState(false);
  const { answered, right, certain, certainRight } = challengeScoreOf(progress);
  const texts = contents.progress;
  const { titles } = useTexts(LEVEL_TEXTS);
  const levelTitles = new Map(LEVEL_IDS.map((id) => [levelChallengeId(id), titles[id]]));
  const clear = () => {
    forgetAttempts('challenge');
    forgetPlaythroughs(QUIZ_PREFIX);
    changeChallengeProgress(({ tasks }) => ({ answers: {}, tasks, solved: [] }));
    setAsks(false);
  };
  return (
    <section className="stack" aria-label={texts.title}>
      <p>
        {answered === 0 ? contents.fresh : contents.total(right, answered)}
        {certain === 0 ? '' : ` · ${contents.certain(certainRight, certain)}`} ·{' '}
        <span className="quiet">{isSaved ? texts.kept : texts.notKept}</span>
      </p>
      {Object.entries(progress.tasks).map(([id, link]) => (
        <p key={id}>
          {levelTitles.get(id) ?? contents.tasks[id as keyof typeof contents.tasks]?.title}{' '}
          <a href={link}>
            {contents.task.done} {contents.task.yourRun}
          </a>
        </p>
      ))}
      <div className="wrap">
        {asks ? (
          <>
            <span role="status">{texts.sure}</span>
            <Button onClick={onSingleClick(clear)}>{texts.yes}</Button>
            <Button onClick={onSingleClick(() => setAsks(false))}>{texts.no}</Button>
          </>
        ) : (
          <>
            {answered > 0 && <Button onClick={onSingleClick(() => setAsks(true))}>{texts.clear}</Button>}
            <BackupButtons />
          </>
        )}
      </div>
    </section>
  );
}
