/**
 * Parses logs from hashicorp/raft, which Consul, Nomad, Vault, rqlite, and others use. Each server has an address and,
 * since version 1, an ID.
 */

import type { LogFactCollector } from '../parse/log-facts';
import { isHostAndPort, parseLogField, parseNetworkError } from '../parse/parse-line-fields';
import { compileLinePatterns, type ServerLogFormat } from './log-format';

/**
 * Matches a server's ID and address in any of these forms: {Suffrage:Voter ID:vault-0 Address:10.0.4.11:8300}, {Voter
 * vault-0 10.0.4.11:8300}, or {"Suffrage":0,"ID":…}.
 */
const PEER =
  /(?:ID:|"ID\\?":\\?"|\{(?:Voter|Nonvoter|Staging) )([^\s"\\]+?)(?: Address:|\\?",\\?"Address\\?":\\?"| )([^\s}"\\]*)/g;

/** An address that a server listens on to accept connections on every interface. Any server may have the same one. */
const WILDCARD = /(?<![\w.])(?:\[::\]|0\.0\.0\.0)(?::\d+)?(?![\w.])/g;

/** Pairs of fields that hold the address and the ID of the same peer. */
const PAIRS = [
  ['last-leader-addr', 'last-leader-id'],
  ['last-leader', 'last-leader-id'],
  ['leader-address', 'leader-id'],
  ['leader', 'leader-id'],
  ['address', 'from'],
  ['address', 'id'],
] as const;

function readServers(text: string, evidence: LogFactCollector): void {
  const pairs = [...text.matchAll(PEER)].map(([, id, address]) => [address || id, id] as const);
  // A server mentioned outside a list is a peer, but a one-item list may contain the logging server itself.
  if (pairs.length === 1 && !text.includes('[{')) evidence.isOther(pairs[0][0]);
  else evidence.listsMembers(pairs.map(([address]) => address));
  const named = PAIRS.map(([address, id]) => [parseLogField(text, address), parseLogField(text, id)] as const);
  for (const [address, id] of [...pairs, ...named]) {
    if (address === null || (address !== id && !isHostAndPort(address))) continue;
    evidence.isMember(address);
    if (id !== null) evidence.isSame(address, id);
  }
}

/** Links a server's address to its ID, which it logs on separate lines. JSON logs have only the ID. */
function joinOwnId(text: string, term: string | null, evidence: LogFactCollector): void {
  const { notes } = evidence;
  const [, node, role] = /Node at (\S+) \[(\w+)/.exec(text) ?? [];
  if (node !== undefined) {
    const id = notes.get('id');
    if (id !== undefined && notes.delete('id')) evidence.isSame(node, id);
    // If several servers share a log and two are candidates in the same term, there's no telling whose ID is whose.
    const isRival = notes.get('term') === term && notes.get('candidate') !== node;
    if (role === 'Candidate') notes.set('candidate', isRival ? '' : node).set('term', term ?? '');
  }
  const id = text.includes('voting for self') ? parseLogField(text, 'id') : null;
  const address = notes.get('candidate');
  if (id === null) return;
  if (address && notes.get('term') === term) evidence.isSame(address, id);
  if (address !== undefined) return;
  notes.set('id', id);
  evidence.isMe(id);
  evidence.isMember(id);
}

/** Identifies a server that doesn't log its address. If it wins with one vote, it's the cluster's only voter. */
function joinOnlyVoter(text: string, evidence: LogFactCollector): void {
  const { notes } = evidence;
  if (/nitial configuration|pdating configuration/.test(text)) {
    const members = [...text.matchAll(PEER)];
    notes.set('voter', members.length === 1 ? members[0][1] : '');
  }
  if (!/tally(?:=|"?: ?)1\b/i.test(text) || notes.has('candidate')) return;
  const granted = parseLogField(text, 'from') ?? /granted from (\S+)/.exec(text)?.[1];
  const voter = notes.get('voter');
  if (granted) notes.set('voter', granted);
  else if (voter && /lection won/.test(text)) {
    evidence.isMe(voter);
    evidence.isMember(voter);
  }
}

const IP_AND_PORT = /^[\d.]+:\d+$/;

/** Notices a server that starts at an address that its configuration doesn't list. Host names can't be compared. */
function checkOwnAddress(text: string, me: string | null, evidence: LogFactCollector): void {
  const { notes } = evidence;
  if (text.includes('nitial configuration'))
    notes.set('listed', [...text.matchAll(PEER)].map(([, , address]) => address).join(', '));
  const listed = notes.get('listed');
  if (me === null || !listed) return;
  notes.delete('listed');
  const addresses = listed.split(', ');
  if (!addresses.includes(me) && [me, ...addresses].every((one) => IP_AND_PORT.test(one)))
    evidence.notice('unlisted', { other: listed });
}

const FAILED_TO_REACH =
  /ailed to (?:(contact)|heartbeat to|[aA]ppendEntries to|pipeline appendEntries|(?:send|install) snapshot(?: to)?)(?: \{\w+ ([^\s}]+)| ([\w.[\]-]+:\d+|[\w.-]+(?= in \d)))?/;

/** Notices a leader that can't reach a follower. A request can also fail with an error that the follower returned. */
function checkContact(text: string, evidence: LogFactCollector): void {
  const [found, isSilent, id, address] = FAILED_TO_REACH.exec(text) ?? [];
  if (found === undefined) return;
  const error = parseNetworkError(text);
  const other =
    id ?? address ?? [...text.matchAll(PEER)][0]?.[1] ?? parseLogField(text, isSilent ? 'server-id' : 'peer');
  if (other !== null && (isSilent || error !== null)) evidence.notice('cannotReach', { other }, error);
}

/** Messages that only a leader logs. Any other facts in them are extracted by the line patterns. */
const AS_LEADER =
  /emoved ourself|emoved peer|RemoveServer|dded peer.*starting replication|has newer term, stopping|ew leader elected, stepping down|cluster leadership lost/;

const REJECTS = '{r|R}ejecting {vote|pre-vote} request';
/** Patterns for the message's wording from version 1.1 on, and for its older wording. */
const rejects = (since: string, rest = ''): string[] => [
  `${REJECTS} since ${since}…{from|candidate}=$other${rest}`,
  `${REJECTS} from $other since ${since}`,
];
const PEER_ID = ['{Voter|Nonvoter} $other ', '"ID":"$other"'];

export const hashicorpLogFormat: ServerLogFormat = {
  program: 'hashicorp',
  sentences: compileLinePatterns(String.raw`[\w.:[\]-]*\w`, [
    ['led', 'entering {l|L}eader state'],
    ['stood', 'entering {c|C}andidate state', 'election won…term=$term'],
    [
      'heard',
      'entering {f|F}ollower state…leader-address=$other',
      'entering {f|F}ollower state…leader=$other',
      'entering {f|F}ollower state…leader-id=$other',
      'entering {f|F}ollower state (Leader: "$other',
    ],
    ['follows', 'entering {f|F}ollower state'],
    ['began', '{i|I}nitial configuration'],
    ['names', 'voting for self', 'Election won', '{a|A}sking for {vote|pre-vote}…from=$other'],
    [
      'removed',
      'updating configuration…command=RemoveServer…server-id=$other',
      'Updating configuration with RemoveServer ($other,',
    ],
    // Replication and configuration changes, which only a leader logs.
    [
      'leads',
      'pipelining replication to peer $peer',
      '{u|U}pdating configuration',
      'rejected, sending older logs',
      'pipelining replication',
      'aborting pipeline replication to peer $peer',
      'aborting pipeline replication',
      'stepping down as Leader',
      'ailed to heartbeat to',
      'ailed to {a|A}ppendEntries to',
    ],
    [
      'follows',
      ...PEER_ID.flatMap((id) => [`has newer term, stopping…${id}`, `${id}…has newer term, stopping`]),
      'peer $other has newer term, stopping',
      'has newer term, stopping',
      'ew leader elected, stepping down',
      'lost leadership because received a {requestVote with a|requestvote with} newer term',
    ],
    ['added', 'added peer, starting replication…peer=$other', 'Added peer $other, starting replication'],
    ['removed', 'removed peer, stopping replication…peer=$other', 'Removed peer $other, stopping', 'emoved ourself, '],
    // Don't count the first vote as a peer's, because it's usually the candidate's own.
    ['names', 'vote granted…tally=1', 'Vote granted from $id in term $term. Tally: 1'],
    ['gotPreVote', 'pre-vote granted…from=$other'],
    ['gotPreVoteDenial', 'pre-vote denied…from=$other'],
    ['outnumbered', 'pre-vote campaign failed'],
    ['gotVote', 'vote granted…from=$other', 'Vote granted from $other in term $term'],
    ['unreachable', ...PEER_ID.map((id) => `equestVote RPC…${id}`), 'RequestVote RPC to $other: '],
    ['lostQuorum', '{f|F}ailed to contact quorum'],
    [
      'lostPeer',
      'failed to contact…server-id=$other…time=$took',
      'failed to contact…server-id=$other',
      'Failed to contact $other in $took',
    ],
    [
      'lostLeader',
      '{h|H}eartbeat timeout…last-leader-addr=$other',
      '{h|H}eartbeat timeout…last-leader=$other',
      '{h|H}eartbeat timeout…last-leader-id=$other',
      'Heartbeat timeout from "$other" reached',
    ],
    [
      ['deniedKeepingTerm', 'hasLeader'],
      `${REJECTS} from $other since we have a leader: $leader`,
      'Rejecting vote from $other since we have a leader: $leader',
      ...rejects('we have a leader', '… leader=$leader'),
      ...rejects('we have a leader'),
    ],
    [['deniedKeepingTerm', 'logBehind'], ...rejects('our last '), 'Rejecting vote from $other since our last '],
    [['deniedKeepingTerm', 'notMember'], ...rejects('node is not in configuration')],
    [['deniedKeepingTerm', 'notVoter'], ...rejects('node is not a voter')],
    ['timedOut', 'eartbeat timeout…reached, starting election', 'Election timeout reached, restarting election'],
    ['transferBegan', 'starting leadership transfer…id=$other', 'transferred leadership…to_peer_addr=$other'],
    ['tookOffice', 'cluster leadership acquired'],
    ['leftOffice', 'cluster leadership lost'],
    ['announced', 'New leader elected…payload=$other', 'New leader elected: $other'],
    ['noPeers', 'o known peers'],
    ['cannotStand', 'not part of {a |}stable configuration'],
    ['noLeader', 'No cluster leader'],
    ['names', 'EventMemberJoin: '],
    [
      'stopped',
      '{g|G}racefully shutting down',
      'shutdown triggered',
      '{r|R}equesting shutdown',
      // Match only these signals, because SIGHUP just reloads the configuration.
      'aught signal…{interrupt|terminated}',
      'Caught…signal={interrupt|terminated}',
      'rqlite server stopped',
    ],
  ]),
  signs: ['ailed to pipeline appendEntries', 'ailed to send snapshot to', 'ailed to install snapshot'],
  rewrite: (line) => line.replace(WILDCARD, ''),
  context(text, evidence) {
    const [, name, address] = /EventMemberJoin: (\S+) (\S+)/.exec(text) ?? [];
    if (name !== undefined) evidence.isNamed(address, name.replace(/\.(?:global|dc\d+)$/, ''));
    readServers(text, evidence);
    // JSON logs leave the server's own address empty, and so does `rewrite`.
    const me = /Node at (\S+) \[/.exec(text)?.[1] ?? null;
    // Ignore the term in a pre-vote result, because it comes from the last response and may not be this server's term.
    const term = text.includes('pre-vote campaign')
      ? null
      : (parseLogField(text, 'term') ?? /in term (\d+)/.exec(text)?.[1] ?? null);
    joinOwnId(text, term, evidence);
    joinOnlyVoter(text, evidence);
    checkOwnAddress(text, me, evidence);
    checkContact(text, evidence);
    if (AS_LEADER.test(text)) evidence.tell('leads', {});
    // Old versions don't say whether a follower that times out had a leader, so record only that it was a follower.
    if (text.trimEnd().endsWith('Heartbeat timeout reached, starting election')) evidence.tell('follows', {});
    return { me, term };
  },
};
