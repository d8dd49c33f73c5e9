/** How the coordinator and the participants act. */

import type { ServerId } from '../../cluster-model';
import type { ParticipantVoteAction } from '../../sim';
import { type ClientCommandOf, hostClockTime, type Protocol, type ServerHost, type WorldContext } from '../../sim';
import { assertNever } from '../../utils';
import { isRequestObsolete, isSameRequest, NonRaftProtocolBase } from '../client-request-dedup';
import type { WriteRequest } from '../protocol-definition';
import {
  appendTwoPhaseRecord,
  bootTwoPhaseServer,
  COORDINATOR_ID,
  type CommitOrAbort,
  type OpenTransaction,
  type OutcomeInquiry,
  type PrepareRequest,
  type TransactionId,
  type TwoPhaseCommitTypes,
  type TwoPhaseDecisionMessage,
  type TwoPhaseDisk,
  type TwoPhaseMessage,
  type TwoPhaseRecordType,
  type TwoPhaseServer,
  type TwoPhaseServerSummary,
  transactionOutcomeIn,
  twoPhaseDiskOf,
  type VoteResponse,
} from './server';

type Node = ServerHost<TwoPhaseCommitTypes>;
type Command = ClientCommandOf<TwoPhaseCommitTypes>;

export const createTwoPhaseCommit = (world: WorldContext<TwoPhaseCommitTypes>): Protocol<TwoPhaseCommitTypes> =>
  new TwoPhaseCommitProtocol(world);

class TwoPhaseCommitProtocol extends NonRaftProtocolBase<TwoPhaseCommitTypes> implements Protocol<TwoPhaseCommitTypes> {
  receive(host: Node, message: TwoPhaseMessage): void {
    switch (message.type) {
      case 'Prepare':
        this.prepare(host, message);
        return;
      case 'Vote':
        this.countVote(host, message);
        return;
      case 'Commit':
      case 'Abort':
        this.learn(host, message);
        return;
      case 'Ack':
        this.countAck(host, message.transaction, message.from);
        return;
      case 'Inquiry':
        this.answerInquiry(host, message);
        return;
      default:
        assertNever(message);
    }
  }

  /**
   * Tells a participant that asks how a transaction ended. Any server that knows the outcome may answer, not just the
   * coordinator (Bernstein, Hadzilacos, and Goodman 1987, §7.4).
   */
  private answerInquiry(host: Node, { transaction, from }: OutcomeInquiry): void {
    const { server } = host;
    const hasVoted =
      this.isOver(server, transaction) || server.promised.some((each) => each.transaction === transaction);
    // The transaction cannot have committed without this participant's yes, so it is safe to abort it.
    if (host.id !== COORDINATOR_ID && !hasVoted) {
      this.world.rule('callOff');
      this.refuse(host, transaction, null);
    }
    const decision = transactionOutcomeIn(server.log, transaction);
    // A server that doesn't know the outcome stays silent, and the participant will ask again.
    if (decision === null) return;
    this.world.rule('answerInquiry');
    this.send(host, from, decision === 'commit' ? 'Commit' : 'Abort', transaction);
  }

  // The coordinator.

  request(host: Node, command: Command): void {
    const { server, id } = host;
    const { operation } = command;
    if (id !== COORDINATOR_ID) {
      this.world.answer(host, command, { type: 'redirect', leader: COORDINATOR_ID });
      return;
    }
    const known = server.answered.find((answered) => isSameRequest(answered, command));
    if (known !== undefined) {
      this.reply(host, command, known.transaction, known.decision);
      return;
    }
    const running = server.asked.map((asked) => asked.command);
    if (running.some((asked) => isSameRequest(asked, command))) return;
    if (isRequestObsolete(command, [...server.answered, ...running])) {
      this.world.rule('movedOn');
      return;
    }
    const transaction = ++server.last;
    const asked: OpenTransaction = { transaction, command, since: server.clock, yes: [], decision: null, acks: [] };
    server.asked = [...server.asked, asked];
    this.log(server, 'begin', transaction, operation);
    this.world.rule('askAll');
    this.world.persist();
    const oldest = server.asked[0].transaction;
    for (const to of this.participants()) {
      this.world.send({ type: 'Prepare', id: 0, from: id, to, transaction, write: operation, oldest });
    }
    if (host.electionAt === Number.POSITIVE_INFINITY) this.world.setTimer('election');
  }

  private countVote(host: Node, { transaction, from, yes }: VoteResponse): void {
    const asked = host.server.asked.find((each) => each.transaction === transaction);
    if (asked === undefined || asked.decision !== null || asked.yes.includes(from)) return;
    if (!yes) {
      this.world.rule('abortOnNo');
      this.decide(host, asked, 'abort');
      return;
    }
    const more: OpenTransaction = { ...asked, yes: [...asked.yes, from] };
    this.replace(host.server, more);
    if (more.yes.length < this.participants().length) return;
    this.world.rule('commitWhenAll');
    this.decide(host, more, 'commit');
  }

