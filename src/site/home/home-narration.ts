/** Narrates the home page's run: which events a newcomer should notice, when, and the data for each sentence. */
import { greatest } from 'd3';
import { EMPTY_LOG, entriesBetween, entryAt, type Log, type ServerId } from '../../engine/cluster-model';
import {
  type Action,
  advanceCluster,
  createRaftCluster,
  type Microseconds,
  type Run,
  type ServerHost,
  type SimulatedCluster,
  type Transition,
} from '../../engine/sim';
import { becameLeader, startedElection, truncatedEntriesOf } from '../../engine/trace/explain/detect-server-changes';
import { isHealthy } from '../../engine/trace/reach';
import { EFFECT } from '../../picture/stage/scene/effects';
import { wordWrittenByAction } from './home-page-run';
import type { PacedNarrationEvent } from './narration-pacer';

/** An event to narrate, whose text is in `homePageTexts.say`. `up` of the `all` servers are running. */
export type HomeNarrationEvent = { readonly up: number; readonly all: number } & (
  | { readonly type: 'leads'; readonly server: ServerId }
  /** The reader entered a word. `leader` is the server that receives it, if any. */
  | { readonly type: 'told'; readonly word: string; readonly leader: ServerId | null }
  /**
   * A majority has stored a word. `isFirst` is true if no server has crashed yet and there's no partition. `newTerm` is
   * the word's term if this is the first time that a word of a later term is committed.
   */
  | {
      readonly type: 'kept';
      readonly word: string;
      readonly leader: ServerId;
      readonly isFirst: boolean;
      readonly newTerm: number | null;
    }
  | { readonly type: 'leaderDown'; readonly server: ServerId }
  | { readonly type: 'down'; readonly server: ServerId }
  /** Less than a majority is up. `word` is the last one entered, if all the remaining servers have stored it. */
  | { readonly type: 'tooFew'; readonly server: ServerId; readonly word: string | null }
  /** A server restarted. `leader` is the current leader, if any, and `isBehind` is true if the server missed a word. */
  | {
      readonly type: 'back';
      readonly server: ServerId;
      readonly leader: ServerId | null;
      readonly isBehind: boolean;
    }
  /**
   * Any action by the reader during a partition. `majority` lists the running servers on the majority side, if there is
   * one. `stranded` is a leader on another side, and `word` is the word that was just sent.
   */
  | {
      readonly type: 'partitioned';
      readonly majority: readonly ServerId[];
      readonly stranded: ServerId | null;
      readonly word: string | null;
    }
  /** A word was sent once, to a leader that's cut off from the majority. */
  | { readonly type: 'stranded'; readonly word: string; readonly server: ServerId; readonly term: number }
  | { readonly type: 'healed' }
  /** A server deleted an uncommitted word to make room for its leader's entries. */
  | { readonly type: 'replaced'; readonly server: ServerId; readonly word: string; readonly term: number }
  | { readonly type: 'stepsDown'; readonly server: ServerId; readonly term: number }
  /**
   * A server asks for votes. `again` is true if the last election had no winner, with no crash or restart since.
   * `isFirst` is true in the first election that the reader sees.
   */
  | {
      readonly type: 'asks';
      readonly server: ServerId;
      readonly term: number;
      readonly again: boolean;
      readonly isFirst: boolean;
    }
  /** Another server asks for votes in the same term. */
  | { readonly type: 'asksToo'; readonly server: ServerId }
  | { readonly type: 'vote'; readonly voter: ServerId; readonly server: ServerId; readonly votes: number }
  /** A server won an election. `word` is the last one entered, and `knows` is true if the new leader has stored it. */
  | {
      readonly type: 'elected';
      readonly server: ServerId;
      readonly term: number;
      readonly votes: number;
      readonly word: string | null;
      readonly knows: boolean;
    }
);

export interface NarratedHomeEvent extends PacedNarrationEvent {
  readonly event: HomeNarrationEvent;
}

/** Returns the events up to at least the given time, in order. It includes later ones if an earlier call went further. */
type HomeNarrator = (time: Microseconds) => readonly NarratedHomeEvent[];

/** The words in a log, without the duplicates that a leader may append when a client retries. */
export function putsIn(log: Log) {
  const seen = new Set<string>();
  return entriesBetween(log, 1, log.index).flatMap(({ index, term, command }) => {
    if (command.type !== 'client' || command.operation.type !== 'put') return [];
    const id = `${command.client} ${command.serial}`;
    if (seen.has(id)) return [];
    seen.add(id);
    return [{ index, term, request: id, text: command.operation.value }];
  });
}

/**
 * Narrates a run.
 *
 * @param from the time at which the reader arrives. Earlier events aren't narrated.
 */
