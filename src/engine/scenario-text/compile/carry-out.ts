/** Turns an instruction into actions on the real engine, or rejects it with the reason why Raft doesn't allow it. */
import type { ServerId } from '../../cluster-model';
import { raftActionRefusalReason } from '../../protocols/raft/action-refusals';
import { actionsToSet, optionsWithout } from '../../protocols/raft/without-rule';
import {
  groupsWithout,
  groupsWithSiteApart,
  MILLISECOND,
  type Microseconds,
  SECOND,
  type ServerHost,
  type Transition,
} from '../../sim';
import { refuse, SCENARIO_LIMITS } from '../scenario-errors';
import type { Instruction, InstructionOf, ReadingNote, ScenarioView, ServerRef, Until } from '../scenario-types';
import { ExchangeRunner } from './carry-out-exchange';
import { GoalRunner } from './carry-out-goal';
import { carryOutLink, releaseAll } from './carry-out-link';
import { carryOutTiming } from './carry-out-timing';
import { LineEnds } from './line-ends';
import { type RunRecorder, TIE } from './run-recorder';
import { ScenarioServers } from './scenario-servers';
import { refuseUnreached } from './unreached-end';
import { UnsyncedDisks } from './unsynced-disks';

/** The pause between two lines, so that the effect of each can be seen separately. */
const GAP = 8 * MILLISECOND;

const TRICKS: readonly Instruction['type'][] = ['delay', 'electionTimeout', 'heartbeatInterval'];

type StatusChange = 'crash' | 'restart' | 'pause' | 'resume' | 'snapshot' | 'wipe';

const STATUS_BEFORE: Readonly<Record<StatusChange, readonly ServerHost['status'][]>> = {
  crash: ['up', 'paused'],
  restart: ['crashed'],
  pause: ['up'],
  resume: ['paused', 'crashed'],
  snapshot: ['up'],
  wipe: ['up', 'paused', 'crashed'],
};

/** Whether the lines after `until sent` start at the moment of sending, instead of with the messages halfway there. */
export function startsFromSending(later: readonly Instruction[], isExact: boolean): boolean {
  const next = later.find((line) => 'lost' in line || /^(?:wait|elect|copy)/.test(line.type));
  return next !== undefined && (isExact ? !['goOn', 'elect', 'copy'].includes(next.type) : next.type === 'wait');
}

export class InstructionRunner {
  readonly exchanges: ExchangeRunner;
  readonly goals: GoalRunner;
  readonly disks: UnsyncedDisks;
  readonly notes: Omit<ReadingNote, 'line'>[] = [];
  /** Whether the lines that fix a delay, a timeout, or the heartbeat interval are there only to tell the story. */
  hasTricks = false;
  private readonly recorder: RunRecorder;
  private readonly servers: ScenarioServers;
  private readonly ends: LineEnds;
  /** Whether the scenario gives exact times in milliseconds, in which case there's no pause between its lines. */
  private readonly isExact: boolean;

  constructor(recorder: RunRecorder, names: readonly string[], isExact = false) {
    this.recorder = recorder;
    this.servers = new ScenarioServers(recorder, names);
    this.ends = new LineEnds(recorder, this.servers);
    this.isExact = isExact;
    this.disks = new UnsyncedDisks(recorder);
    this.exchanges = new ExchangeRunner(recorder, this.servers, this.ends, this.disks, isExact);
    this.goals = new GoalRunner(recorder, this.servers, this.disks, isExact);
  }

  carryOut(instruction: Instruction): void {
    const { recorder } = this;
    const waits = instruction.type.startsWith('wait');
    if (!waits && !this.isExact && recorder.isQuiet) recorder.idle(GAP);
    if (waits) recorder.awaitHeartbeats();
    if (instruction.type === 'delay') recorder.isRetimed = true;
    else if ('lost' in instruction || ['elect', 'copy'].includes(instruction.type)) recorder.isRetimed = false;
    this.exchanges.beginLine(instruction);
    this.act(instruction);
    this.exchanges.contact.endLine(instruction);
  }