  /**
   * The decision takes effect once it's on disk. Unless `persistFirst` is off, no server or client hears about it
   * before then.
   */
  private decide(host: Node, asked: OpenTransaction, decision: CommitOrAbort): void {
    const { server } = host;
    const { transaction, command } = asked;
    this.log(server, decision, transaction, command.operation);
    this.replace(server, { ...asked, decision });
    const { client, serial, oldest } = command;
    // Forget the outcomes of the requests that this client has stopped retrying.
    const open = server.answered.filter((answered) => !isRequestObsolete(answered, [command]));
    server.answered = [...open, { client, serial, oldest, transaction, decision }];
    server.deciding = [...server.deciding, { type: 'decide', id: String(transaction), value: decision }];
    this.world.persist();
    this.announce(host, transaction, decision);
    this.reply(host, command, transaction, decision);
    this.setTimers(host);
  }

  private announce(host: Node, transaction: TransactionId, decision: CommitOrAbort): void {
    const { acks } = host.server.asked.find((each) => each.transaction === transaction) as OpenTransaction;
    for (const to of this.participants()) {
      if (!acks.includes(to)) this.send(host, to, decision === 'commit' ? 'Commit' : 'Abort', transaction);
    }
  }

  private countAck(host: Node, transaction: TransactionId, from: ServerId): void {
    const { server } = host;
    const asked = server.asked.find((each) => each.transaction === transaction);
    if (asked === undefined || asked.decision === null || asked.acks.includes(from)) return;
    const more: OpenTransaction = { ...asked, acks: [...asked.acks, from] };
    this.replace(server, more);
    if (more.acks.length < this.participants().length) return;
    // This needs no disk write, because sending the decision again after a crash is harmless.
    this.world.rule('forget');
    this.log(server, 'end', transaction, null);
    server.asked = server.asked.filter((each) => each !== more);
    this.setTimers(host);
  }

  // Participants.

  private prepare(host: Node, { transaction, write, from, oldest }: PrepareRequest): void {
    const { server } = host;
    if (oldest > server.oldest) {
      server.oldest = oldest;
      server.over = server.over.filter((each) => each >= oldest);
    }
    if (this.isOver(server, transaction)) return;
    const isPromised = server.promised.some((each) => each.transaction === transaction);
    const isLocked = server.promised.some((each) => each.transaction !== transaction && each.write.key === write.key);
    const yes = isPromised || !(isLocked || server.refuses);
    if (!yes) {
      if (isLocked) this.world.rule('keyLocked');
      this.refuse(host, transaction, write);
    } else if (!isPromised) {
      server.promised = [...server.promised, { transaction, write }];
      this.log(server, 'prepared', transaction, write);
      this.world.persist();
      this.world.setTimer('election');
    }
    this.world.rule(yes ? 'voteYes' : 'voteNo');
    this.world.send({ type: 'Vote', id: 0, from: host.id, to: from, transaction, yes });
  }

  private learn(host: Node, { type, transaction, from }: TwoPhaseDecisionMessage): void {
    if (!this.isOver(host.server, transaction)) {
      this.world.rule('obey');
      this.end(host, transaction, type === 'Commit' ? 'commit' : 'abort');
    }
    if (from === COORDINATOR_ID) this.send(host, from, 'Ack', transaction);
  }

  private end(host: Node, transaction: TransactionId, outcome: CommitOrAbort): void {
    const { server } = host;
    const promise = server.promised.find((each) => each.transaction === transaction);
    this.world.emit({ type: 'decide', id: String(transaction), value: outcome });
    this.close(server, transaction, outcome, promise?.write ?? null);
    if (promise === undefined) return;
    server.promised = server.promised.filter((each) => each !== promise);
    if (outcome === 'commit') server.values = { ...server.values, [promise.write.key]: promise.write.value };
    if (server.promised.length === 0) this.world.clearTimer('election');
  }

  /** Aborts the transaction on this participant, whatever arrives later. The abort takes effect once it's on disk. */
  private refuse({ server }: Node, transaction: TransactionId, write: WriteRequest | null): void {
    server.deciding = [...server.deciding, { type: 'decide', id: String(transaction), value: 'abort' }];
    this.close(server, transaction, 'abort', write);
  }

  private close(
    server: TwoPhaseServer,
    transaction: TransactionId,
    outcome: CommitOrAbort,
    write: WriteRequest | null,
  ): void {
    server.over = [...server.over, transaction];
    this.log(server, outcome, transaction, write);
    this.world.persist();
  }

  private isOver(server: TwoPhaseServer, transaction: TransactionId): boolean {
    return transaction < server.oldest || server.over.includes(transaction);
  }

  // Timers.

