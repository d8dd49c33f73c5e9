/**
 * Lets a crash catch a disk in the middle of a write when servers reply before they persist. Otherwise, the line before
 * the crash would wait for every disk, and the rule would never seem to matter.
 */

import { entryAt, type Log } from '../../cluster-model';
import { findViolations } from '../../invariants/safety-monitor';
import { isRuleDisabled } from '../../raft';
import type { Microseconds, ServerHost, Transition } from '../../sim';
import type { CompiledScenario, Instruction, ReadingNote, ServerRef } from '../scenario-types';
import { type RunRecorder, TIE, type Watch } from './run-recorder';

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
  /** The crashes that come before any line that sends messages. */
  private ahead: readonly Crash[] = [];
  /** The losses of the line that ended early, which still apply to the rest of its messages. */
  private unfinished: Watch | null = null;
  /** The first crash that cost a server entries, and the log that the server had until then. */
  private loss: { readonly line: number; readonly log: Log } | null = null;
  private finishNote: ReadingNote | null = null;

  constructor(recorder: RunRecorder) {
    this.recorder = recorder;
  }

  /** Says why the scene's crashes did no harm. It applies only if safety never breaks. */
  get notes(): ReadingNote[] {
    if (this.loss === null) return [this.finishNote ?? []].flat();
    const { line, log } = this.loss;
    const survives = this.recorder.cluster.hosts.some(
      ({ server }) => entryAt(server.log, log.index)?.term === log.term,
    );
    return survives ? [{ type: 'luckyWrite', line, text: '' }] : [];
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

  /**
   * Like `RunRecorder.settle`, but a line that still has more to do goes on without waiting for the disks if a crash
   * follows it.
   */
  settleMessages(watch: Watch, hasMoreToDo: () => boolean): boolean {
    if (this.ahead.length === 0 || this.recorder.version < 7) return this.recorder.settle(watch);
    let hasEnded = false;
    const ends = (transition: Transition) => {
      hasEnded = watch.ends?.(transition) ?? false;
      return hasEnded || (this.areServersIdle() && hasMoreToDo());
    };
    this.recorder.settle({ ...watch, ends });
    return hasEnded;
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
    const loser = crashed.find(({ server, durable }) => server.log !== durable.log);
    if (loser) this.loss ??= { line, log: loser.server.log };
    else if (crashed.length > 0) this.finishNote ??= { type: 'disksFinished', line, text: '' };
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

export const isAboutDisks = ({ type }: ReadingNote): boolean => type === 'disksFinished' || type === 'luckyWrite';

/** Leaves out the note on why a crash did no harm if the scene does break safety. */
export const notesOfScene = ({ notes, run, end }: CompiledScenario): ReadingNote[] =>
  notes.filter((note) => !isAboutDisks(note) || findViolations(run, end).length === 0);

export const isLuckyScene = (scene: CompiledScenario): boolean => notesOfScene(scene).some(isAboutDisks);