  private act(instruction: Instruction): void {
    const { recorder } = this;
    if ('lost' in instruction) {
      this.exchanges.carryOut(instruction);
      return;
    }
    switch (instruction.type) {
      case 'elect':
        this.goals.elect(instruction);
        return;
      case 'copy':
        this.goals.copy(instruction);
        return;
      case 'cut':
        this.cut(instruction);
        return;
      case 'link':
        carryOutLink(instruction, recorder, this.servers);
        return;
      case 'release':
        releaseAll(recorder);
        return;
      case 'isolate':
      case 'rejoin':
        this.changeIsolation(instruction);
        return;
      case 'crashClient':
      case 'restartClient':
        this.changeClient(instruction);
        return;
      case 'heal':
        recorder.endLosses();
        recorder.act({ type: 'heal' });
        return;
      case 'decide':
        recorder.act({ ...instruction, server: this.servers.id(instruction.server) });
        return;
      case 'without': {
        const { options } = recorder.cluster;
        const off = [...new Set([...options.off, instruction.rule])];
        const next = recorder.version >= 7 ? optionsWithout(off, options) : { ...options, off };
        const actions = actionsToSet(next, recorder.cluster);
        for (const action of recorder.version >= 6 ? actions : actions.slice(0, 1))
          if (recorder.by) recorder.setUp(action);
          else recorder.act(action);
        return;
      }
      case 'delay':
      case 'loss':
      case 'duplication':
      case 'disk':
      case 'priority':
      case 'clockRate':
      case 'clockOffset':
      case 'electionTimeout':
      case 'heartbeatInterval': {
        const isTrick = this.hasTricks && TRICKS.includes(instruction.type) && !('sites' in instruction);
        carryOutTiming(instruction, recorder, this.servers, recorder.by && (isTrick ? 'trick' : 'setUp'));
        return;
      }
      case 'wait':
        if (this.isExact) recorder.runTimers(recorder.now + instruction.duration + TIE, {});
        else recorder.wait(instruction.duration);
        return;
      case 'waitUntilTime':
        this.waitUntilTime(instruction.time);
        return;
      case 'waitUntil':
        this.waitUntil(instruction.until);
        return;
      default: {
        const { type, servers, crashesFirst } = instruction;
        const ids = servers === null ? this.allThatCan(crashesFirst ? 'crash' : type) : this.servers.ids(servers);
        const absence = crashesFirst ? this.servers.absenceAmong(ids) : null;
        if (absence?.type === 'down') refuse({ ...absence, isWrongLine: true });
        for (const [i, id] of ids.entries()) this.changeStatus(crashesFirst ? 'crash' : type, id, ids.slice(i));
        if (!crashesFirst) return;
        // In a script, the restart is a move of its own, as it would be on a line of its own.
        recorder.joins &&= recorder.by === undefined;
        this.carryOut({ type, servers: ids });
      }
    }
  }

  /** The view with references such as `leader` replaced by the servers that they mean now. */
  resolve({ focus, ...view }: ScenarioView<ServerRef>): ScenarioView {
    const servers =
      focus?.servers.flatMap((ref) => (ref === 'leader' ? (this.servers.currentLeader() ?? []) : ref)) ?? [];
    const isEmpty = focus === null || (servers.length === 0 && !focus.client);
    if (!isEmpty) return { ...view, focus: { servers: [...new Set(servers)], client: focus.client } };
    // A single-server scenario has spare hosts, which shouldn't be drawn.
    const named = this.servers.named().map(({ id }) => id);
    const hasOthers = named.length < this.recorder.cluster.hosts.length;
    return { ...view, focus: hasOthers ? { servers: named, client: true } : null };
  }

  private waitUntilTime(time: Microseconds): void {
    const { recorder } = this;
    if (recorder.now > time + TIE) refuse({ type: 'timePassed', ms: Math.ceil((recorder.now - TIE) / MILLISECOND) });
    recorder.runTimers(time + TIE, {});
  }

  private waitUntil(until: Until): void {
    const { recorder } = this;
    if (this.ends.holds(until)) return;
    const { now, cluster } = recorder;
    const most = cluster.transitions + SCENARIO_LIMITS.events / 2;
    const happens = this.ends.endOf(null, until);
    let hasHappened = false;
    const ends = (transition: Transition) => {
      hasHappened = happens(transition);
      return hasHappened || transition.seq > most;
    };
    recorder.runTimers(now + SCENARIO_LIMITS.wait * SECOND, { ends });
    if (!hasHappened)
      refuseUnreached(this.servers, null, until, Math.max(1, Math.round((recorder.now - now) / SECOND)));
  }

