/** The stage in sentences, for screen readers and for the alternative text of images. */
import { commonPhrases } from './common-phrases';

const { server, servers, list, number } = commonPhrases;

type Ids = readonly number[];

/** A server's term, or null if the picture shows no terms. */
type Term = number | null;

const inTerm = (term: Term): string => (term === null ? '' : ` in term ${term}`);
const are = (ids: Ids): string => `${servers(ids)} ${ids.length === 1 ? 'is' : 'are'}`;
const have = (ids: Ids): string => `${servers(ids) || 'no server'} ${ids.length > 1 ? 'have' : 'has'}`;
const quoted = (texts: readonly string[]): string => list(texts.map((text) => `“${text}”`));

export const stageDescriptionTexts = {
  /** Turns a label into a sentence. */
  sentence: (text: string): string => (/[.?!。？！]”?$/.test(text) ? text : `${text}.`),
  /** The word keeps a step's number apart from one that ends the step before. */
  step: (number: number, text: string): string => `Step ${number}: ${text}`,
  join: (sentences: readonly string[]): string => sentences.filter(Boolean).join(' '),

  leaders: (count: number): string => (count === 0 ? 'There’s no leader.' : `There are ${number(count)} leaders.`),
  /** @param allies the other servers on the leader's side of a partition, or null if they aren't worth naming */
  leader: (id: number, term: Term, allies: Ids | null): string =>
    `${server(id)} is the leader${inTerm(term)}${allies === null ? '' : `, with ${servers(allies) || 'no other server'} on its side`}.`,
  partition: ([first = [], ...others]: readonly Ids[]): string =>
    `The network is partitioned, with ${servers(first)} on one side${
      others.length === 1
        ? ` and ${servers(others[0])} on the other`
        : others.map((side) => `, ${servers(side)} on another`).join('')
    }.`,
  down: (ids: Ids): string => `${are(ids)} down.`,

  /** @param role the name of its role, or an empty string if the picture shows none */
  server: (id: number, status: 'up' | 'paused' | 'crashed', role: string, term: Term): string => {
    if (status === 'crashed') return `${server(id)} is down${term === null ? '' : `, and its term is ${term}`}.`;
    if (role === '') return `${server(id)} is ${status === 'up' ? 'running' : status}${inTerm(term)}.`;
    return `${server(id)} is a ${role.toLowerCase()}${inTerm(term)}${status === 'up' ? '' : ', but it’s paused'}.`;
  },
  /** For protocols whose servers have states other than Raft's roles. */
  state: (id: number, state: string): string => `${server(id)} is in the state “${state}.”`,
  unknown: (id: number): string => `Nothing is known about ${server(id)}.`,
  restUnknown: 'Nothing else is known about it.',
  /** @param id null if it voted for itself */
  voted: (id: number | null): string => `It voted for ${id === null ? 'itself' : server(id)}.`,
  isolated: 'It’s cut off from every other server.',
  waiting: (count: number): string => `It has ${count} ${count === 1 ? 'message' : 'messages'} waiting.`,
  membership: {
    leaving: 'It’s leaving the cluster.',
    removed: 'It has been removed from the cluster.',
    old: 'It’s only in the old configuration.',
    new: 'It’s only in the new configuration.',
    both: 'It’s in both configurations.',
  },
  handsOver: (id: number): string => `It’s transferring leadership to ${server(id)}.`,
  values: (values: readonly string[], hasMore: boolean): string =>
    values.length === 0
      ? 'It has no value.'
      : `Its ${hasMore ? 'values include' : values.length > 1 ? 'values are' : 'value is'} ${list(values)}.`,
  you: 'You are this server.',
  labeled: (labels: readonly string[]): string => `It’s labeled ${quoted(labels)}.`,
  /** @param commit the commitIndex, or null if the picture doesn't show it */
  log: (entries: readonly string[], isAbridged: boolean, commit: number | null): string =>
    entries.length === 0
      ? 'Its log is empty.'
      : `${isAbridged ? 'Leaving out older entries, its log ends with' : 'Its log has'} ${list(entries)}.${
          commit === null ? '' : ` It knows of ${commit || 'no'} committed ${commit === 1 ? 'entry' : 'entries'}.`
        }`,

  logs: {
    name: 'What each server stores',
    abridged: 'The logs are abridged, so the table leaves out some older entries.',
    states: {
      open: 'not committed',
      unaware: 'committed, but this server doesn’t know it',
      committed: 'committed',
      snapshot: 'snapshot',
      aborted: 'aborted',
    },
    cell: (parts: readonly string[]): string => parts.filter(Boolean).join(', '),
  },

  /** What a tally counts. `ids` are the servers that count toward it. */
  counts: {
    received: (id: number, what: string, ids: Ids): string =>
      ids.length === 1 && ids[0] === id
        ? `${server(id)} has only its own ${what.replace(/ies$/, 'y').replace(/s$/, '')}.`
        : `${server(id)} has ${ids.length === 0 ? `no ${what}` : `${what} from ${servers(ids)}`}.`,
    acknowledged: (id: number, entry: string, ids: Ids): string => `${server(id)} knows that ${have(ids)} ${entry}.`,
    stored: (entry: string, ids: Ids): string => `${ids.length === 0 ? 'No server has' : have(ids)} ${entry}.`,
    running: (ids: Ids): string => (ids.length === 0 ? 'No server is running.' : `${are(ids)} running.`),
    members: (id: number, ids: Ids, needed: number): string =>
      `${server(id)} needs ${needed} of ${servers(ids)} for a majority.`,
    supposed: (ids: Ids): string => `Suppose that it had the support of ${servers(ids)}.`,
    refused: (ids: Ids): string => `${servers(ids)} said no.`,
    half: (isNew: boolean): string => `Here is the ${isNew ? 'new' : 'old'} configuration.`,
    share: (count: number, all: number, needed: number): string =>
      `That’s ${count} of ${all}, ${count >= needed ? 'which is enough' : `and it takes ${needed}`}.`,
    majority: (count: number, all: number, needed: number): string =>
      `That’s ${count} of ${all}, which is ${count >= needed ? '' : 'not '}a majority.`,
    olderTerm: (entry: number, leader: number): string =>
      `But the entry is from term ${entry}, and the leader is in term ${leader}.`,
  },

  /** What just happened to a server. `entry` names an entry, or is empty if the picture doesn't number them. */
  changes: {
    leads: (name: string): string => `${name} was elected.`,
    committed: (name: string, entry: string): string => `${name} committed ${entry || 'an entry'}.`,
    deleted: (name: string, entry: string): string => `${name} deleted ${entry || 'an entry'}.`,
    refuses: (name: string): string => `${name} said no.`,
    stepsDown: (name: string): string => `${name} stepped down.`,
    compacted: (name: string): string => `${name} has a new snapshot.`,
    copied: (name: string, entry: string): string => `${name} received ${entry || 'an entry'}.`,
    appended: (name: string, entry: string): string => `${name} appended ${entry || 'an entry'}.`,
    learned: (name: string, entry: string): string => `${name} learned that ${entry || 'an entry'} is committed.`,
    applied: (name: string, entry: string): string => `${name} applied ${entry || 'an entry'}.`,
    crashes: (name: string): string => `${name} went down.`,
    restarts: (name: string): string => `${name} restarted.`,
    timesOut: (name: string): string => `${name} timed out.`,
  },
  /** An arrow that a server took in the state diagram. */
  took: (name: string, cause: string, state: string): string => `${name} ${cause}, so its state is now “${state}.”`,
  entries: quoted,
  lost: (entry: string, isGone: boolean): string =>
    `But ${entry} was committed${isGone ? ', and now it’s lost' : ', and other servers still have it'}.`,
  /** Compares the last entries of two logs, by their terms or, if those are equal, by their indexes. */
  lastEntries: (id: number, other: number, unit: 'term' | 'entry', own: number, theirs: number): string => {
    const at = unit === 'term' ? 'in term' : 'at index';
    return `${server(id)}’s log ends ${at} ${own}, and ${server(other)}’s ends ${at} ${theirs}.`;
  },
  reason: (reason: string): string => `It reasons, “${reason}.”`,

  /** @param id null if there's only one client */
  client: (id: number | null): string => (id === null ? 'The client' : `Client ${id}`),
  requests: {
    waiting: (client: string, request: string): string => `${client} sent ${request} and is waiting for a reply.`,
    unknown: (client: string, request: string): string => `${client} sent ${request} and got no reply.`,
    fail: (client: string, request: string): string => `${client} sent ${request}, which failed.`,
    ok: (client: string, request: string): string => `${client} sent ${request} and was told that it’s done.`,
    lost: (client: string, request: string): string => `${client} was told that ${request} is done, but it’s lost.`,
    crashed: (client: string, request: string): string => `${client} sent ${request} and then crashed.`,
  },
  aRead: 'a read',
  read: (client: string, value: string, missed: string | null): string =>
    `${client} reads ${value}${missed === null ? '' : `, but the latest write is ${missed}`}.`,
  inFlight: (count: number): string => `${count === 1 ? 'One message is' : `${count} messages are`} in flight.`,
  /** @param isNamed whether the previous sentence names the message */
  carries: (words: readonly string[], isNamed: boolean): string =>
    `${isNamed ? 'It' : 'A message'} carries ${quoted(words)}.`,
};
