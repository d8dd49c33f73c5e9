import { type CSSProperties, useMemo, useState } from 'react';
import { Button } from '../../ui/Button';
import { Icon } from '../../ui/icons';
import type { ArticleFigureProps } from './figure-props';
import { isVoteSplit, raceOf } from './split-votes';
import { TimerRace } from './TimerRace';
import { usePlayhead } from './usePlayhead';

const SEEDS = Array.from({ length: 100 }, (_, i) => i + 1);
const TIMEOUT_MS = { min: 150, initial: 175, max: 300 };
const RACE_MS = 4000;

/** The reader widens the range of election timeouts, and the same elections are simulated again. */
export function TimeoutFigure({ caption, words: { timeouts: words } }: ArticleFigureProps) {
  const { min, max, initial } = TIMEOUT_MS;
  const [longest, setLongest] = useState(initial);
  const splits = useMemo(() => SEEDS.filter((seed) => isVoteSplit(seed, TIMEOUT_MS.min, longest)), [longest]);
  // Start with a vote split between two candidates, which illustrates both timeouts and vote requests.
  const [shown, setShown] = useState(
    () =>
      splits.find((seed) => new Set(raceOf(seed, min, initial).map(({ votedFor }) => votedFor)).size === 2) ?? SEEDS[0],
  );
  const runners = useMemo(() => raceOf(shown, TIMEOUT_MS.min, longest), [shown, longest]);
  const { position, play } = usePlayhead(1);
  const isSplit = splits.includes(shown);
  return (
    <>
      <label className="article__slider">
        <span>{words.range(min, longest)}</span>
        <input
          type="range"
          style={{ '--done': (longest - min) / (max - min) } as CSSProperties}
          min={min}
          max={max}
          step={5}
          defaultValue={initial}
          autoComplete="off"
          onInput={({ currentTarget }) => setLongest(currentTarget.valueAsNumber)}
        />
      </label>
      <TimerRace runners={runners} range={[min - 10, longest + 15]} progress={position} words={words} />
      <div className="article__controls">
        <Button variant="primary" aria-label={words.replay} onClick={() => play(0, [{ to: 1, lasts: RACE_MS }])}>
          <Icon name="play" />
        </Button>
        <span className={isSplit ? 'article__off' : undefined}>
          {position < 1 ? '' : isSplit ? words.split : words.won}
        </span>
      </div>
      <form
        className="article__trials"
        autoComplete="off"
        onInput={({ currentTarget }) => setShown(Number(new FormData(currentTarget).get('seed')))}
      >
        {SEEDS.map((seed) => (
          <label key={seed} className={splits.includes(seed) ? 'is-split' : undefined}>
            <input
              type="radio"
              name="seed"
              value={seed}
              defaultChecked={seed === shown}
              aria-label={words.cluster(seed)}
            />
          </label>
        ))}
      </form>
      <p className="article__result is-split" role="status">
        {words.result(splits.length, SEEDS.length)}
      </p>
      <figcaption>{caption}</figcaption>
    </>
  );
}
