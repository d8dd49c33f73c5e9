import { useState } from 'react';
import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { LECTURE_TEXTS, useTexts } from '../i18n';
import { useAppState } from '../store';
import {
  useLecturePermissions,
  useLectureSession,
  useLectureState,
  useNarratedSlideStep,
  useShownIndex,
  useStepOfShownCaption,
} from './lecture-hooks';
import { countLectureSteps } from './plan/lecture-plan';
import { useNextMove } from './useNextMove';

export function SlideFooter({ quiet }: { readonly quiet: boolean }) {
  const { plan } = useLectureSession();
  const { improvised, timer } = useLectureState();
  const { reached } = useStepOfShownCaption();
  const words = useTexts(LECTURE_TEXTS);
  const protocol = useAppState(({ session }) => session.trace.kit.id);
  const names: Readonly<Record<string, string>> = useTexts().app.header.protocols;
  const name = names[protocol];
  const isNamed = protocol === DEFAULT_PROTOCOL || name === undefined || plan.title.includes(name);
  const { voice } = useNarratedSlideStep();
  const hint = useWhatIfHint();
  const isMidway = improvised && hint !== words.whatIf.next.lecture;
  const isForeign = voice?.isForeign;
  const [number, count] = [plan.steps.slice(0, reached), plan.steps].map(countLectureSteps);
  return (
    <footer className={`slide__foot${timer.since === null || hint ? '' : ' hides-keys'}`}>
      <Line />
      <div className="slide__row">
        {!isForeign && hint && <p className="slide__hint">{hint}</p>}
        {!isForeign && (hint ? isMidway && <KeyList keys={[['←', words.keys.toLecture]]} /> : !quiet && <Keys />)}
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

/**
 * After the presenter changes a slide's cluster, this hint says what Next will do. Once the slide is reset, it says so.
 */
function useWhatIfHint(): string | undefined {
  const { returned } = useTexts(LECTURE_TEXTS).whatIf;
  const { improvised } = useLectureState();
  const move = useNextMove();
  const { id } = useNarratedSlideStep();
  const [changedAt, setChangedAt] = useState<string | null>(null);
  const current = improvised || changedAt === id ? id : null;
  if (current !== changedAt) setChangedAt(current);
  // A slide's caption is for the presenter's preview, and the audience mustn't read it early.
  if (improvised) return move.type === 'slide' ? undefined : move.text;
  return current === null ? undefined : returned;
}

function Keys() {
  const words = useTexts(LECTURE_TEXTS).keys;
  const { plan } = useLectureSession();
  const isLast = useStepOfShownCaption().reached === plan.steps.length;
  const allows = useLecturePermissions();
  const shortcuts = useAppState((state) => state.settings.shortcuts);
  const keys = [
    ['→', isLast && plan.next !== undefined ? words.nextChapter : words.next, 'slideNext'],
    ['←', words.back, 'slideBack'],
    ['K', words.play, 'play'],
    ['1–9', words.servers, 'selectServer'],
    ['C', words.crash, 'crash'],
    ['P', words.partition, 'heal'],
    ['B', words.black, 'black'],
    ['S', words.presenter, 'presenter'],
    ['F2', words.edit, 'editSlide'],
  ].filter(([, , id]) => allows(id) && (shortcuts || id.startsWith('slide')));
  return <KeyList keys={keys} />;
}

function KeyList({ keys }: { readonly keys: readonly (readonly string[])[] }) {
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

/** With more steps than this, only the first step, the start of each part, and the current step get a mark. */
const MARKS_MOST = 32;

/** The lecture's progress bar. Each mark jumps to its step. */
function Line() {
  const session = useLectureSession();
  const words = useTexts(LECTURE_TEXTS);
  const shown = useShownIndex();
  const { steps } = session.plan;
  const percentAt = (index: number) => `${(100 * index) / Math.max(1, steps.length - 1)}%`;
  const isMarked = (index: number) =>
    steps.length <= MARKS_MOST ||
    index === 0 ||
    index === shown ||
    steps[index].inPart?.title !== steps[index - 1].inPart?.title;
  return (
    <div className="slide__line" role="toolbar" aria-label={words.line}>
      <div className="slide__seen" style={{ width: percentAt(shown) }} />
      {steps.map(
        (step, index) =>
          isMarked(index) && (
            <button
              key={step.id}
              type="button"
              className="slide__tick"
              style={{ left: percentAt(index) }}
              tabIndex={index === shown ? 0 : -1}
              aria-current={index === shown ? 'step' : undefined}
              aria-label={words.toStep(countLectureSteps(steps.slice(0, index + 1)), step.name)}
              onClick={() => session.goTo(index)}
            />
          ),
      )}
    </div>
  );
}