  /** The servers whose status can change in this way. If there are none, all servers, so that the line fails. */
  private allThatCan(change: StatusChange): ServerId[] {
    const able = this.servers.named().filter(({ status }) => STATUS_BEFORE[change].includes(status));
    return (able.length > 0 ? able : this.servers.named()).map(({ id }) => id);
  }

  /** @param left this server and the ones after it in the line, all of which a corrected line has to cover */
  private changeStatus(wanted: StatusChange, id: ServerId, left: readonly ServerId[]): void {
    const { status } = this.servers.host(id);
    const server = this.servers.name(id);
    // Chinese has one word for "resume" and "restart".
    const type = wanted === 'resume' && status === 'crashed' ? 'restart' : wanted;
    if (type === 'crash' && status === 'crashed') refuse({ type: 'down', servers: [server] });
    if (type === 'restart' && status !== 'crashed') this.servers.refuseReturn(left, { type: 'running', server });
    if (type === 'resume' && status !== 'paused') this.servers.refuseReturn(left, { type: 'notPaused', server });
    if (type === 'pause' || type === 'snapshot') this.servers.running(id);
    const action = { type: type === 'snapshot' ? 'compact' : type, server: id } as const;
    if (type === 'snapshot' && raftActionRefusalReason(this.recorder.cluster, { ...action, type: 'compact' })) {
      refuse({ type: 'nothingApplied', server });
    }
    this.recorder.act(action);
  }

  private cut(instruction: InstructionOf<'cut'>): void {
    const groups = instruction.groups.map((group) => this.servers.ids(group).sort((a, b) => a - b));
    const twice = groups.flat().find((id, i, all) => all.indexOf(id) < i);
    if (twice !== undefined) refuse({ type: 'namedTwice', server: this.servers.name(twice) });
    const { network, hosts } = this.recorder.cluster;
    const before = network.groups;
    const unnamed = hosts.map(({ id }) => id).filter((id) => !groups.flat().includes(id));
    if (groups.length > 1 ? unnamed.length > 0 : unnamed.length === 1) {
      this.notes.push({ type: 'cutsUnnamed', text: unnamed.map(this.servers.name).join(', ') });
    }
    if ([...groups, unnamed].some((group) => new Set(group.map((id) => before[id - 1])).size > 1)) {
      this.notes.push({ type: 'endsCut', text: '' });
    }
    this.recorder.act({ type: 'partition', groups });
  }

  private changeIsolation({ type, servers, sites = [] }: InstructionOf<'isolate' | 'rejoin'>): void {
    for (const site of sites) {
      const { groups } = this.recorder.cluster.network;
      if (type === 'rejoin' && site.servers.every((id) => groups[id - 1] === 0))
        this.servers.refuseReturn(site.servers, { type: 'notIsolated', server: site.name });
      const regroup = type === 'isolate' ? groupsWithSiteApart : groupsWithout;
      this.recorder.act({ type: 'partition', groups: regroup(groups, site.servers) });
    }
    const ids = this.servers.ids(servers);
    for (const [i, server] of ids.entries()) {
      if (type === 'rejoin' && !this.recorder.cluster.network.isolated[server - 1])
        this.servers.refuseReturn(ids.slice(i), { type: 'notIsolated', server: this.servers.name(server) });
      this.recorder.act({ type, server });
    }
  }

  /** A client that restarts sends its unanswered requests again. */
  private changeClient({ type, client }: InstructionOf<'crashClient' | 'restartClient'>): void {
    const { recorder } = this;
    const { crashed } = recorder.cluster.clients[client - 1] ?? refuse({ type: 'limit', limit: 'clients', most: 1 });
    if (crashed === (type === 'crashClient')) refuse({ type: crashed ? 'clientDown' : 'clientRunning' });
    if (crashed) recorder.unanswered = recorder.unanswered.filter((one) => one.client !== client);
    recorder.act({ type, client });
    if (crashed) recorder.settle({});
  }
}
