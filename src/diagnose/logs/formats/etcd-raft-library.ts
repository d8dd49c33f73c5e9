/** The log messages of etcd's raft library, from etcd 2 on. Each program that uses it logs them in its own format. */
import { compileLinePatterns } from './log-format';

const LOG = '$me [logterm: $logterm, index: $index';
const THEIR_LOG = '[logterm: $theirTerm, index: $theirIndex]';
const NEWER = 'message with higher term from $other [term: $term]';

export const ETCD_RAFT_LINE_PATTERNS = compileLinePatterns('[0-9a-f]{1,16}', [
  ['follows', '$me became follower at term $term'],
  ['probed', '$me became pre-candidate at term $term'],
  ['stood', '$me became candidate at term $term'],
  [
    'led',
    '$me became leader at term $term',
    'raft.node: $me elected leader $self at term $term',
    'raft.node: $me changed leader from $lost to $self at term $term',
  ],
  [
    'heard',
    'raft.node: $me elected leader $other at term $term',
    'raft.node: $me changed leader from $lost to $other at term $term',
    // Only a leader sends these.
    `$me [term: $former] received a {MsgApp|MsgHeartbeat|MsgSnap} ${NEWER}`,
  ],
  ['lostLeader', 'raft.node: $me lost leader $other at term $term'],
  [
    'leads',
    '$me [term: $id] ignored a {MsgApp|MsgHeartbeat|MsgSnap} message with lower term from $other [term: $term]',
  ],
  ['sawCandidate', `$me [term: $former] received a MsgVote ${NEWER}`],
  ['follows', `$me [term: $former] received a … ${NEWER}`],
  ['voted', `${LOG}, vote: $id] {cast MsgVote|voted} for $other … at term $term`],
  [
    'deniedVote',
    `${LOG}, vote: $vote] rejected {MsgVote|vote} from $other ${THEIR_LOG} at term $term`,
    `${LOG}, vote: $id] rejected {MsgVote|vote} from $other … at term $term`,
  ],
  [
    'requestedVote',
    `${LOG}] sent MsgVote request to $other at term $term`,
    `${LOG}] sent vote request to $other at term $term`,
  ],
  ['gotVote', '$me received MsgVoteResp from $other at term $term', '$me received vote from $other at term $term'],
  [
    'gotVoteDenial',
    '$me received MsgVoteResp rejection from $other at term $term',
    '$me received vote rejection from $other at term $term',
  ],
  ['gotPreVote', '$me received MsgPreVoteResp from $other at term $term'],
  ['gotPreVoteDenial', '$me received MsgPreVoteResp rejection from $other at term $term'],
  ['answeredLate', '$me [term: $id] ignored a {MsgVoteResp|MsgPreVoteResp} message with lower term from $other '],
  ['requestedPreVote', `${LOG}] sent MsgPreVote request to $other at term $term`],
  ['grantedPreVote', '$me [logterm:… cast MsgPreVote for $other '],
  ['deniedKeepingTerm', `${LOG}, vote: $id] rejected MsgPreVote from $other ${THEIR_LOG}`],
  [['deniedKeepingTerm', 'newerTerm'], '$me [term: $id] ignored a MsgVote message with lower term from $other '],
  [['deniedKeepingTerm', 'lease'], '$me [logterm:… ignored {MsgPreVote|MsgVote|vote} from $other '],
  [
    'began',
    'newRaft $me [peers: [$members], term: $term, commit: $commit, applied: $id, lastindex: $index, lastterm: $logterm]',
  ],
  [
    'names',
    '$me switched to configuration voters=($voters) learners=($decimalLearners)',
    '$me switched to configuration voters=($voters)',
  ],
  ['lostQuorum', '$me stepped down to follower since quorum is not active'],
  [
    'transferBegan',
    '$me [term $term] starts to transfer leadership to $other',
    '$me sent MsgTimeoutNow to $other after',
    '$me sends MsgTimeoutNow to $other immediately',
  ],
  ['toldToStand', '$me [term $term] received MsgTimeoutNow from $other and starts'],
  ['noLeader', '$me no leader at term $term; dropping'],
  ['cannotStand', '$me is unpromotable and can not campaign'],
  ['lostData', 'tocommit($id) is out of range [lastIndex(', '$me state.commit $id is out of range'],
]);
