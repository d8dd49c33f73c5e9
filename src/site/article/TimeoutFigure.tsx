import { useState } from 'react';
import type { ArticleFigureProps } from './figure-props';
import { isVoteSplit } from './split-votes';

const SEEDS = Array.from({ length: 100 }, (_, i) => i + 1);
const TIMEOUT_MS = { min: 150, initial: 160, max: 300 };

/** The reader widens the range of election timeouts, and the same elections are simulated again. */
export function TimeoutFigure({ caption, words: { timeouts: words } }: ArticleFigureProps) {
  const [longest, setLongest] = useState(TIMEOUT_MS.initial);
  const splits = SEEDS.filter((seed) => isVoteSplit(seed, TIMEOUT_MS.min, longest));
  return (
    <>
      <label className="article__slider">
        <span>{words.range(TIMEOUT_MS.min, longest)}</span>
        <input
          type="range"
          min={TIMEOUT_MS.min}
          max={TIMEOUT_MS.max}
          step={5}
          defaultValue={TIMEOUT_MS.initial}
          autoComplete="off"
          onInput={({ currentTarget }) => setLongest(currentTarget.valueAsNumber)}
        />
      </label>
      <div className="article__trials" aria-hidden="true">
        {SEEDS.map((seed) => (
          <span key={seed} className={splits.includes(seed) ? 'is-split' : undefined} />
        ))}
      </div>
      <p className="article__result is-split" role="status">
        {words.result(splits.length, SEEDS.length)}
      </p>
      <figcaption>{caption}</figcaption>
    </>
  );
}
