/** For each line of the pseudocode that can be turned off, a short run that fails without that line. */
import { findViolations } from '../../../engine/invariants';
import { listingStepsBetween, needsRule } from '../../../engine/listing/listing-step';
import type { RuleSwitch } from '../../../engine/raft';
import { MILLISECOND, type Microseconds, type Run, SECOND } from '../../../engine/sim';
import { createTrace } from '../../../engine/trace/trace-operations';
import { assert } from '../../../engine/utils';
import { act } from '../../vocabulary';
import { RULE_COUNTEREXAMPLES } from '.';
import { defineCounterexample } from './counterexample-builder';
import {
  clientWriteStep,
  deliverAppendEntriesStep,
  deliverRequestVoteStep,
  electionTimeoutStep,
  extraActionStep,
  restartServerStep,
} from './counterexample-steps';

/**
 * The usual counterexample for this rule needs a membership change, which the pseudocode doesn't cover. This one uses a
 * rejection of an outdated request to move nextIndex back too far, so that the next AppendEntries ends before the
 * follower's conflicting entry.
 */
const COMMIT_UNCHECKED = defineCounterexample({
  rule: 'commitNoMin',
  property: 'stateMachineSafety',
  shortest: 8,
  about: 'S2 receives only entry 1, hears that entry 2 is committed, and applies its own entry 2.',
  options: { batchMax: 1 },
  initial: [
    { currentTerm: 1, votedFor: 2, log: [1] },
    { currentTerm: 3, votedFor: 2, log: [1, 1] },
    { currentTerm: 1, votedFor: 2, log: [1] },
  ],
  steps: [
    extraActionStep(act.linkLatency(1, 2, 420)),
    electionTimeoutStep(1),
    deliverRequestVoteStep(1, 2, 3),
    restartServerStep(1),
    electionTimeoutStep(1),
    deliverRequestVoteStep(1, 2, 3),
    clientWriteStep(1, '3'),
    deliverAppendEntriesStep(1, 2, 3),
    extraActionStep(act.linkLatency(1, 2, 12)),
  ],
  after: 150 * MILLISECOND,
});

interface LineFailure {
  readonly run: Run;
  /** The run's name, if links can open it by name. */
  readonly scenario: string | null;
  /** The last time at which turning the line back on would prevent the failure. */
  readonly at: Microseconds;
}

export function lineFailureOf(rule: RuleSwitch): LineFailure {
  const found = [COMMIT_UNCHECKED, ...RULE_COUNTEREXAMPLES].find(({ breaking }) => breaking?.rule === rule);
  assert(found !== undefined, 'every rule has a counterexample');
  const { id, run, until } = found;
  const [violation] = findViolations(run, until);
  const chances = listingStepsBetween(createTrace(run), 0, violation?.at ?? until)
    .filter((step) => needsRule(step, rule))
    .map(({ transition }) => transition.at);
  // Check past the end of the run, because turning the rule on too late may only delay the violation. If the run stalls
  // without a violation, use the first step that needed the rule.
  const last =
    violation && chances.findLast((at) => findViolations(withRulesOnFrom(run, at - 1), until + SECOND).length === 0);
  return { run, scenario: found === COMMIT_UNCHECKED ? null : id, at: last ?? chances[0] };
}

function withRulesOnFrom(run: Run, at: Microseconds): Run {
  const action = { type: 'setOptions', options: { ...run.config.options, off: [] } } as const;
  return { ...run, actions: [...run.actions, { at, action }].sort((a, b) => a.at - b.at) };
}
