import { type CSSProperties, useMemo, useState } from 'react';
import { MILLISECOND, SECOND } from '../../engine/sim';
import { outageAt } from '../../engine/trace/service-record';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { OUTCOME_COUNT, type OutageRepeats, repeatOutage } from '../../lab/raft/repeat-outage';
import { runGeneratorToEnd } from '../../lab/run-generator-task';
import { AvailabilityTrack } from '../../picture/timeline/AvailabilityTrack';
import { OutcomeDots } from '../../picture/timeline/OutcomeDots';
import { timeToX } from '../../picture/timeline/time-axis';
import { type OutcomeRequest, useOutcomes } from '../../tools/panels/useOutcomes';
import type { ArticleFigureProps } from './figure-props';
import { leaderCrash } from './split-votes';

const SHORTEST = 150;
const LONGEST = [160, 175, 200, 250, 300, 450, 600, 1000, 2000];
const CRASH_AT = 400 * MILLISECOND;
const WIDTH = 360;

function crashOf(longest: number): OutcomeRequest & { readonly trace: Trace } {
  const run = leaderCrash(1, SHORTEST, longest, CRASH_AT);
  const trace = createTrace(run) as Trace;
  do extendTrace(trace, trace.horizon + SECOND);
  while (trace.leadership.at(-1)?.leader === null);
  const outage = outageAt(trace, trace.horizon)!;
  return { run, trace, outage, changes: [] };
}

const simulate = (batch: OutageRepeats) => runGeneratorToEnd(repeatOutage, batch);
const simulateLater = (batch: OutageRepeats) => new Promise((next) => setTimeout(next)).then(() => simulate(batch));

/** What one leader crash costs, and what it costs in 200 other tries, as the reader changes the election timeouts. */
export function OutageFigure({ caption, words: { timeouts, outage: words, outages } }: ArticleFigureProps) {
  const [initial] = useState(LONGEST.indexOf(300));
  const [stop, setStop] = useState(initial);
  const request = useMemo(() => crashOf(LONGEST[stop]), [stop]);
  const found = useOutcomes(request, simulateLater, () => ({
    request,
    outcomes: simulate({ ...request, first: 0, count: OUTCOME_COUNT }),
  }))!;
  const { trace, outage } = found.request as typeof request;
  const end = outage.to ?? trace.horizon;
  const axis = { from: 0, to: Math.max(1.2 * SECOND, end + CRASH_AT), left: 12, right: WIDTH - 12 };
  return (
    <>
      <label className="article__slider">
        <span>{timeouts.range(SHORTEST, LONGEST[stop])}</span>
        <input
          type="range"
          style={{ '--done': stop / (LONGEST.length - 1) } as CSSProperties}
          max={LONGEST.length - 1}
          defaultValue={initial}
          aria-valuetext={timeouts.range(SHORTEST, LONGEST[stop])}
          autoComplete="off"
          onInput={({ currentTarget }) => setStop(currentTarget.valueAsNumber)}
        />
      </label>
      <div className="article__outage spread">
        <svg viewBox={`0 0 ${WIDTH} 46`} role="img" aria-label={words.gap(end - outage.from)}>
          <AvailabilityTrack periods={trace.leadership} axis={axis} y={23} />
          <text className="is-gap" x={timeToX(axis, (outage.from + end) / 2)} y={13}>
            {words.gap(end - outage.from)}
          </text>
          {[outage.before, outage.after!].map(({ from, term }, i) => (
            <text key={term} x={timeToX(axis, (from + (i === 0 ? outage.from : axis.to)) / 2)} y={41}>
              {words.term(term)}
            </text>
          ))}
        </svg>
        <b>{outages.title('crash', OUTCOME_COUNT)}</b>
        <div role="status">
          <OutcomeDots
            outcomes={found.outcomes}
            own={end - outage.from}
            ownLabel={words.above}
            width={WIDTH}
            height={130}
            texts={outages}
          />
        </div>
      </div>
      <figcaption>{caption}</figcaption>
    </>
  );
}
