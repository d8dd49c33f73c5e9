import { useEffect, useMemo, useRef } from 'react';
import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { LECTURE_TEXTS, useTexts } from '../i18n';
import { useAppState, useAppStore } from '../store';
import { useLatest } from '../ui/useLatest';
import {
  useCurrentStep,
  useLecturePermissions,
  useLectureSession,
  useLectureState,
  useToldSlideStep,
} from './lecture-hooks';
import { countLectureSteps } from './plan/lecture-plan';

/** The footer of a slide: the steps on a timeline, the controls, and the progress of the lecture. */
export function SlideFooter({ quiet }: { readonly quiet: boolean }) {
  const { plan } = useLectureSession();
  const { improvised } = useLectureState();
  const { reached } = useCurrentStep();
  const words = useTexts(LECTURE_TEXTS);
  const protocol = useAppState(({ session }) => session.trace.kit.id);
  const names: Readonly<Record<string, string>> = useTexts().app.header.protocols;
  const name = names[protocol];
  const isNamed = protocol === DEFAULT_PROTOCOL || name === undefined || plan.title.includes(name);
  const isForeign = useToldSlideStep().voice?.isForeign;
  const [number, count] = [plan.steps.slice(0, reached), plan.steps].map(countLectureSteps);
  return (
    <footer className="slide__foot">
      <Line />
      <div className="slide__row">
        {quiet || isForeign ? null : <Keys />}
        <p className="slide__step">
          {improvised ? <em>{isForeign ? '✎' : words.improvised}</em> : null}
          {isNamed ? null : <span>{name}</span>}
          <span>{plan.title}</span>
          <strong>{isForeign ? `${number} / ${count}` : words.step(number, count)}</strong>
        </p>
      </div>
    </footer>
  );
}

function Keys() {
  const texts = useTexts();
  const words = useTexts(LECTURE_TEXTS).keys;
  const { plan } = useLectureSession();
  const isLast = useCurrentStep().reached === plan.steps.length;
  const allows = useLecturePermissions();
  const shortcuts = useAppState((state) => state.settings.shortcuts);
  const keys = [
    ['→', isLast && plan.next !== undefined ? words.nextChapter : words.next, 'slideNext'],
    ['←', words.back, 'slideBack'],
    [texts.keyName(' '), words.play, 'play'],
    ['1–9', words.servers, 'selectServer'],
    ['C', words.crash, 'crash'],
    ['B', words.black, 'black'],
    ['S', words.presenter, 'presenter'],
  ].filter(([, , id]) => allows(id) && (shortcuts || id.startsWith('slide')));
  return (
    <ul className="slide__keys">
      {keys.map(([key, what]) => (
        <li key={key}>
          <b>{key}</b> {what}
        </li>
      ))}
    </ul>
  );
}

/** The part of the run with its steps, filled up to the play head. Each step is a link. */
function Line() {
  const session = useLectureSession();
  const store = useAppStore();
  const words = useTexts(LECTURE_TEXTS);
  const { place } = useLectureState();
  const { steps } = session.plan;
  const run = useAppState((state) => state.session.run);
  const { from, to, shown } = useMemo(() => spanOf(steps, place.index), [steps, place.index]);
  const seen = useRef<HTMLDivElement>(null);
  /** As fractions of the line's length. */
  const xOf = (time: number) => Math.min(1, Math.max(0, (time - from) / (to - from)));
  const position = useLatest(xOf);
  // biome-ignore lint/correctness/useExhaustiveDependencies: recompute when the run or its range changes.
  useEffect(() => {
    const show = (time: number) => {
      if (seen.current !== null) seen.current.style.width = `${100 * position.current(time)}%`;
    };
    show(store.time());
    return store.subscribeTime(show);
  }, [store, from, to, run]);
  return (
    <div className="slide__line" role="toolbar" aria-label={words.line}>
      <div ref={seen} className="slide__seen" />
      {shown.map(({ step, index }) => (
        <button
          key={index}
          type="button"
          className="slide__tick"
          style={{ left: `${100 * xOf(step.time)}%` }}
          tabIndex={index === place.index ? 0 : -1}
          aria-current={index === place.index ? 'step' : undefined}
          aria-label={words.toStep(countLectureSteps(steps.slice(0, index + 1)), step.name)}
          onClick={() => session.goTo(index)}
        />
      ))}
    </div>
  );
}

/** The steps of the same run, with their time range. */
function spanOf(steps: ReturnType<typeof useLectureSession>['plan']['steps'], at: number) {
  const shown = steps.map((step, index) => ({ step, index })).filter(({ step }) => step.run === steps[at].run);
  const times = shown.map(({ step }) => step.time);
  const first = Math.min(...times);
  const last = Math.max(...times);
  const length = Math.max(1000, last - first);
  return { from: Math.max(0, first - length * 0.04), to: last + length * 0.02, shown };
}
