/**
 * Parses logs from raft-rs, which logs IDs as fields. In TiKV, each region is a Raft group with its own peer IDs.
 * Qdrant has a single group.
 */
import { parseLogField } from '../parse/parse-line-fields';
import { compileLinePatterns, type ServerLogFormat } from './log-format';

const VOTE = '$me [logterm: $logterm, index: $index, vote: $vote]';
const LOG = '$me [{logterm|log_term}: $logterm, index: $index, vote: $id]';
const THEIR_LOG = '[{logterm|log_term}: $theirTerm, index: $theirIndex]';
const REQUEST = 'at term $term…msg type…MsgRequestVote';
const RESPONSE = 'received votes response"] [term=$term] [type=MsgRequestVoteResponse]…[from=$other] [vote=';
const PRE_RESPONSE = 'received votes response"] [term=$term] [type=MsgRequestPreVoteResponse]…[from=$other] [vote=';
const FROM_LEADER = '{MsgAppend|MsgHeartbeat|MsgSnapshot}';
const requests = (type: string): string[] => [
  `broadcasting vote request"] [to="[$others]"]…[term=$term] [type=${type}]`,
  `] sent request to $other"] [msg=${type}] [term=$term]`,
  `sent ${type} request to $other at term $term`,
];
const newer = (type: string): string[] => [
  `higher term from $other"] ["msg type"=${type}] [message_term=$term] [term=$former]`,
  `higher term from $other"] ["msg type"=${type}] [message_term=$term]`,
  `$me [term: $former] received a ${type} message with higher term from $other [term: $term]`,
];

/** Adds quotes around a one-word message, because TiKV only quotes a message if it has to. */
const withQuotes = (text: string): string => text.replace(/(?<=\.rs:\d+\] )\[(\w+)\]/, '["$1"]');

/** Converts the `, name: value` fields in Qdrant logs and panic messages to TiKV's bracketed format. */
function inBrackets(text: string): string {
  const at = text.indexOf(', raft_id: ');
  if (at < 0) return text;
  const bracketed = [...text.slice(at).matchAll(/, ([a-z_ ]+): (\[[^\]]*\]|Configuration \{.*\}|[^,"']*)/g)].map(
    ([, name, value]) => `[${name.includes(' ') ? `"${name}"` : name}=${value.startsWith('[') ? `"${value}"` : value}]`,
  );
  const [id, ...fields] = bracketed;
  return `${text.slice(0, at)}"] ${[...fields, id].join(' ')}`;
}

export const tikvLogFormat: ServerLogFormat = {
  program: 'tikv',
  // Where a fact has two patterns, the second is usually the wording of raft-rs 0.4.
  sentences: compileLinePatterns(String.raw`\d+`, [
    ['follows', '$me became follower at term $term'],
    ['probed', '$me became pre-candidate at term $term'],
    ['stood', '$me became candidate at term $term'],
    ['led', '$me became leader at term $term'],
    ['requestedVote', ...requests('MsgRequestVote')],
    ['requestedPreVote', ...requests('MsgRequestPreVote')],
    ['voted', `${LOG} cast vote for $other …${REQUEST}`, `${LOG} cast MsgRequestVote for $other … at term $term`],
    ['grantedPreVote', 'cast vote for $other …MsgRequestPreVote', 'cast MsgRequestPreVote for $other '],
    [
      'deniedVote',
      `${VOTE} rejected vote from $other ${THEIR_LOG} ${REQUEST}`,
      `${VOTE} rejected MsgRequestVote from $other ${THEIR_LOG} at term $term`,
    ],
    [
      'deniedKeepingTerm',
      `${LOG} rejected vote from $other ${THEIR_LOG}`,
      `${LOG} rejected MsgRequestPreVote from $other ${THEIR_LOG}`,
    ],
    [['deniedKeepingTerm', 'lease'], '] ignored …vote from $other …lease is not expired'],
    [
      ['deniedKeepingTerm', 'newerTerm'],
      'with lower term from $other"]…["msg type"=MsgRequestVote]',
      'ignored a MsgRequestVote message with lower term from $other ',
    ],
    [
      'answeredLate',
      'with lower term from $other"]…["msg type"={MsgRequestVoteResponse|MsgRequestPreVoteResponse}]',
      'ignored a {MsgRequestVoteResponse|MsgRequestPreVoteResponse} message with lower term from $other ',
    ],
    ['gotVote', `${RESPONSE}true]`, 'received MsgRequestVoteResponse from $other at term $term'],
    ['gotVoteDenial', `${RESPONSE}false]`, 'received MsgRequestVoteResponse rejection from $other at term $term'],
    ['gotPreVote', `${PRE_RESPONSE}true]`, 'received MsgRequestPreVoteResponse from $other at term $term'],
    [
      'gotPreVoteDenial',
      `${PRE_RESPONSE}false]`,
      'received MsgRequestPreVoteResponse rejection from $other at term $term',
    ],
    ['heard', ...newer(FROM_LEADER)],
    ['sawCandidate', ...newer('MsgRequestVote')],
    ['follows', ...newer('…')],
    [
      'began',
      'newRaft"]…voters: {$members}…["last term"=$logterm] ["last index"=$index]…[term=$term]',
      'newRaft [peers: …term: $term,',
    ],
    ['lostQuorum', 'quorum is not active'],
    [
      'transferBegan',
      '[term $term] starts to transfer leadership to $other',
      'sent MsgTimeoutNow to $other after',
      'sends MsgTimeoutNow to $other immediately',
    ],
    ['toldToStand', '[term $term] received MsgTimeoutNow from $other and starts'],
    ['noLeader', 'no leader at term $term; dropping'],
    ['lostData', 'to_commit $id is out of range [last_index', 'hs.commit $id is out of range'],
    [
      'names',
      'switched to configuration…voters: {$members}…learners: {$learners}',
      'switched to configuration…voters: {$members}',
      'broadcasting vote request"] [to="[$members]',
    ],
  ]),
  signs: [', raft_id: '],
  rewrite: (line) => inBrackets(withQuotes(line)),
  context(text) {
    // Before version 4 the ids are in the message: "[region 2] 3 became follower at term 5".
    const old = /\[region (\d+)\] (\d+) /.exec(text);
    const group = old?.[1] ?? parseLogField(text, 'region_id');
    const me = old?.[2] ?? parseLogField(text, 'raft_id');
    // A panic isn't logged under the library's name, and it may not name the server.
    if (/(?:to_|hs\.)commit \d+ is out of range/.test(text)) return { group, me: me ?? undefined };
    if (me === null || (group === null && !text.includes('raft::raft'))) return null;
    return { group, me, text: old === null ? text.replace(/\["|raft::raft[\]:] /, `$&${me} `) : text };
  },
};