export function createHomeNarrator(run: Run, from: Microseconds): HomeNarrator {
  const cluster = createRaftCluster(run);
  const narrated: (NarratedHomeEvent & { seenAt?: Microseconds })[] = [];
  const memory: Memory = {
    word: null,
    crashed: false,
    asked: null,
    elections: 0,
    replaced: null,
    committed: EMPTY_LOG,
  };
  const note = (transition: Transition, after: SimulatedCluster) => {
    const last = narrated[narrated.length - 1];
    if (last !== undefined && isWrittenDown(last.event, transition)) last.seenAt ??= transition.at;
    const saying = sayingOf(transition, after, memory);
    if (saying === null || transition.at < from) return;
    // Nothing that happens in a minority changes the outcome, so the narration ignores it.
    if (transition.action === null && !majorityIn(after).some((id) => id === transition.server)) return;
    if (saying.type === 'asks') memory.elections++;
    // If two events happen at almost the same time, keep only the later one, which is the outcome.
    if (narrated.length > 0 && transition.at - narrated[narrated.length - 1].at < SIMULTANEITY_WINDOW) narrated.pop();
    // A caption normally appears just before its event. One that gives a count must wait until the picture shows it.
    const at = transition.at + Number(['kept', 'vote', 'elected'].includes(saying.type));
    const duration = saying.type === 'asks' && saying.isFirst ? FIRST_ELECTION_MS : SCENE_DURATION_MS[saying.type];
    const seenAt = saying.type === 'kept' ? at + EFFECT : undefined;
    narrated.push({ at, seenAt, event: { ...saying, ...strengthOf(after) }, ...duration });
  };
  // Stop just before `from`, because an action taken before the first frame happens at exactly `from`.
  advanceCluster(cluster, run, from - 1, note);
  const leader = cluster.hosts.find(isLeading);
  if (leader !== undefined) {
    const event: HomeNarrationEvent = { type: 'leads', server: leader.id, ...strengthOf(cluster) };
    narrated.push({ at: from - 1, event, ...SCENE_DURATION_MS.leads });
  }
  return (time) => {
    if (time > cluster.time) advanceCluster(cluster, run, time, note);
    return narrated;
  };
}

/** Events closer together than this many microseconds count as simultaneous. */
const SIMULTANEITY_WINDOW = 50;

/** How long each type of event stays on screen before the next one, in real milliseconds. */
const SCENE_DURATION_MS: Record<HomeNarrationEvent['type'], Pick<PacedNarrationEvent, 'least' | 'most'>> = {
  leads: { least: 1500, most: 2500 },
  told: { least: 1600, most: 1800 },
  kept: { least: 1500, most: 3000 },
  leaderDown: { least: 2200, most: 2500 },
  down: { least: 1500, most: 2500 },
  tooFew: { least: 2500, most: 4000 },
  back: { least: 1500, most: 2500 },
  partitioned: { least: 3500, most: 4000 },
  stranded: { least: 3500, most: 4000 },
  replaced: { least: 4000, most: 5000 },
  healed: { least: 2000, most: 2500 },
  stepsDown: { least: 2500, most: 3500 },
  asks: { least: 1700, most: 2000 },
  asksToo: { least: 1500, most: 1800 },
  vote: { least: 1200, most: 1500 },
  elected: { least: 3000, most: 4000 },
};

/** The first election's caption explains terms, so it takes longer to read. */
const FIRST_ELECTION_MS = { least: 4500, most: 4500 };

/** What the narrator remembers about the run so far. */
interface Memory {
  /** The last word that was entered. */
  word: string | null;
  crashed: boolean;
  /** The term of the latest election, or null if a server has won, crashed, or restarted since it began. */
  asked: number | null;
  /** How many elections have been narrated. */
  elections: number;
  /** The last word whose deletion was narrated. Each server that had it deletes it in turn. */
  replaced: string | null;
  committed: Log;
}

type Plain = HomeNarrationEvent extends infer One
  ? One extends HomeNarrationEvent
    ? Omit<One, 'up' | 'all'>
    : never
  : never;

const isLeading = ({ status, server }: ServerHost): boolean => status === 'up' && server.role === 'leader';

function strengthOf({ hosts }: SimulatedCluster): { readonly up: number; readonly all: number } {
  return { up: hosts.filter(({ status }) => status === 'up').length, all: hosts.length };
}

/** The running servers that can reach a majority. */
function majorityIn({ hosts, network: { groups } }: SimulatedCluster): ServerId[] {
  const running = hosts.filter(({ status }) => status === 'up').map(({ id }) => id);
  return running.filter(
    (id) => running.filter((other) => groups[other - 1] === groups[id - 1]).length * 2 > hosts.length,
  );
}

function duringPartition(action: Action, cluster: SimulatedCluster): Plain {
  const majority = majorityIn(cluster);
  const stranded = cluster.hosts.find((host) => isLeading(host) && !majority.includes(host.id))?.id ?? null;
  const word = wordWrittenByAction(action);
  if (word !== null && action.type === 'clientRequest' && action.to !== null) {
    const { to } = action;
    if (to === stranded && action.once)
      return { type: 'stranded', word, server: to, term: cluster.hosts[to - 1].server.currentTerm };
    if (majority.includes(to) && isLeading(cluster.hosts[to - 1])) return { type: 'told', word, leader: to };
  }
  return { type: 'partitioned', majority, stranded, word };
}

