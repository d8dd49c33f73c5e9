/** Five minutes of what is due, one exercise a screen. */
import { useEffect, useState } from 'react';
import { dueExercises, nextDueTime, sessionOf } from '../../activities/progress/due-exercises';
import { type Exercise, findExercise, titleOfPart } from '../../activities/progress/path';
import { saveAttempt } from '../../activities/progress/practice-record';
import { useProgress } from '../../activities/progress/progress';
import { type AttemptResult, daysUntil } from '../../activities/progress/schedule';
import { useWayOn } from '../../activities/progress/useWayOn';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { type PracticeLink, practiceAddress, replaceAddressUnlessNavigated, stepAddress } from '../../store/route';
import { Button } from '../../ui';
import { HasNavigatedProvider, PageHeading } from '../../views/layout/PageHeading';
import { Buttons, PracticeFrame } from './PracticeFrame';
import { PractisedExercise } from './PractisedExercise';

interface Session {
  readonly queue: readonly Exercise[];
  /** Of the exercises so far, by their places in the queue. */
  readonly results: readonly AttemptResult[];
  readonly place: number;
}

const begin = (queue: readonly Exercise[]): Session => ({ queue, results: [], place: 0 });

/** A missed exercise comes once more at the end. After a second miss, it waits for the next session. */
function withResult(session: Session, result: AttemptResult): Session {
  const { queue, results, place } = session;
  if (place < results.length) return session;
  const returns = result === 'wrong' && queue.indexOf(queue[place]) === place;
  return { place, results: [...results, result], queue: returns ? [...queue, queue[place]] : queue };
}

/** Each link begins a session. If it names no exercise that exists, the session has what is due. */
export function PracticePage({ link }: { readonly link: PracticeLink }) {
  const [opened, setOpened] = useState({ link, count: 0 });
  if (opened.link !== link) setOpened({ link, count: opened.count + 1 });
  return <PracticeSession key={opened.count} exercises={link.exercises} />;
}

function PracticeSession({ exercises }: PracticeLink) {
  const texts = useTexts(PROGRESS_TEXTS).practice;
  const { next } = useTexts().pages.story;
  const progress = useProgress();
  const beginDue = () => begin(sessionOf(dueExercises(progress)));
  const [session, setSession] = useState(() => {
    const named = [...new Set(exercises)].flatMap((key) => findExercise(key) ?? []);
    return named.length > 0 ? begin(named) : beginDue();
  });
  const { queue, results, place } = session;
  const exercise = queue.at(place);
  const isOpen = exercise !== undefined && place === results.length;
  const go = () => {
    if (isOpen) saveAttempt(exercise.key, 'skipped');
    setSession({ ...withResult(session, 'skipped'), place: place + 1 });
  };
  return (
    <PracticeFrame
      page="practise"
      title={texts.title}
      place={exercise && texts.place(place + 1, queue.length)}
      action={
        isOpen &&
        exercise.kind !== 'turn' && (
          <Button variant="plain" onClick={go}>
            {texts.notToday}
          </Button>
        )
      }
    >
      <HasNavigatedProvider value={true}>
        {exercise === undefined ? (
          <SessionEnd session={session} onMore={() => setSession(beginDue())} />
        ) : (
          <PractisedExercise
            key={place}
            exercise={exercise}
            onResult={(result) => setSession((before) => withResult(before, result))}
            end={{ label: next, go }}
          />
        )}
      </HasNavigatedProvider>
    </PracticeFrame>
  );
}

/** What is still due, and where to read up on what she missed. */
function SessionEnd({ session: { queue, results }, onMore }: { readonly session: Session; onMore(): void }) {
  const { language } = useTexts();
  const texts = useTexts(PROGRESS_TEXTS).practice;
  const progress = useProgress();
  const wayOn = useWayOn();
  const due = dueExercises(progress).length;
  const later = nextDueTime(progress);
  const missed = [...new Set(queue.filter((_, i) => results[i] === 'wrong').map(({ part }) => part))];
  // The main button may lead to the same turns again.
  useEffect(() => replaceAddressUnlessNavigated(practiceAddress()), []);
  const comingBack = later === undefined ? '' : texts.comesBack(daysUntil(later, Date.now()));
  return (
    <>
      <main id="narration" className="practice-end" tabIndex={-1}>
        <PageHeading className="tour__sentence">
          {due > 0 ? texts.stillDue(due) : queue.length > 0 ? texts.over : texts.nothing}
        </PageHeading>
        {due === 0 && <p>{queue.length > 0 ? comingBack : `${texts.about}${comingBack}`}</p>}
        {missed.length > 0 && (
          <p className="wrap">
            {texts.readAgain}
            {missed.map((part) => (
              <a key={part.key} href={stepAddress(part.key)}>
                {titleOfPart(part, language)}
              </a>
            ))}
          </p>
        )}
      </main>
      <Buttons>
        {due > 0 && <Button onClick={onMore}>{texts.more}</Button>}
        <a className="button button--primary controls__next" href={wayOn.address}>
          {wayOn.label}
        </a>
      </Buttons>
    </>
  );
}
