/** How replicas order requests, change the primary, and recover without a disk. */
import type { ServerId } from '../../cluster-model';
import { hostClockTime, type Protocol, type ServerHost, type WorldContext } from '../../sim';
import { isRequestObsolete, isSameRequest, NonRaftProtocolBase } from '../client-request-dedup';
import {
  appendViewstampedEntry,
  type ClientTableRow,
  createReplica,
  type DoViewChange,
  entriesAfterOp,
  type GetState,
  type NewState,
  opNumberOf,
  type PrepareOk,
  primaryOf,
  type Recovery,
  type RecoveryResponse,
  type ReplicaSummary,
  replaceEntriesAfterOp,
  type StartView,
  type StartViewChange,
  type ViewstampedMessage,
  type ViewstampedPrepare,
  type ViewstampedReplica,
  type ViewstampedRequest,
  type ViewstampedTypes,
  wireEntriesAfterOp,
  withoutPreCrashMessages,
} from './server';

type Node = ServerHost<ViewstampedTypes>;

export const createViewstampedReplication = (world: WorldContext<ViewstampedTypes>): Protocol<ViewstampedTypes> =>
  new ViewstampedReplicationProtocol(world);

class ViewstampedReplicationProtocol
  extends NonRaftProtocolBase<ViewstampedTypes>
  implements Protocol<ViewstampedTypes>
{
  receive(host: Node, message: ViewstampedMessage): void {
    const { server } = host;
    if (server.status === 'recovering') {
      if (message.type === 'RecoveryResponse') this.countResponse(host, message);
      return;
    }
    switch (message.type) {
      case 'Recovery':
        this.answerRecovery(host, message);
        return;
      case 'RecoveryResponse':
        return;
      case 'GetState':
        this.sendState(host, message);
        return;
      case 'NewState':
        this.takeState(host, message);
        return;
      case 'StartView':
        this.enterView(host, message);
        return;
      case 'StartViewChange':
      case 'DoViewChange':
        this.hearOfViewChange(host, message);
        return;
      case 'PrepareOk':
        if (this.isPrimary(host) && message.view === server.view) this.countPrepareOk(host, message);
        return;
      case 'Prepare':
      case 'Commit':
        if (message.view < server.view) return;
        if (message.view > server.view || server.status !== 'normal') this.getState(host, message.view, server.commit);
        else this.followPrimary(host, message);
    }
  }

  // Normal operation.

  request(host: Node, command: ViewstampedRequest): void {
    const { server } = host;
    if (!this.isPrimary(host)) {
      const isSettled = server.status === 'normal';
      if (isSettled) this.world.rule('redirect');
      this.world.answer(host, command, { type: 'redirect', leader: isSettled ? this.primaryOf(server.view) : null });
      return;
    }
    const answered = server.clientTable.find((row) => isSameRequest(row, command));
    if (answered !== undefined) {
      this.world.rule('answerAgain');
      this.reply(host, command, answered);
      return;
    }
    const open = entriesAfterOp(server.log, server.commit).map((entry) => entry.command);
    if (open.some((other) => isSameRequest(other, command))) return;
    if (isRequestObsolete(command, [...server.clientTable, ...open])) {
      this.world.rule('movedOn');
      return;
    }
    server.log = appendViewstampedEntry(server.log, { view: server.view, command });
    this.world.rule('advanceOp');
    for (const to of this.others(host)) this.sendPrepare(host, to);
    this.commitPrepared(host);
  }

  /** Sends the latest request. A backup that's missing an earlier one will ask for it. */
  private sendPrepare({ id, server }: Node, to: ServerId): void {
    if (server.log === null) return;
    const { op, command } = server.log;
    const { view, commit } = server;
    this.world.send({ type: 'Prepare', id: 0, from: id, to, view, op, command, commit });
  }

  private followPrimary(host: Node, message: Extract<ViewstampedMessage, { type: 'Prepare' | 'Commit' }>): void {
    const { server } = host;
    this.world.setTimer('election');
    const op = opNumberOf(server.log);
    const isBehind = message.type === 'Prepare' ? message.op > op + 1 : message.commit > op;
    if (isBehind) {
      this.getState(host, message.view, op);
      return;
    }
    if (message.type === 'Prepare') this.prepare(host, message);
    this.execute(host, message.commit);
  }

  private prepare(host: Node, { op, view, command }: ViewstampedPrepare): void {
    const { server } = host;
    if (op > opNumberOf(server.log)) {
      server.log = appendViewstampedEntry(server.log, { view, command });
      this.world.rule('prepareOk');
    }
    this.sendPrepareOk(host);
  }

  private sendPrepareOk({ id, server }: Node): void {
    const { view, log } = server;
    this.world.send({ type: 'PrepareOk', id: 0, from: id, to: this.primaryOf(view), view, op: opNumberOf(log) });
  }

  private countPrepareOk(host: Node, { from, op }: PrepareOk): void {
    const { server } = host;
    if (op <= (server.prepared[from] ?? 0)) return;
    server.prepared = { ...server.prepared, [from]: op };
    this.commitPrepared(host);
  }

  /** Commits the operations that a majority has in its log. */
  private commitPrepared(host: Node): void {
    const { server } = host;
    const last = opNumberOf(server.log);
    const ops = [last, ...this.others(host).map((other) => server.prepared[other] ?? 0)].sort((a, b) => b - a);
    const common = ops[Math.floor(ops.length / 2)];
    const op = this.isOff('needMajority') ? last : common;
    if (op <= server.commit) return;
    this.world.rule(op > common ? 'commitAlone' : 'commit');
    this.execute(host, op);
  }

  /** Executes the committed operations that are in the replica's log. Only the primary replies to clients. */
  private execute(host: Node, commit: number): void {
    const { server } = host;
    for (const { op, command } of entriesAfterOp(server.log, server.commit)) {
      if (op > commit) return;
      const { client, serial, oldest, operation } = command;
      const { key, value } = operation;
      this.world.rule('execute');
      this.world.emit({ type: 'decide', id: String(op), value: `${key}=${value}` });
      server.commit = op;
      server.values = { ...server.values, [key]: value };
      const answered = { client, serial, oldest, op, value };
      server.clientTable = [...server.clientTable.filter((row) => !isRequestObsolete(row, [command])), answered];
      if (this.isPrimary(host)) this.reply(host, command, answered);
    }
  }

  private reply(host: Node, command: ViewstampedRequest, { op, value }: ClientTableRow): void {
    this.world.answer(host, command, { type: 'done', index: op, value, ok: true });
  }

  // View changes.

  /** Starts the next view change, because the primary has been silent or the current view change has taken too long. */
  timeout(host: Node): void {
    this.world.rule('startViewChange');
    this.changeView(host, host.server.view + 1);
  }

  private changeView(host: Node, view: number): void {
    const { server } = host;
    server.view = view;
    server.status = 'viewChange';
    server.startViewChanges = [];
    server.doViewChanges = [];
    this.world.setTimer('election');
    this.world.setTimer('heartbeat');
    this.sendStartViewChange(host);
  }

  private sendStartViewChange(host: Node): void {
    const { id, server } = host;
    for (const to of this.others(host)) {
      this.world.send({ type: 'StartViewChange', id: 0, from: id, to, view: server.view });
    }
  }

  private hearOfViewChange(host: Node, message: StartViewChange | DoViewChange): void {
    const { server } = host;
    if (message.view > server.view) {
      this.world.rule('joinViewChange');
      this.changeView(host, message.view);
    }
    if (message.view < server.view || server.status !== 'viewChange') return;
    if (message.type === 'DoViewChange') {
      this.countDoViewChange(host, message);
    } else if (!server.startViewChanges.includes(message.from)) {
      const hadEnough = this.isWanted(host);
      server.startViewChanges = [...server.startViewChanges, message.from];
      if (!hadEnough && this.isWanted(host)) this.doViewChange(host);
    }
  }

  /** Whether a majority wants the new view. */
  private isWanted({ server }: Node): boolean {
    return this.isMajority(server.startViewChanges.length + 1);
  }

  private doViewChange(host: Node): void {
    const { id, server } = host;
    const { view, lastNormal, commit, recoveries } = server;
    const to = this.primaryOf(view);
    const log = wireEntriesAfterOp(server.log, 0);
    const message: DoViewChange = {
      type: 'DoViewChange',
      id: 0,
      from: id,
      to,
      view,
      log,
      lastNormal,
      commit,
      recoveries,
    };
    if (to === id) {
      this.countDoViewChange(host, message);
      return;
    }
    this.world.rule('doViewChange');
    this.world.send(message);
  }

  private countDoViewChange(host: Node, message: DoViewChange): void {
    const { server } = host;
    server.doViewChanges = [...server.doViewChanges.filter(({ from }) => from !== message.from), message];
    const counted = this.withoutForgotten(server.doViewChanges);
    const own = counted.find(({ from }) => from === host.id);
    if (own === undefined || !this.isMajority(counted.length)) return;
    const best = counted.reduce((a, b) => (isLater(b, a) ? b : a));
    const chosen = this.isOff('bestLog') ? own : best;
    if (isLater(best, own)) this.world.rule(chosen === own ? 'ownLog' : 'bestLog');
    this.world.rule('startView');
    this.settle(host, server.view, replaceEntriesAfterOp(server.log, 0, chosen.log));
    this.execute(host, Math.max(...counted.map(({ commit }) => commit)));
    const { view, commit } = server;
    const log = wireEntriesAfterOp(server.log, 0);
    for (const to of this.others(host)) {
      this.world.send({ type: 'StartView', id: 0, from: host.id, to, view, log, commit });
    }
  }

  private enterView(host: Node, { view, log, commit }: StartView): void {
    const { server } = host;
    if (view < server.view || (view === server.view && server.status === 'normal')) return;
    this.world.rule('enterView');
    this.settle(host, view, replaceEntriesAfterOp(server.log, 0, log));
    this.sendPrepareOk(host);
    this.execute(host, commit);
  }

  /** Returns the replica to normal status in this view, with this log. */
  private settle(host: Node, view: number, log: ViewstampedReplica['log']): void {
    const { server } = host;
    server.status = 'normal';
    server.view = view;
    server.lastNormal = view;
    server.log = log;
    server.prepared = {};
    server.startViewChanges = [];
    server.doViewChanges = [];
    server.responses = [];
    this.setTimers(host);
  }

  // State transfer.

  private getState({ id }: Node, view: number, last: number): void {
    this.world.rule('getState');
    this.world.send({ type: 'GetState', id: 0, from: id, to: this.primaryOf(view), view, after: last });
  }

  private sendState({ id, server }: Node, { from, view, after: last }: GetState): void {
    if (server.status !== 'normal' || view !== server.view) return;
    this.world.rule('newState');
    const log = wireEntriesAfterOp(server.log, last);
    this.world.send({ type: 'NewState', id: 0, from: id, to: from, view, after: last, log, commit: server.commit });
  }

  /** A replica replaces its log only when the new state arrives, because a view change might need the old one. */
  private takeState(host: Node, { view, after: last, log, commit }: NewState): void {
    const { server } = host;
    const isSameView = view === server.view && server.status === 'normal';
    const op = opNumberOf(server.log);
    if (view < server.view || op < last || (isSameView && last + log.length <= op)) return;
    this.world.rule('takeState');
    this.settle(host, view, replaceEntriesAfterOp(server.log, last, log));
    this.sendPrepareOk(host);
    this.execute(host, commit);
  }

  // Recovery.

  restart(host: Node): void {
    const clock = hostClockTime(host, this.world.now);
    host.server = createReplica(clock);
    if (this.isOff('recoverFirst')) return;
    host.server.status = 'recovering';
    host.server.recoveries = { [host.id]: clock };
  }

  begin(host: Node, isRestart: boolean): void {
    this.setTimers(host);
    if (!isRestart) return;
    this.world.rule(host.server.status === 'recovering' ? 'askRecovery' : 'rejoinEmpty');
    if (host.server.status === 'recovering') this.sendRecovery(host);
  }

  private sendRecovery(host: Node): void {
    const { id, server } = host;
    for (const to of this.others(host)) {
      this.world.send({ type: 'Recovery', id: 0, from: id, to, nonce: server.recoveries[id] });
    }
  }

  private answerRecovery(host: Node, { from, nonce }: Recovery): void {
    const { id, server } = host;
    if (server.status !== 'normal' || nonce < (server.recoveries[from] ?? 0)) return;
    server.recoveries = { ...server.recoveries, [from]: nonce };
    this.world.rule('answerRecovery');
    const { view, commit, recoveries } = server;
    const log = this.isPrimary(host) ? wireEntriesAfterOp(server.log, 0) : null;
    this.world.send({ type: 'RecoveryResponse', id: 0, from: id, to: from, view, nonce, log, commit, recoveries });
  }

  private countResponse(host: Node, message: RecoveryResponse): void {
    const { id, server } = host;
    if (message.nonce !== server.recoveries[id]) return;
    server.responses = [...server.responses.filter(({ from }) => from !== message.from), message];
    const counted = this.withoutForgotten(server.responses);
    const view = Math.max(...counted.map((response) => response.view));
    const primary = counted.find((response) => response.view === view && response.log !== null);
    if (!this.isMajority(counted.length) || primary === undefined) return;
    const known = { ...server.recoveries };
    for (const { recoveries } of counted) {
      for (const [other, nonce] of Object.entries(recoveries)) {
        known[Number(other)] = Math.max(nonce, known[Number(other)] ?? 0);
      }
    }
    server.recoveries = known;
    this.world.rule('recovered');
    this.settle(host, view, replaceEntriesAfterOp(null, 0, primary.log ?? []));
    this.sendPrepareOk(host);
    this.execute(host, primary.commit);
  }

  private counted<T extends DoViewChange | RecoveryResponse>(messages: readonly T[]): readonly T[] {
    return this.isOff('ignoreForgotten') ? messages : withoutPreCrashMessages(messages);
  }

  /** Drops messages sent before their sender's crash, unless that rule is off, and reports the rule if it drops any. */
  private withoutForgotten<T extends DoViewChange | RecoveryResponse>(messages: readonly T[]): readonly T[] {
    const counted = this.counted(messages);
    if (counted.length < messages.length) this.world.rule('ignoreForgotten');
    return counted;
  }

  // Timers.

  /**
   * A backup waits to hear from its primary. A primary or a recovering replica periodically resends messages that may
   * have been lost.
   */
  private setTimers(host: Node): void {
    const isBackup = host.server.status === 'normal' && !this.isPrimary(host);
    this.world.clearTimer(isBackup ? 'heartbeat' : 'election');
    this.world.setTimer(isBackup ? 'election' : 'heartbeat');
  }

  interval(host: Node): void {
    const { id, server } = host;
    this.world.setTimer('heartbeat');
    if (server.status === 'recovering') {
      this.world.rule('repeatRecovery');
      if (this.isMajority(this.counted(server.responses).length)) this.world.rule('awaitPrimary');
      this.sendRecovery(host);
    } else if (server.status === 'viewChange') {
      this.sendStartViewChange(host);
      if (this.isWanted(host)) this.doViewChange(host);
    } else {
      const { view, commit, log, prepared } = server;
      for (const to of this.others(host)) {
        if ((prepared[to] ?? 0) < opNumberOf(log)) this.sendPrepare(host, to);
        else this.world.send({ type: 'Commit', id: 0, from: id, to, view, commit });
      }
    }
  }

  durable(): ViewstampedTypes['durable'] {
    return {};
  }

  summary({ status, server }: Node): ReplicaSummary {
    const { status: phase, view, log: entries, commit, prepared, startViewChanges, doViewChanges, responses } = server;
    const heard = startViewChanges.length + doViewChanges.length + responses.length;
    const counted = { startViewChanges, doViewChanges, responses };
    return { status, phase, view, entries, commit, prepared, heard, counted };
  }

  private primaryOf(view: number): ServerId {
    return primaryOf(view, this.world.cluster.hosts.length);
  }

  private isPrimary({ id, server }: Node): boolean {
    return server.status === 'normal' && this.primaryOf(server.view) === id;
  }
}

/** Whether `a` has the better log. The sender whose last normal view is later wins, and ties go to the longer log. */
const isLater = (a: DoViewChange, b: DoViewChange): boolean =>
  a.lastNormal === b.lastNormal ? a.log.length > b.log.length : a.lastNormal > b.lastNormal;
