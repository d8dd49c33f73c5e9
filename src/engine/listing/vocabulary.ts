/** The verbs and comparisons that the lines of the listing share. */
import type { AppendEntries, LogIndex, Message, RequestVote, ServerId } from '../raft';
import type { Check, LineScope, Variables } from './interpreter';

const RELATIONS = {
  '<': (a: number, b: number) => a < b,
  '≤': (a: number, b: number) => a <= b,
  '=': (a: number, b: number) => a === b,
  '≠': (a: number, b: number) => a !== b,
  '≥': (a: number, b: number) => a >= b,
  '>': (a: number, b: number) => a > b,
};

export const check = (holds: boolean, values: string): Check => ({ holds, values });

/** Compares two numbers and formats the comparison for display. */
export const compare = (a: number, relation: keyof typeof RELATIONS, b: number): Check =>
  check(RELATIONS[relation](a, b), `${a} ${relation} ${b}`);

export const both = (a: Check, b: Check): Check => (a.holds ? check(b.holds, `${a.values}, ${b.values}`) : a);

export const isLeader = ({ role }: Variables): Check => check(role === 'leader', `${role} = leader`);

export const eachPeer = ({ peers }: LineScope<unknown>) => peers.map((p) => ({ p }));

export const set = (x: LineScope<unknown>, values: Partial<LineScope>): unknown => Object.assign(x, values);

export function setForPeer(
  x: LineScope<unknown>,
  list: 'nextIndex' | 'matchIndex' | 'sentIndex',
  index: LogIndex,
): void {
  if (x[list][x.p] === index) return;
  x[list] = Object.assign([...x[list]], { [x.p]: index });
}

export function raiseCommitIndex(x: LineScope<unknown>, index: LogIndex): void {
  x.commitIndex = Math.max(x.commitIndex, index);
}

export function resetElectionTimer(x: LineScope<unknown>): void {
  x.effects.push({ type: 'reset', timer: 'election' });
}

/** Sends a message with the sender's currentTerm, unless `fields` gives a different term. */
export function send(x: LineScope<unknown>, to: ServerId, fields: Partial<Message>): void {
  x.effects.push({ type: 'send', to, fields: { term: x.currentTerm, ...fields } });
}

export function replyToCandidate(x: LineScope<RequestVote>, voteGranted: boolean): void {
  send(x, x.m.from, { type: 'RequestVoteResponse', voteGranted });
}

/** @param match the follower's last matching index, or null to reject the request */
export function replyToLeader(x: LineScope<AppendEntries>, match: LogIndex | null, term = x.currentTerm): void {
  const { from, prevLogIndex } = x.m;
  send(x, from, { type: 'AppendEntriesResponse', term, success: match !== null, matchIndex: match ?? 0, prevLogIndex });
}

export const majority = ({ peers }: LineScope<unknown>): number => Math.floor((peers.length + 1) / 2) + 1;

/** How much of the leader's log each server stores, as far as the leader knows, from the most to the least. */
export const storedIndexes = (x: LineScope<unknown>): LogIndex[] =>
  [x.log.index, ...x.peers.map((p) => x.matchIndex[p])].sort((a, b) => b - a);

export const logRange = (from: LogIndex, to: LogIndex): string =>
  to < from ? 'none' : `log[${from === to ? from : `${from}–${to}`}]`;
