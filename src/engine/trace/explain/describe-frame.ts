/** Describes a frame in sentences for screen readers: what a sighted reader would see at a glance. */
import { membersOf, type Role, type ServerId, type Term } from '../../cluster-model';
import { MESSAGE_TYPES, type MessageType } from '../../raft';
import { DIRECTED_LINK_INDEX_STRIDE, type NetworkState } from '../../sim';
import type {
  AnyProtocolOptions,
  Frame,
  MembershipKind,
  MessageView,
  ServerStateLabel,
  ServerView,
} from '../frame-types';

/** The texts of a description; i18n has them in each language. Empty sentences are left out. */
export interface FrameDescriptionTexts {
  /** Running leaders, newest term first. If there are none, `term` is the highest term of a running server. */
  leaders(leaders: readonly { readonly server: ServerId; readonly term: Term }[], term: Term): string;
  server(facts: ServerFacts): string;
  /** The voters according to the newest leader, unless all servers vote. */
  members(configuration: { readonly voters: readonly ServerId[]; readonly next: readonly ServerId[] }): string;
  /** A leader's other tasks. */
  duties(facts: LeaderActivityFacts): string;
  /** Broken rules and options that differ from basic Raft. */
  options(facts: ActiveOptionFacts): string;
  /** Messages in transit between servers, by type. Heartbeats are counted separately. */
  messages(
    counts: readonly { readonly type: MessageType | 'heartbeat'; readonly count: number }[],
    messages: readonly MessageView[],
  ): string | readonly string[];
  /** Groups of servers that cannot reach each other, at least two. */
  partition(groups: readonly (readonly ServerId[])[]): string;
  isolated(servers: readonly ServerId[]): string;
  /** Single cut links, one direction each. */
  cuts(links: readonly { readonly from: ServerId; readonly to: ServerId }[]): string;
  holds(links: readonly { readonly from: ServerId; readonly to: ServerId }[]): string;
}

export interface ServerFacts {
  readonly server: ServerId;
  readonly status: 'up' | 'paused' | 'crashed';
  readonly role: Role;
  readonly term: Term;
  /** 0: no one. */
  readonly votedFor: ServerId;
  readonly lastIndex: number;
  readonly lastTerm: Term;
  readonly commitIndex: number;
  /** For candidates, the votes received and needed; otherwise 0. */
  readonly votes: number;
  readonly majority: number;
  readonly joint: boolean;
  readonly membership: MembershipKind;
  /** The last index covered by its snapshot; 0 if it has none. */
  readonly base: number;
  /** What it does, in words of its own protocol; null for Raft. */
  readonly stateLabel: ServerStateLabel;
}

/** 0 and empty: not applicable. */
export interface LeaderActivityFacts {
  readonly server: ServerId;
  readonly target: ServerId;
  readonly newcomers: readonly ServerId[];
  readonly round: number;
  readonly reads: number;
  readonly lease: boolean;
}

export interface ActiveOptionFacts {
  readonly broken: readonly string[];
  readonly on: readonly (typeof DESCRIBED_OPTIONS)[number][];
  readonly snapshotEvery: number;
  readonly priorities: readonly number[];
}

/** Options with a visible effect. */
const DESCRIBED_OPTIONS = ['preVote', 'checkQuorum', 'stickyLeader', 'heartbeatsWait', 'followerReads'] as const;

/** The whole frame in sentences: special options, leaders and members, each server, messages, network failures. */
export function describeFrameForScreenReader(frame: Frame, words: FrameDescriptionTexts): string[] {
  return [
    ...describeOptions(frame.options, words),
    describeLeaders(frame, words),
    ...describeMembers(frame, words),
    ...frame.servers.map((server) => words.server(factsOfServer(server))),
    ...describeMessages(frame.messages, words),
    ...describeNetwork(frame, words),
  ].filter((sentence) => sentence !== '');
}

/** The current leaders. A crashed server is no leader, whatever its role was. */
function describeLeaders({ servers }: Frame, words: FrameDescriptionTexts): string {
  const running = servers.filter(({ status }) => status !== 'crashed');
  const leaders = running
    .filter(({ role }) => role === 'leader')
    .map(({ id, term }) => ({ server: id, term }))
    .sort((a, b) => b.term - a.term);
  return words.leaders(leaders, Math.max(0, ...running.map(({ term }) => term)));
}

