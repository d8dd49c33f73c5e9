/** Parses KRaft (Kafka without ZooKeeper) logs. Terms are called epochs, and transitions list the new state first. */
import type { LogFactCollector } from '../parse/log-facts';
import { compileLinePatterns, type ServerLogFormat } from './log-format';

const TO = 'Completed transition to ';
const REQUEST = 'Vote request …{candidateId|replicaId}=$other';
const REJECTING = 'Rejecting …request …from {candidate|replica|prospective} {(ReplicaKey(id=|}$other';

const VOTES = /(?<!\d)(\d+)=(?:VoterState\(.{0,1000}?state=)?(GRANTED|REJECTED|UNRECORDED)/g;

/** Records the votes that a candidate had when its election ended. */
function readVotes(state: string, me: string | null, hasTimedOut: boolean, evidence: LogFactCollector): void {
  const epoch = /^Candidate.*?epoch=(\d+)/.exec(state)?.[1];
  for (const [, other, vote] of state.matchAll(VOTES)) {
    evidence.isMember(other);
    if (other === me) continue;
    const voter = { server: me, other };
    evidence.tell('requestedPreVote', voter);
    if (vote === 'UNRECORDED' && hasTimedOut) evidence.tell('unanswered', voter);
    if (vote === 'REJECTED') evidence.tell('gotPreVoteDenial', voter);
    if (vote === 'GRANTED' && epoch === undefined) evidence.tell('gotPreVote', voter);
    else if (vote === 'GRANTED') evidence.tell('gotVote', { ...voter, term: Number(epoch) });
  }
}

/** Extracts the leader from a logged state. `other` is null if the leader is the logging server itself. */
function leaderIn(state: string): { readonly other: string | null; readonly term: number } | null {
  const [, own, epoch, other] =
    /^(?:(Leader|Resigned)|Follower)\w*\(.*?epoch=(\d+)(?:.*?(?:leader(?:Id)?=|\(id: )(\d+))?/.exec(state) ?? [];
  if (epoch === undefined || (own === undefined && other === undefined)) return null;
  return { other: own === undefined ? other : null, term: Number(epoch) };
}

const keyOf = (leader: ReturnType<typeof leaderIn>): string => `${leader?.term} ${leader?.other}`;

/** The leader that a server had before its pre-vote, in the format that `keyOf` returns. */
const knownLeaderOf = (state: string): string | undefined =>
  /^Prospective.*?epoch=(\d+), leaderId=OptionalInt\[(\d+)/.exec(state)?.slice(1).join(' ');

export const kafkaLogFormat: ServerLogFormat = {
  program: 'kafka',
  sentences: compileLinePatterns(String.raw`\d+`, [
    ['led', `${TO}Leader…epoch=$term`],
    ['stood', `${TO}Candidate…epoch=$term`],
    ['probed', `${TO}Prospective…epoch=$term`],
    ['heard', `${TO}Follower…epoch=$term…leader=…(id: $other`, `${TO}Follower…epoch=$term…leader{Id=|=}$other`],
    ['resigned', `${TO}Resigned…epoch=$term`, 'Received user request to resign from the current epoch $term'],
    ['voted', `${TO}…epoch=$term…voted{Id=|Key=ReplicaKey(id=|Key=Optional[ReplicaKey(id=}$other`],
    ['follows', `${TO}…epoch=$term`],
    ['probed', 'before receiving sufficient vote responses'],
    ['gotPreVoteDenial', 'Insufficient remaining votes…rejected by [$others]'],
    ['names', 'Insufficient remaining votes'],
    ['deniedKeepingTerm', `${REQUEST}… is rejected`],
    ['grantedPreVote', `${REQUEST}…preVote=true… is granted`],
    [
      ['deniedKeepingTerm', 'hasLeader'],
      `${REJECTING}…{already leader|already have a leader|hasFetchedFromLeader=true}`,
    ],
    [['deniedKeepingTerm', 'votedOther'], `${REJECTING}…{already candidate|voted for another}`],
    [['deniedKeepingTerm', 'logBehind'], `${REJECTING}…{is not up to date|is up-to-date=false}`],
    [
      'deniedKeepingTerm',
      `${REJECTING}…is up-to-date=`,
      'A replica $other sent a voter key … rejecting the vote',
      'vote request from replica $other with illegal epoch',
    ],
    ['lostQuorum', 'Did not receive fetch request from the majority of the voters'],
    ['removed', 'Leader is not in the committed voter set'],
    ['began', 'Registered kafka:type'],
    ['stopped', '] Beginning graceful shutdown', 'Terminating process due to signal'],
    ['crashed', 'Encountered fatal fault', 'Exiting Kafka due to fatal exception'],
    ['otherCluster', 'INCONSISTENT_CLUSTER_ID', 'InconsistentClusterIdException'],
    ['noVoters', 'Starting voters are VoterSet(voters={})'],
    ['cannotReach', '[RaftManager …] Connection to node $other …could not be established'],
    ['slowWork', 'Exceptionally slow controller event … took $took'],
  ]),
  context(text, evidence) {
    const [change, old = ''] = text.includes(TO) ? text.split(/(?<=\)) from (?=\w+)/, 2) : [text];
    const me = /\[RaftManager (?:id|nodeId)=(\d+)\]/.exec(change)?.[1] ?? /localId=(\d+)/.exec(change)?.[1] ?? null;
    for (const [voter] of /voters=\[([\d, ]*)\]/.exec(text)?.[1].matchAll(/\d+/g) ?? []) evidence.isMember(voter);
    if (text.includes('sufficient vote responses')) evidence.tell('probed', { server: me });
    const hasTimedOut = text.includes('before receiving sufficient');
    readVotes(text.includes(TO) ? old : text.includes('sufficient') ? text : '', me, hasTimedOut, evidence);
    if (/transition to Unattached.*voters=\[\]/.test(change)) evidence.notice('noVoters', { server: me });
    const isStart = old.startsWith('null');
    // A server that was the leader when it went down restarts in the Resigned state.
    const state = change.slice(change.indexOf(TO) + TO.length);
    const leader = leaderIn(isStart && state.startsWith('Resigned') ? state : old);
    const remembered = `remembered ${me}`;
    if (leader !== null && evidence.notes.get(remembered) !== keyOf(leader))
      evidence.tell('lostLeader', { server: me, ...leader, formerTerm: leader.term });
    if (isStart) evidence.tell('began', { server: me, term: Number(/epoch=(\d+)/.exec(change)?.[1] ?? 0) });
    // After a failed pre-vote, a server goes back to the leader that it remembers, which may be dead.
    const isRemembered = state.startsWith('Follower') && knownLeaderOf(old) === keyOf(leaderIn(state));
    if (isRemembered) evidence.notes.set(remembered, keyOf(leaderIn(state)));
    return { text: isRemembered ? change.replace('Follower', 'Unattached').replace(/voted.*/, '') : change, me };
  },
};
