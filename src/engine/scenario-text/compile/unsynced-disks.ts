/**
 * Lets a crash catch a disk in the middle of a write when servers reply before they persist. Otherwise, the line before
 * the crash would wait for every disk, and the rule would never seem to matter.
 */
import { isRuleDisabled } from '../../raft';
import type { Microseconds, ServerHost, Transition } from '../../sim';
import type { Instruction, ReadingNote, ServerRef } from '../scenario-types';
import { type RunRecorder, TIE, type Watch } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';

/** Whether a line depends on the messages in flight or sends new ones, so that the line before it has to finish. */
const movesMessages = (line: Instruction): boolean =>
  'lost' in line ||
  /^(?:elect|copy|waitUntil|restartClient|release|drop|duplicate$|deliver)/.test(
    'change' in line ? line.change : line.type,
  );

const crashes = (line: Instruction): line is Instruction & { readonly type: 'crash' | 'restart' } =>
  line.type === 'crash' || (line.type === 'restart' && line.crashesFirst === true);

const announcesOutcome = ({ rules, events }: Transition): boolean =>
  rules.includes('winElection') ||
  events.some((event) => event.type === 'send' && event.flight.packet.type === 'ClientResponse');

interface Crash {
  /** Null means every server. */
  readonly servers: readonly ServerRef[] | null;
  /** How long the scenario waits before the crash. */
  readonly after: Microseconds;
}

export class UnsyncedDisks {
  private readonly recorder: RunRecorder;
  private readonly servers: ScenarioServers;
  /** The crashes that come before any line that sends messages. */
  private ahead: readonly Crash[] = [];
  /** The losses of the line that ended early, which still apply to the rest of its messages. */
  private unfinished: Watch | null = null;
  private followsRequest = false;
  private lossNote: ReadingNote | null = null;
  private finishNote: ReadingNote | null = null;

  constructor(recorder: RunRecorder, servers: ScenarioServers) {
    this.servers = servers;
    this.recorder = recorder;
  }

  /** Says why the scene's crashes did no harm. It applies only if safety never breaks. */
  get notes(): ReadingNote[] {
    return [this.lossNote ?? this.finishNote ?? []].flat();
  }

  /** Carries out a line. The messages that an earlier line left in flight are delivered after the last crash. */
  watch(line: number, instruction: Instruction, later: readonly Instruction[], carryOut: () => void): void {
    const { recorder } = this;
    if (!isRuleDisabled(recorder.cluster.options, 'ackBeforeFsync')) {
      carryOut();
      return;
    }
    this.ahead = recorder.version >= 6 ? crashesAtStartOf(later) : [];
    const before = recorder.cluster.hosts.map((host) => ({ ...host }));
    carryOut();
    if (crashes(instruction)) this.noteCrash(line, before);
    this.followsRequest = instruction.type === 'request';
    if (instruction.type === 'wait') this.unfinished = null;
    if (this.unfinished === null || this.ahead.length > 0) return;
    recorder.settle(this.unfinished);
    this.unfinished = null;
  }

  /**
   * Makes a line end while a server that's about to crash is still writing. The line first has to reach its outcome, or
   * run out of messages between servers.
   *
   * @param isDone whether the line has done everything else that it has to
   */
  endingEarly(watch: Watch, isDone: (hasOutcome: boolean) => boolean): Watch {
    if (this.ahead.length === 0 || watch.ends) return watch;
    let hasOutcome = false;
    let deadline = Number.POSITIVE_INFINITY;
    const ends = (transition: Transition) => {
      hasOutcome ||= announcesOutcome(transition);
      const mayEnd = (hasOutcome || this.areServersIdle()) && isDone(hasOutcome);
      if (mayEnd && deadline === Number.POSITIVE_INFINITY) deadline = this.deadline();
      if (this.recorder.nextTime <= deadline) return false;
      this.unfinished = watch;
      return true;
    };
    return { ...watch, ends };
  }

  /** The latest time at which the line can end so that its crashes interrupt every write that they still can. */
  private deadline(): Microseconds {
    const { cluster } = this.recorder;
    const times = cluster.hosts.flatMap(({ id, writeDoneAt }) => {
      const crash = this.ahead.find(({ servers }) => servers?.includes(id) ?? true);
      return crash ? writeDoneAt - crash.after - 2 * TIE : [];
    });
    return Math.min(...times.filter((time) => time > cluster.time));
  }

  private areServersIdle(): boolean {
    const { flights, hosts, time } = this.recorder.cluster;
    const hasWork = ({ status, inbox, electionAt, heartbeatAt }: ServerHost) =>
      status === 'up' && (inbox.length > 0 || Math.min(electionAt, heartbeatAt) <= time);
    return flights.every(({ packet }) => packet.type === 'ClientResponse') && !hosts.some(hasWork);
  }

  private noteCrash(line: number, before: readonly ServerHost[]): void {
    const { hosts } = this.recorder.cluster;
    // A crash replaces the server's memory with what's on its disk.
    const crashed = before.filter(({ id, server }) => hosts[id - 1].server !== server && server.log.index > 0);
    const loses = ({ server, durable }: ServerHost) => server.log !== durable.log;
    const follows = ({ server }: ServerHost) => server.role === 'follower' && server.peers.length > 0;
    if (crashed.filter(follows).some(loses)) {
      // If a majority has lost the entry, the story needs only one of those servers to win the next election.
      const losers = crashed.filter(follows).filter(loses);
      const text = losers.length > hosts.length / 2 ? this.servers.name(losers[0].id) : '';
      this.lossNote ??= { type: 'luckyWrite', line, text };
    } else if (crashed.length > 0 && !crashed.some(loses)) {
      const followers = before.filter(follows).map(({ id }) => this.servers.name(id));
      const isPrompt = this.followsRequest && crashed.length === hosts.length;
      const hint = isPrompt ? undefined : 'crash all';
      this.finishNote ??= { type: 'disksFinished', line, text: followers.join(' '), hint };
    }
  }
}

function crashesAtStartOf(lines: readonly Instruction[]): Crash[] {
  const found: Crash[] = [];
  let after = 0;
  for (const line of lines) {
    if (crashes(line)) found.push({ servers: line.servers, after });
    else if (line.type === 'wait') after += line.duration;
    else if (movesMessages(line)) break;
  }
  return found;
}
