import type { ChallengeQuestionPart } from '../../content/challenges';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { termColorClassName } from '../../picture/primitives/canvas-styles';
import type { ChallengeTextFormatter } from './challenge-text-formatter';
import { type ChallengePrediction, choicesMarkedYes, toggleChoice } from './prediction';

export interface LogIndexAnswerSliderProps {
  readonly part: ChallengeQuestionPart;
  readonly label: string;
  readonly wording: ChallengeTextFormatter;
  readonly prediction: ChallengePrediction;
  readonly onChange: (prediction: ChallengePrediction) => void;
}

/** The width of a cell and its gap in pixels; must match challenges.css. */
const CELL_PITCH = 38;
/** Half the width of the drag handle. */
const HANDLE_HALF_WIDTH = 22;

/** A log whose end or commit index the user drags to its predicted position. */
export function LogIndexAnswerSlider({ part, label, wording, prediction, onChange }: LogIndexAnswerSliderProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { log, choices } = part;
  if (log === undefined) return null;
  const values = choices.map((choice) => (choice.type === 'number' ? choice.value : 0));
  const [low, high] = [values[0], values[values.length - 1]];
  const [picked] = choicesMarkedYes(prediction, part);
  const value = picked === undefined ? low : values[picked];
  const take = (next: number) => onChange(toggleChoice(prediction, part, values.indexOf(next)));
  const said = picked === undefined ? contents.unset : contents.upTo(wording.choice(choices[picked]));
  return (
    <div className={`log-slider log-slider--${log.mark}${picked === undefined ? ' is-unset' : ''}`}>
      <span className="choice__log" aria-hidden="true">
        {log.terms.map((term, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the index identifies the entry.
          <span key={i} className={cellClass(term, i >= value)}>
            {term === 0 ? '' : term}
          </span>
        ))}
      </span>
      <span className="log-slider__handle" style={{ left: value * CELL_PITCH - 3 }} aria-hidden="true" />
      <input
        type="range"
        aria-label={label}
        aria-valuetext={said}
        min={low}
        max={high}
        step={1}
        value={value}
        style={{ left: low * CELL_PITCH - HANDLE_HALF_WIDTH, width: (high - low) * CELL_PITCH + 2 * HANDLE_HALF_WIDTH }}
        onChange={(event) => take(Number(event.target.value))}
        // The current position may be the answer.
        onPointerUp={(event) => take(Number(event.currentTarget.value))}
        onKeyUp={(event) => {
          if (event.key === ' ' || event.key === 'Home') take(Number(event.currentTarget.value));
        }}
      />
      <span className="quiet">{said}</span>
    </div>
  );
}

const cellClass = (term: number, isBeyond: boolean): string =>
  `choice__cell ${term === 0 ? 'is-hole' : termColorClassName(term)}${isBeyond ? ' is-beyond' : ''}`;