function sayingOf(transition: Transition, cluster: SimulatedCluster, memory: Memory): Plain | null {
  const { action, server: id, before, after } = transition;
  if (action !== null) {
    const usual = afterAction(action, transition, cluster, memory);
    return isHealthy(cluster) ? usual : duringPartition(action, cluster);
  }
  if (id === null || before === null || after === null) return null;
  const { server } = cluster.hosts[id - 1];
  const term = after.currentTerm;
  if (becameLeader(transition)) {
    memory.asked = null;
    memory.replaced = null;
    const knows = putsIn(after.log).some(({ text }) => text === memory.word);
    return { type: 'elected', server: id, term, votes: server.votesGranted.length, word: memory.word, knows };
  }
  const lost = lostWordIn(transition, memory);
  if (lost !== undefined && lost !== memory.replaced) {
    memory.replaced = lost;
    return { type: 'replaced', server: id, word: lost, term };
  }
  if (before.role === 'leader' && after.role === 'follower') return { type: 'stepsDown', server: id, term };
  if (startedElection(transition) && majorityIn(cluster).includes(id)) return asked(id, term, memory);
  const known = memory.committed;
  if (after.role === 'leader' && after.commitIndex > known.index) {
    memory.committed = entryAt(after.log, after.commitIndex) ?? after.log;
    const words = putsIn(memory.committed);
    const kept = words.findLast(({ index }) => index > known.index);
    if (kept === undefined) return null;
    const isFirstOfNewTerm = kept.term > words[0].term && words.at(-2)?.term === words[0].term;
    const isFirst = !memory.crashed && isHealthy(cluster);
    return { type: 'kept', word: kept.text, leader: id, isFirst, newTerm: isFirstOfNewTerm ? kept.term : null };
  }
  const packet = transition.flight?.packet;
  const isVote = packet?.type === 'RequestVoteResponse' && packet.voteGranted && after.role === 'candidate';
  if (!isVote || packet.term !== after.currentTerm) return null;
  return { type: 'vote', voter: packet.from, server: id, votes: server.votesGranted.length };
}

/** The last word that a server deleted in this transition, unless a retry has committed it anyway. */
function lostWordIn(transition: Transition, memory: Memory): string | undefined {
  const kept = truncatedEntriesOf(transition)?.kept;
  if (kept === undefined || transition.before === null) return undefined;
  const committed = putsIn(memory.committed).map(({ request }) => request);
  return putsIn(transition.before.log).findLast(({ index, request }) => index > kept && !committed.includes(request))
    ?.text;
}

function asked(id: ServerId, term: number, memory: Memory): Plain {
  const before = memory.asked;
  memory.asked = term;
  return before === term
    ? { type: 'asksToo', server: id }
    : { type: 'asks', server: id, term, again: before !== null, isFirst: memory.elections === 0 };
}

/** Whether the leader appends the reader's word in this transition. The client may have tried crashed servers first. */
const isWrittenDown = (saying: HomeNarrationEvent, { server, before, after }: Transition): boolean =>
  saying.type === 'told' &&
  server === saying.leader &&
  before?.log !== after?.log &&
  putsIn(after?.log ?? EMPTY_LOG).at(-1)?.text === saying.word;

function afterAction(action: Action, { before }: Transition, cluster: SimulatedCluster, memory: Memory): Plain | null {
  const leader = greatest(cluster.hosts.filter(isLeading), ({ server }) => server.currentTerm)?.id ?? null;
  if (action.type === 'heal') return { type: 'healed' };
  const word = wordWrittenByAction(action);
  if (word !== null) {
    // Captions say that the client retries this word, which isn't so if it was sent once.
    if (action.type === 'clientRequest' && !action.once) memory.word = word;
    return { type: 'told', word, leader };
  }
  if (action.type === 'crash') {
    const { server } = action;
    memory.crashed = true;
    memory.asked = null;
    if (majorityIn(cluster).length === 0) {
      const knows = (host: ServerHost) => putsIn(host.server.log).some(({ text }) => text === memory.word);
      const isKnown = cluster.hosts.every((host) => host.status !== 'up' || knows(host));
      return { type: 'tooFew', server, word: isKnown ? memory.word : null };
    }
    return { type: before?.role === 'leader' ? 'leaderDown' : 'down', server };
  }
  if (action.type !== 'restart') return null;
  memory.asked = null;
  const { server } = action;
  const countAt = (host: ServerHost) => putsIn(host.server.log).length;
  const most = Math.max(...cluster.hosts.map((host) => (host.status === 'up' ? countAt(host) : 0)));
  return { type: 'back', server, leader, isBehind: countAt(cluster.hosts[server - 1]) < most };
}
