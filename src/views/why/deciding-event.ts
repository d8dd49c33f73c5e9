import type { RuleId } from '../../engine/raft';
import type { Transition } from '../../engine/sim';
import { transitionAt, transitionByNumber } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { ANSWERING_RULES } from '../../steps/narration/reads';

/**
 * The rules that explain each situation. One event can fire several rules. For example, a leader may step down and
 * delete entries at once, and only the deletion explains a lost write.
 */
const RULES: { readonly [Type in NarratedSituation['situation']['type']]?: readonly RuleId[] } = {
  lostWrite: ['truncateConflict', 'installSnapshot'],
  committed: ['commitByCounting'],
  joined: ['commitByCounting'],
  changed: ['commitByCounting'],
  left: ['commitByCounting'],
  staleCandidate: ['refuseStaleLog'],
  snapshotSent: ['sendSnapshot'],
  deposed: ['leaderStepsDown'],
  disrupted: ['leaderStepsDown'],
  changeDropped: ['leaderStepsDown'],
  reading: ANSWERING_RULES,
  read: ['serveRead', 'followerRead'],
  staleRead: ['serveRead', 'followerRead', 'commitByCounting'],
};

/**
 * The event that brought a situation about, or null if there's none. If it fired one of the situation's `RULES`, only
 * that rule is kept.
 */
export function decidingEvent(trace: RaftTrace, { situation, decidedAt }: NarratedSituation): Transition | null {
  if (situation.type === 'event') return decidedAt === undefined ? null : situation.transition;
  if (situation.type === 'byHand') return situation.transition ?? null;
  const found = decidedAt === undefined ? null : transitionAt(trace, decidedAt);
  // A message may wait for its sender's disk write, so go back to the event that caused the write.
  const event = found?.kind === 'diskWrite' ? transitionByNumber(trace, found.cause) : found;
  // One reply can both commit a read in the log and confirm a read that bypasses the log.
  const isInLog = situation.type === 'read' && situation.how === 'log';
  const rules: readonly RuleId[] | undefined = isInLog ? ['commitByCounting'] : RULES[situation.type];
  const rule = rules?.find((one) => event?.rules.includes(one));
  return event && rule ? { ...event, rules: [rule] } : event;
}
