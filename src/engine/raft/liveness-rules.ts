/** Which guarantees are lost when a rule is switched off. */
import type { RuleSwitch } from './options';

/** Rules that affect liveness, not safety. */
export const LIVENESS_RULES = [
  'noPreVote',
  'preVoteIgnoresLowerTerm',
  'timerOnAnyRpc',
  'noCheckQuorum',
  'removeSelfEarly',
  'termAndLength',
] as const satisfies readonly RuleSwitch[];

export type LivenessRule = (typeof LIVENESS_RULES)[number];

/** Without these, only reads that bypass the log may be wrong. */
const READING_RULES = ['readLocal', 'readNoNoop', 'leaseDrift'] as const satisfies readonly RuleSwitch[];

const KEEP_WRITES: ReadonlySet<RuleSwitch> = new Set([...LIVENESS_RULES, ...READING_RULES]);

/** Whether a write may be lost although its client was told that it is done. */
export const mayLoseWritesWithout = (rule: RuleSwitch): boolean => !KEEP_WRITES.has(rule);
