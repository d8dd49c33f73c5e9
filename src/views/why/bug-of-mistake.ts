import { bugAddressOf } from '../../content/faq/bugs';
import type { ImplementationMistake } from '../../diagnose/causes';
import type { RuleSwitch } from '../../engine/raft';

const RULES: Partial<Record<ImplementationMistake['type'], RuleSwitch>> = {
  clearedVote: 'sameTermClearsVote',
  forgotVote: 'noPersistVote',
  forgotTerm: 'noPersistVote',
  forgotEntries: 'ackBeforeFsync',
  timerReset: 'timerOnAnyRpc',
  refusedVotes: 'termAndLength',
  cutAcknowledged: 'overTruncate',
  committedOther: 'commitNoMin',
  committedOldTerm: 'commitOldTerm',
  committedTooEarly: 'matchWholeLog',
  confirmedMore: 'matchWholeLog',
};

/** The URL hash of the FAQ answer about a real bug of this kind, or null if there's none. */
export function bugOfMistake(mistake: ImplementationMistake): string | null {
  if (mistake.type === 'votedTwice') return bugAddressOf(mistake.isRestarted ? 'noPersistVote' : null);
  if (mistake.type === 'tooFewVotes') return bugAddressOf(mistake.oldTerm === null ? null : 'countStaleReplies');
  return bugAddressOf(RULES[mistake.type] ?? null);
}