function factsOfServer(view: ServerView): ServerFacts {
  const { id, status, role, term, votedFor, log, commitIndex, votes, majority, configuration } = view;
  return {
    server: id,
    status,
    role,
    term,
    votedFor: votedFor ?? 0,
    lastIndex: log.index,
    lastTerm: log.term,
    commitIndex,
    votes: membersOf(configuration).filter((voter) => votes?.[voter - 1] === 'granted').length,
    majority,
    joint: configuration.next !== null,
    membership: view.membership,
    base: view.base,
    stateLabel: view.stateLabel,
  };
}

function describeOptions(options: AnyProtocolOptions, words: FrameDescriptionTexts): string[] {
  const { off, snapshotEvery = 0, priorities = [], ...flags } = options;
  const on = DESCRIBED_OPTIONS.filter((flag) => flags[flag]);
  if (off.length === 0 && on.length === 0 && snapshotEvery === 0 && priorities.length === 0) return [];
  return [words.options({ broken: off, on, snapshotEvery, priorities })];
}

/** The members and the leader's tasks, according to the leader with the newest term. */
function describeMembers({ servers }: Frame, words: FrameDescriptionTexts): string[] {
  const [leader] = servers
    .filter(({ role, status }) => role === 'leader' && status !== 'crashed')
    .sort((a, b) => b.term - a.term);
  if (leader === undefined) return [];
  const { voters, next } = leader.configuration;
  const isEverybody = next === null && servers.every(({ id }) => voters.includes(id));
  return [...(isEverybody ? [] : [words.members({ voters, next: next ?? [] })]), ...describeDuties(leader, words)];
}

function describeDuties({ id, leaderActivity }: ServerView, words: FrameDescriptionTexts): string[] {
  if (leaderActivity === null) return [];
  const { transferTo, catchUp, readsWaiting: reads, hasLease: lease } = leaderActivity;
  if (transferTo === null && catchUp === null && reads === 0 && !lease) return [];
  const [newcomers, round] = catchUp === null ? [[], 0] : [catchUp.newcomers, catchUp.round];
  return [words.duties({ server: id, target: transferTo ?? 0, newcomers, round, reads, lease })];
}

const TYPES = [...MESSAGE_TYPES, 'heartbeat'] as const;

function describeMessages(messages: readonly MessageView[], words: FrameDescriptionTexts): string[] {
  if (messages.length === 0) return [];
  const counts = TYPES.map((type) => ({
    type,
    count: messages.filter((view) => (view.heartbeat ? 'heartbeat' : view.message.type) === type).length,
  })).filter(({ count }) => count > 0);
  return [words.messages(counts, messages)].flat();
}

export function describeNetwork({ network, servers }: Frame, words: FrameDescriptionTexts): string[] {
  const ids = servers.map(({ id }) => id);
  const sentences: string[] = [];
  const groups = groupsOf(network, ids);
  if (groups.length > 1) sentences.push(words.partition(groups));
  const isolated = ids.filter((id) => network.isolated[id - 1]);
  if (isolated.length > 0) sentences.push(words.isolated(isolated));
  const cuts = linksOf(network.cuts);
  if (cuts.length > 0) sentences.push(words.cuts(cuts));
  const holds = linksOf(network.holds);
  if (holds.length > 0) sentences.push(words.holds(holds));
  return sentences;
}

/** The groups of a partition, starting with S1's. */
function groupsOf({ groups }: Pick<NetworkState, 'groups'>, ids: readonly ServerId[]): ServerId[][] {
  return [...new Set(groups)].map((group) => ids.filter((id) => groups[id - 1] === group));
}

function linksOf(flags: readonly boolean[]): { from: ServerId; to: ServerId }[] {
  return flags.flatMap((flag, at) =>
    flag ? [{ from: Math.floor(at / DIRECTED_LINK_INDEX_STRIDE), to: at % DIRECTED_LINK_INDEX_STRIDE }] : [],
  );
}
