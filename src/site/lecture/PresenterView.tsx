import { useEffect, useRef, useState } from 'react';
import { EXPLANATION_TEXTS, LECTURE_TEXTS, useTexts } from '../../i18n';
import { AskClassButtons } from '../../presenting/ClassPoll';
import { LectureSlide } from '../../presenting/LectureSlide';
import {
  useLecturePermissions,
  useLectureSession,
  useLectureState,
  useNarratedSlideStep,
  useReachedQuestion,
  useShownIndex,
  useStepOfShownCaption,
} from '../../presenting/lecture-hooks';
import { formatElapsed } from '../../presenting/overlay-state';
import { countLectureSteps } from '../../presenting/plan/lecture-plan';
import { plannedMinutesUntil } from '../../presenting/plan/timing';
import { useNextMove } from '../../presenting/useNextMove';
import { useAppState } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Button, Icon, useSize } from '../../ui';

interface EditingProps {
  readonly onEdit: () => void;
  readonly onUndo?: () => void;
}

export function PresenterView(editing: EditingProps) {
  return (
    <main className="presenter">
      <div className="presenter__left column">
        <LectureSlide quiet />
        <Tools {...editing} />
        <Question />
        <AudienceSyncStatus />
        <AllSteps />
      </div>
      <div className="presenter__right column">
        <Time />
        <Next />
        <Notes />
        <Explanation />
      </div>
    </main>
  );
}

const LatestEvent = lazyComponent(
  async (language) => (await Promise.all([import('./LatestEvent'), EXPLANATION_TEXTS.load(language)]))[0].LatestEvent,
);

function Explanation() {
  const { together, heading } = useNarratedSlideStep();
  return together === undefined && heading === undefined ? <LatestEvent /> : null;
}

function useNow(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  return now;
}

const MINUTE = 60_000;

function Time() {
  const session = useLectureSession();
  const words = useTexts(LECTURE_TEXTS).presenter;
  const { timer } = useLectureState();
  const planned = plannedMinutesUntil(session.plan.steps, useStepOfShownCaption().reached);
  const now = useNow();
  const { language } = useTexts();
  const clock = new Date(now).toLocaleTimeString(language, { hour: '2-digit', minute: '2-digit' });
  return (
    <div className="presenter__time flow">
      <div role="timer" aria-label={words.timer}>
        <strong>{formatElapsed(timer.since === null ? 0 : now - timer.since)}</strong>
        <span>{words.timer}</span>
      </div>
      {planned === null ? null : (
        <div className={timer.since !== null && now - timer.since > planned * MINUTE ? 'is-late' : undefined}>
          <strong>{formatElapsed(planned * MINUTE)}</strong>
          <span>{words.planned}</span>
        </div>
      )}
      <div>
        <strong>{clock}</strong>
        <span>{words.clock}</span>
      </div>
      <Button onClick={session.restartTimer}>{words.restart}</Button>
    </div>
  );
}

function Next() {
  const { presenter: words, optional } = useTexts(LECTURE_TEXTS);
  const move = useNextMove();
  return (
    <section className="presenter__next" aria-label={words.next}>
      <h2>{words.next}</h2>
      <p>
        {move.type === 'slide' && move.slide.isOptional && <em>{optional} </em>}
        {move.text}
      </p>
    </section>
  );
}

function Notes() {
  const words = useTexts(LECTURE_TEXTS).presenter;
  const { notes } = useNarratedSlideStep();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard.
    <section className="presenter__notes" aria-label={words.notes} tabIndex={0}>
      <h2>{words.notes}</h2>
      <p className={notes === '' ? 'is-empty' : undefined}>{notes === '' ? words.noNotes : notes}</p>
    </section>
  );
}

/** Starts a class poll without switching to the audience window. */
function Question() {
  const step = useReachedQuestion();
  return step?.poll === undefined ? null : <AskClassButtons key={step.id} poll={step.poll} />;
}

function Tools({ onEdit, onUndo }: EditingProps) {
  const { controls } = useLectureSession();
  const { show, tool, ink } = useLectureState();
  const words = useTexts(LECTURE_TEXTS);
  const { actions } = words;
  const allows = useLecturePermissions();
  const isLight = useAppState(({ settings }) => settings.lightSlides);
  return (
    <fieldset className="wrap" aria-label={words.presenter.tools}>
      <Button icon={<Icon name="previous" />} onClick={controls.back}>
        {actions.slideBack.label}
      </Button>
      <Button variant="primary" icon={<Icon name="next" />} onClick={controls.next}>
        {actions.slideNext.label}
      </Button>
      <Button icon={<Icon name="again" />} onClick={controls.again}>
        {actions.slideAgain.label}
      </Button>
      <Button aria-pressed={show.black} onClick={controls.black}>
        {actions.black.label}
      </Button>
      <Button aria-pressed={isLight} onClick={controls.light}>
        {words.lightSlides}
      </Button>
      <Button aria-pressed={tool === 'laser'} onClick={controls.laser}>
        {actions.laser.label}
      </Button>
      <Button aria-pressed={tool === 'ink'} onClick={controls.ink}>
        {actions.ink.label}
      </Button>
      <Button disabled={ink.length === 0} onClick={controls.wipe}>
        {actions.wipe.label}
      </Button>
      <Button aria-pressed={show.focus !== null} disabled={!allows('focusServer')} onClick={controls.focus}>
        {actions.focusServer.label}
      </Button>
      <Button aria-pressed={show.qr} onClick={controls.qr}>
        {actions.qr.label}
      </Button>
      {allows('editSlide') && <Button onClick={onEdit}>{words.edit}</Button>}
      {onUndo && <Button onClick={onUndo}>{words.undoRemoval}</Button>}
    </fieldset>
  );
}

function AudienceSyncStatus() {
  const { controls } = useLectureSession();
  const { others } = useLectureState();
  const words = useTexts(LECTURE_TEXTS).presenter;
  const text = { none: words.nobody, apart: words.outOfStep, same: words.inStep }[others];
  return (
    <div className="presenter__others flow quiet" data-others={others}>
      <p role="status">{text}</p>
      {others === 'none' ? <Button onClick={controls.presenter}>{words.open}</Button> : null}
    </div>
  );
}

function AllSteps() {
  const session = useLectureSession();
  const words = useTexts(LECTURE_TEXTS);
  const shown = useShownIndex();
  const list = useRef<HTMLElement>(null);
  // Track the list's size to keep the current step in view, because the list shrinks when a poll's buttons appear.
  const size = useSize(list);
  useEffect(() => {
    if (size !== null) list.current?.querySelectorAll('li')[shown]?.scrollIntoView({ block: 'nearest' });
  }, [shown, size]);
  return (
    <nav ref={list} className="presenter__steps" aria-label={words.presenter.steps}>
      <h2>{words.presenter.steps}</h2>
      <ol>
        {session.plan.steps.map((step, i) => (
          <li key={step.id}>
            <button type="button" aria-current={i === shown ? 'step' : undefined} onClick={() => session.goTo(i)}>
              <span>{step.continues ? '' : countLectureSteps(session.plan.steps.slice(0, i + 1))}</span>{' '}
              {step.isOptional && <em>{words.optional} </em>}
              {step.name}
            </button>
          </li>
        ))}
      </ol>
    </nav>
  );
}
