import { createRaftRun, defaultRunConfig, MILLISECOND, type Run, simulateRaftRun } from '../../engine/sim';
import { wonElection } from '../../engine/trace/explain/detect-server-changes';

/** A round trip averages 15 ms, as in the paper's measurements. */
const LATENCY = { min: 5 * MILLISECOND, max: 10 * MILLISECOND };
const CRASH_AT = 100 * MILLISECOND;

/** S1 wins term 1 and crashes. The vote is split if nobody wins term 2. The timeouts are in milliseconds. */
export function isVoteSplit(seed: number, min: number, max: number): boolean {
  const config = defaultRunConfig(5);
  const timing = { ...config.timing, electionMin: min * MILLISECOND, electionMax: max * MILLISECOND };
  const run: Run = {
    ...createRaftRun(seed, { ...config, timing, network: { ...config.network, latency: LATENCY } }),
    actions: [
      { at: 0, action: { type: 'expireTimer', server: 1 } },
      { at: CRASH_AT, action: { type: 'crash', server: 1 } },
    ],
  };
  let isWon = false;
  simulateRaftRun(run, CRASH_AT + timing.electionMax + timing.electionMin, (transition) => {
    isWon ||= wonElection(transition) && transition.after?.currentTerm === 2;
  });
  return !isWon;
}
