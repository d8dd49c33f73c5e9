import { useEffect, useMemo, useRef } from 'react';
import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { LECTURE_TEXTS, useTexts } from '../i18n';
import { useAppState, useAppStore } from '../store';
import { useCurrentCue, useLecturePermissions, useLectureSession, useLectureState, useToldCue } from './lecture-hooks';
import { countLectureSteps } from './plan/lecture-plan';

/** The footer of a slide: the cues on a timeline, the controls, and the progress of the lecture. */
export function SlideFooter({ quiet }: { readonly quiet: boolean }) {
  const { plan } = useLectureSession();
  const { improvised } = useLectureState();
  const { reached } = useCurrentCue();
  const words = useTexts(LECTURE_TEXTS);
  const protocol = useAppState(({ session }) => session.trace.kit.id);
  const names: Readonly<Record<string, string>> = useTexts().app.header.protocols;
  const name = names[protocol];
  const isNamed = protocol === DEFAULT_PROTOCOL || name === undefined || plan.title.includes(name);
  const isForeign = useToldCue().voice?.isForeign;
  const [number, count] = [plan.cues.slice(0, reached), plan.cues].map(countLectureSteps);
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
  const isLast = useCurrentCue().reached === plan.cues.length;
  const allows = useLecturePermissions();
  const shortcuts = useAppState((state) => state.settings.shortcuts);
  const keys = [
    ['→', isLast && plan.next !== undefined ? words.nextChapter : words.next, 'cueNext'],
    ['←', words.back, 'cueBack'],
    [texts.keyName(' '), words.play, 'play'],
    ['1–9', words.servers, 'selectServer'],
    ['C', words.crash, 'crash'],
    ['B', words.black, 'black'],
    ['S', words.presenter, 'presenter'],
  ].filter(([, , id]) => allows(id) && (shortcuts || id.startsWith('cue')));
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

/** The part of the run with its cues, filled up to the play head. Each cue is a link. */
function Line() {
  const session = useLectureSession();
  const store = useAppStore();
  const words = useTexts(LECTURE_TEXTS);
  const { place } = useLectureState();
  const { cues } = session.plan;
  const run = useAppState((state) => state.session.run);
  const { from, to, shown } = useMemo(() => spanOf(cues, place.index), [cues, place.index]);
  const seen = useRef<HTMLDivElement>(null);
  /** As fractions of the line's length. */
  const xOf = (time: number) => Math.min(1, Math.max(0, (time - from) / (to - from)));
  const position = useRef(xOf);
  position.current = xOf;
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
      {shown.map(({ cue, index }) => (
        <button
          key={index}
          type="button"
          className="slide__tick"
          style={{ left: `${100 * xOf(cue.time)}%` }}
          tabIndex={index === place.index ? 0 : -1}
          aria-current={index === place.index ? 'step' : undefined}
          aria-label={words.toCue(countLectureSteps(cues.slice(0, index + 1)), cue.name)}
          onClick={() => session.goTo(index)}
        />
      ))}
    </div>
  );
}

/** The cues of the same run, with their time range. */
function spanOf(cues: ReturnType<typeof useLectureSession>['plan']['cues'], at: number) {
  const shown = cues.map((cue, index) => ({ cue, index })).filter(({ cue }) => cue.run === cues[at].run);
  const times = shown.map(({ cue }) => cue.time);
  const first = Math.min(...times);
  const last = Math.max(...times);
  const length = Math.max(1000, last - first);
  return { from: Math.max(0, first - length * 0.04), to: last + length * 0.02, shown };
}
