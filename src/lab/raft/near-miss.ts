/** Looks for a small piece of bad luck that would have made a run depend on a rule. */
import { isRuleOn } from '../../engine/protocols/rule-state';
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { formatLuck, type Mishap } from '../../engine/trace/compare/bad-luck';
import { compareWithBadLuck } from '../../engine/trace/compare/compared-runs';
import { type LuckStory, NEAR_MISS_KINDS, type TestedRule } from '../../engine/trace/compare/near-miss-kinds';
import type { RaftHarm } from '../../engine/trace/harm';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';

export interface NearMiss {
  readonly rule: TestedRule;
  /** The bad luck, as it's written in a link. */
  readonly luck: string;
  readonly story: LuckStory;
  /** When the events that the story reports are over, or 0 if it reports only the reader's own moves. */
  readonly knownAt: Microseconds;
  /** What goes wrong with the bad luck and without the rule. */
  readonly harm: RaftHarm;
}

/** Each try simulates two runs, so a long run gets only this many of each kind, starting from its end. */
const MAX_TRIES = 8;

/** @param trace a run with a safety monitor and no violations */
export function* findNearMiss(trace: RaftTrace): Generator<null, NearMiss | null, void> {
  for (const { rule, propose } of NEAR_MISS_KINDS) {
    let tries = isRuleOn(trace.run, rule) ? MAX_TRIES : 0;
    for (const { mishaps, story, knownAt = 0 } of propose(trace)) {
      if (tries-- <= 0) break;
      const { contrast, traces } = compareWithBadLuck(trace as Trace, rule, { mishaps, story });
      const [own, harm] = contrast.harms;
      const isProven = own === null && contrast.decisions.every((one) => one !== null && one.at > mishaps[0].at);
      if (isProven && harm !== null && harm.type !== 'violation')
        if (mishaps.every((one) => isAlike(traces as RaftTrace[], one) && isPrompt(traces, one)))
          return { rule, luck: formatLuck(mishaps), story, knownAt, harm };
      yield null;
    }
  }
  return null;
}

/** Whether a mishap finds every server in the same role and term in both runs, so that it means the same in each. */
function isAlike(traces: readonly RaftTrace[], { at }: Mishap): boolean {
  const [one, other] = traces.map((trace) =>
    clusterAt(trace, at - 1).hosts.map(({ server }) => [server.role, server.currentTerm]),
  );
  return String(one) === String(other);
}

/** Whether a timeout happens when it's meant to in both runs. A server that's writing to disk handles it afterward. */
const isPrompt = (traces: readonly Trace[], { type, server, at }: Mishap): boolean =>
  type !== 'timeout' ||
  traces.every((trace) =>
    transitionsBetween(trace, at, at + MILLISECOND / 10).some(
      (one) => one.kind === 'electionTimeout' && one.server === server,
    ),
  );
