/**
 * Parses logs from ClickHouse Keeper and other NuRaft users. Server IDs are numbers, and only some lines say which
 * server logged them.
 */
import { parseNetworkError } from '../parse/parse-line-fields';
import { compileLinePatterns, type ServerLogFormat } from './log-format';

const DENIED = '[PRE-VOTE RESP] peer $other (X), term $term';

export const clickHouseKeeperLogFormat: ServerLogFormat = {
  program: 'keeper',
  sentences: compileLinePatterns(String.raw`\d+`, [
    ['heard', 'my id: $me, leader: $other, term: $term'],
    ['probed', '[PRE-VOTE INIT]…my id $me, … term $term'],
    ['probed', 'Election timeout, initiate leader election'],
    ['unreachable', 'failed to send {prevote|vote} request: peer $other (', 'peer ($other) response error'],
    ['heard', 'Receive a append_entries_request message from $other with … Term=$term'],
    ['stood', '[VOTE INIT]…my id $me, … term $term'],
    ['led', '=== LEADER (term $term)', 'Server is elected as leader for term $term'],
    ['follows', '[BECOME FOLLOWER] term $term'],
    ['gotPreVote', '[PRE-VOTE RESP] peer $other (O), term $term'],
    // "live" counts peers that still hear from a leader, and "abandoned" counts peers that don't know the candidate.
    [['gotPreVoteDenial', 'notMember'], `${DENIED}… live 0, abandoned`],
    [['gotPreVoteDenial', 'hasLeader'], `${DENIED}… live $id, {abandoned 0|num voting}`],
    ['gotPreVoteDenial', DENIED],
    [['outnumbered', 'hasLeader'], '[PRE-VOTE] rejected by quorum'],
    ['gotVote', '[VOTE RESP] peer $other (O), resp term $term'],
    ['gotVoteDenial', '[VOTE RESP] peer $other (X), resp term $term'],
    ['answeredLate', 'VOTE RESP] from peer $other, … but different resp term'],
    ['voted', ': decision: O (grant), voted_for $other, term $term'],
    ['grantedPreVote', 'pre-vote decision: O (grant)'],
    [['deniedKeepingTerm', 'hasLeader'], 'pre-vote decision: X (deny)'],
    [['deniedKeepingTerm', 'notMember'], 'pre-vote decision: XX (strong deny'],
    [['deniedKeepingTerm', 'priority'], 'I ($me) could vote for peer $other, but priority'],
    ['deniedKeepingTerm', 'decision: X (deny), term'],
    ['names', 'VOTE REQ]…from peer $other', 'reset RPC client for peer $other'],
    ['lostQuorum', 'will yield the leadership of this node'],
    [
      'transferBegan',
      'going to transfer leadership to $other',
      'got graceful re-elect request (designated successor $other)',
      'next leader candidate: id $other',
    ],
    ['resigned', ', resign now', 'log appending failed, resign immediately'],
    ['added', 'server $other is added to cluster'],
    [
      'removed',
      'this server ($me) has been removed from the cluster',
      'this node has been removed, stepping down',
      'server $other is removed from cluster',
    ],
    ['began', '=== INIT RAFT SERVER ==='],
    ['stopped', 'shutting down raft core'],
  ]),
  signs: ['new configuration: log idx'],
  context(text, evidence) {
    const { notes } = evidence;
    if (!/RaftInstance|NuRaft|leader: \d+, term: \d+/.test(text)) return null;
    if (text.startsWith('my id: ')) evidence.continueRecord();
    const lost = /peer \((\d+)\) response error/.exec(text)?.[1];
    if (lost !== undefined) evidence.notice('cannotReach', { other: lost }, parseNetworkError(text));
    const voter = /RESP\] peer (\d+)/.exec(text)?.[1];
    if (voter !== undefined) evidence.isOther(voter);
    // The line with the vote decision doesn't name the candidate, so get it from the preceding request.
    const [, peer, theirTerm, ownTerm] =
      /VOTE REQ\].*from peer (\d+), log term: req (\d+) \/ mine (\d+)/.exec(text) ?? [];
    if (peer !== undefined)
      notes.set('candidate', peer).set('log', Number(theirTerm) < Number(ownTerm) ? 'behind' : '');
    if (!text.includes('decision: ')) return {};
    const other = notes.get('candidate');
    notes.delete('candidate');
    return { other, reason: notes.get('log') === 'behind' && text.includes('(deny), term') ? 'logBehind' : undefined };
  },
};