  timeout(host: Node): void {
    const { server, id } = host;
    if (id === COORDINATOR_ID) {
      this.stopWaiting(host);
      return;
    }
    if (this.isOff('waitInDoubt')) {
      this.world.rule('breakPromise');
      for (const { transaction } of server.promised) this.end(host, transaction, 'abort');
      return;
    }
    this.world.rule('askAgain');
    this.inquire(host);
  }

  /** Asks every other server for the outcome of the transactions that this participant is in doubt about. */
  private inquire(host: Node): void {
    const { promised } = host.server;
    for (const { transaction } of promised) {
      for (const to of this.others(host)) this.send(host, to, 'Inquiry', transaction);
    }
    if (promised.length > 0) this.world.setTimer('election');
  }

  /** Decides the transactions for which a participant hasn't voted in time. */
  private stopWaiting(host: Node): void {
    const { cluster } = this.world;
    const { server } = host;
    const silenceIsYes = this.isOff('needAllVotes');
    const overdue = (asked: OpenTransaction): boolean =>
      asked.decision === null && server.clock - asked.since >= cluster.timing.electionMin;
    for (const asked of server.asked.filter(overdue)) {
      this.world.rule(silenceIsYes ? 'silenceIsYes' : 'abortOnSilence');
      this.decide(host, asked, silenceIsYes ? 'commit' : 'abort');
    }
    this.setTimers(host);
  }

  /** Resends the decisions that some participant hasn't acknowledged. */
  interval(host: Node): void {
    this.world.rule('repeatDecision');
    for (const { transaction, decision } of host.server.asked) {
      if (decision !== null) this.announce(host, transaction, decision);
    }
    this.setTimers(host);
  }

  /** The coordinator uses the election timer to wait for votes, and the heartbeat timer to repeat decisions. */
  private setTimers(host: Node): void {
    const { asked } = host.server;
    if (asked.every(({ decision }) => decision !== null)) this.world.clearTimer('election');
    else if (host.electionAt === Number.POSITIVE_INFINITY) this.world.setTimer('election');
    if (asked.every(({ decision }) => decision === null)) this.world.clearTimer('heartbeat');
    else if (host.heartbeatAt === Number.POSITIVE_INFINITY) this.world.setTimer('heartbeat');
  }

  // Crashes and disks.

  restart(host: Node): void {
    const { refuses } = host.server;
    host.server = bootTwoPhaseServer(host.id, host.durable, hostClockTime(host, this.world.now));
    host.server.refuses = refuses;
  }

  begin(host: Node, isRestart: boolean): void {
    if (!isRestart) return;
    const { server } = host;
    if (host.id !== COORDINATOR_ID) {
      if (server.promised.length > 0) {
        this.world.rule('stillInDoubt');
        this.inquire(host);
      }
      return;
    }
    if (server.asked.length > 0) this.world.rule('recover');
    for (const asked of server.asked) {
      // With no decision on disk, no participant can have been told to commit.
      if (asked.decision === null) this.decide(host, asked, 'abort');
      else this.announce(host, asked.transaction, asked.decision);
    }
    this.setTimers(host);
  }

  durable({ server }: Node): TwoPhaseDisk {
    return twoPhaseDiskOf(server);
  }

  stored({ server }: Node): void {
    for (const event of server.deciding) this.world.emit(event);
    server.deciding = [];
  }

  // Clients and actions.

  override takesRequests({ id }: Node): boolean {
    return id === COORDINATOR_ID;
  }

  override act(action: ParticipantVoteAction, host: Node | null): void {
    if (host !== null) host.server.refuses = action.refuses;
  }

  summary({ id, status, server }: Node): TwoPhaseServerSummary {
    const { log, asked, promised, values } = server;
    return { status, isAppointed: id === COORDINATOR_ID, records: log, asked, promised, values };
  }

  private participants(): readonly ServerId[] {
    return this.world.cluster.hosts.filter(({ id }) => id !== COORDINATOR_ID).map(({ id }) => id);
  }

  private replace(server: TwoPhaseServer, asked: OpenTransaction): void {
    server.asked = server.asked.map((each) => (each.transaction === asked.transaction ? asked : each));
  }

  private log(
    server: TwoPhaseServer,
    type: TwoPhaseRecordType,
    transaction: TransactionId,
    write: WriteRequest | null,
  ): void {
    server.log = appendTwoPhaseRecord(server.log, type, transaction, write);
  }

  private send(
    host: Node,
    to: ServerId,
    type: 'Commit' | 'Abort' | 'Ack' | 'Inquiry',
    transaction: TransactionId,
  ): void {
    this.world.send({ type, id: 0, from: host.id, to, transaction });
  }

  private reply(host: Node, command: Command, transaction: TransactionId, decision: CommitOrAbort): void {
    const { value } = command.operation;
    const ok = decision === 'commit';
    this.world.answer(host, command, { type: 'done', index: transaction, value: ok ? value : null, ok });
  }
}
