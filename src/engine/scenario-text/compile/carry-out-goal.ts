/** Carries out the lines that name a result, such as `elect` and `copy`, by whatever messages it takes. */

import { isMember, type ServerId, type Term, termAt } from '../../cluster-model';
import { isCandidateUpToDate } from '../../raft';
import { isQuorum } from '../../raft/configuration';
import { isUpToDate } from '../../raft/log';
import { isServerToServerPacket } from '../../sim';
import { refuse } from '../scenario-errors';
import type { InstructionOf } from '../scenario-types';
import { forgetLeader } from './leader-contact';
import type { RunRecorder, Watch } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';
import type { UnsyncedDisks } from './unsynced-disks';
import { type NonVoter, voteObstacles } from './vote-obstacles';

/**
 * How many elections `elect` may try. A candidate may need one to learn the latest term before it can win the next, and
 * a stale leader must be deposed first.
 */
const ELECTION_TRIES = 4;

export class GoalRunner {
  private readonly recorder: RunRecorder;
  private readonly servers: ScenarioServers;
  private readonly disks: UnsyncedDisks;
  private readonly isExact: boolean;

  constructor(recorder: RunRecorder, servers: ScenarioServers, disks: UnsyncedDisks, isExact: boolean) {
    this.recorder = recorder;
    this.servers = servers;
    this.disks = disks;
    this.isExact = isExact;
  }

  /** Makes these servers candidates, and stops with their vote requests in flight. */
  nominate(ids: readonly ServerId[]): void {
    if (ids.length === 0) return;
    this.withoutPreVote(() => {
      for (const server of ids) this.recorder.act({ type: 'expireTimer', server });
      this.recorder.settle({}, this.recorder.now + ids.length);
    });
  }

  elect({ server, by, term }: InstructionOf<'elect'>): void {
    const id = this.servers.standing(server);
    const hears = this.servers.audienceOf([id], by);
    const watch: Watch = {
      loses: (packet) => isServerToServerPacket(packet) && !hears(packet.to) && 'unsent',
      // The new leader's first heartbeats arrive, but nothing that would begin to repair a log.
      losesUnasked: (packet) =>
        (packet.type === 'AppendEntries' &&
          packet.entries.length > 0 &&
          packet.term >= this.servers.termOf(packet.to)) ||
        (packet.type === 'AppendEntriesResponse' && !packet.success && packet.term === this.servers.termOf(id)),
    };
    this.recorder.settle(watch);
    forgetLeader(this.recorder, this.isExact);
    if (term !== null) this.raiseTerm(id, term, hears);
    for (let tries = term === null ? ELECTION_TRIES : 1; tries > 0; tries--) {
      this.recorder.fire(
        id,
        this.disks.endingEarly(watch, () => this.servers.leads(id)),
      );
      if (this.servers.leads(id)) return;
    }
    this.refuseElection(id, hears);
  }

  /** Explains why a candidate can't win, and suggests changes only if together they would give it a majority. */
  private refuseElection(id: ServerId, hears: (id: ServerId) => boolean): never {
    const { servers } = this;
    const { log, configuration } = servers.host(id).server;
    const willing = this.recorder.cluster.hosts.flatMap(({ id: other, server }) =>
      isMember(configuration, other) && isUpToDate(log.term, log.index, server.log) ? other : [],
    );
    const isReachable = (other: ServerId) =>
      other === id || !(servers.silenceOf(id, other) || servers.isBlockedBetween(id, other));
    const asked = willing.filter((other) => other === id || hears(other));
    const all = servers.absencesBetween(id, asked);
    const enough = all.findIndex((_, i) => {
      const remaining = all.slice(i + 1).map(({ type }) => type);
      const returns = (other: ServerId) =>
        !servers.absencesBetween(id, [other]).some(({ type }) => remaining.includes(type));
      return isQuorum(configuration, asked.filter(returns));
    });
    const absences = all.slice(0, enough + 1);
    // If asking every server wouldn't be enough, what matters is how the others would vote.
    const isAskingEnough = absences.length > 0 || isQuorum(configuration, willing.filter(isReachable));
    const obstacles = voteObstacles(log, this.nonVoters(id, isAskingEnough ? hears : () => true));
    return refuse({ type: 'cannotWin', server: servers.name(id), obstacles, absences });
  }

  /** Isolates the server and lets it time out until its next election will be for `term`. */
  private raiseTerm(id: ServerId, term: Term, hears: (id: ServerId) => boolean): void {
    const { recorder } = this;
    if (this.servers.leads(id))
      refuse({ type: 'stillLeads', server: this.servers.name(id), term: this.servers.termOf(id) });
    const ahead = recorder.cluster.hosts.find(
      ({ id: other, server }) =>
        (other === id ? server.currentTerm >= term : server.currentTerm > term) &&
        hears(other) &&
        this.servers.silenceOf(id, other) === null,
    );
    if (ahead)
      refuse({ type: 'termPassed', server: this.servers.name(ahead.id), term, later: this.servers.termOf(ahead.id) });
    if (this.servers.termOf(id) === term - 1) return;
    this.withoutPreVote(() => {
      recorder.act({ type: 'isolate', server: id });
      for (let left = term - 1 - this.servers.termOf(id); left > 0; left--) this.recorder.fire(id, {});
      recorder.act({ type: 'rejoin', server: id });
    });
  }

  /** Turns PreVote off during `work`, because it would keep a server from raising its term. */
  private withoutPreVote(work: () => void): void {
    const { recorder } = this;
    const { options } = recorder.cluster;
    if (options.preVote) recorder.setUp({ type: 'setOptions', options: { ...options, preVote: false } }, 'trick');
    work();
    if (options.preVote) recorder.setUp({ type: 'setOptions', options });
  }

  private nonVoters(id: ServerId, hears: (id: ServerId) => boolean): NonVoter[] {
    const { log, configuration } = this.servers.host(id).server;
    const { term: lastLogTerm, index: lastLogIndex } = log;
    return this.recorder.cluster.hosts.flatMap(({ id: other, server }): NonVoter[] => {
      if (!isMember(configuration, other)) return [];
      const name = this.servers.name(other);
      const silence = hears(other) ? this.servers.silenceOf(id, other) : 'notAsked';
      if (silence !== null) return [{ name, cause: silence }];
      return isCandidateUpToDate(server, { lastLogTerm, lastLogIndex }) ? [] : [{ name, cause: server.log }];
    });
  }

  copy({ server, to, upTo }: InstructionOf<'copy'>): void {
    const { recorder } = this;
    const id = this.servers.leading(server);
    const { log } = this.servers.host(id).server;
    const last = upTo ?? log.index;
    if (last > log.index) refuse({ type: 'noSuchEntry', server: this.servers.name(id), index: last });
    const followers = this.servers.ids(to).filter((other) => other !== id);
    const hasEnough = (other: ServerId) => termAt(this.servers.host(other).server.log, last) === termAt(log, last);
    const watch: Watch = {
      loses: (packet) =>
        isServerToServerPacket(packet) && packet.to !== id && !followers.includes(packet.to) && 'unsent',
      losesUnasked: (packet) =>
        packet.type === 'AppendEntries' && packet.entries.some(({ index }) => index > last) && hasEnough(packet.to),
    };
    const { options } = recorder.cluster;
    // Send one entry per message, so that the copy can stop at any index.
    if (last < log.index) recorder.setUp({ type: 'setOptions', options: { ...options, batchMax: 1 } }, 'trick');
    this.recorder.fire(
      id,
      this.disks.endingEarly(watch, () => followers.every(hasEnough)),
    );
    if (last < log.index) recorder.setUp({ type: 'setOptions', options });
    const missed = followers.filter((other) => this.servers.silenceOf(id, other) || !hasEnough(other));
    if (missed.length === 0) return;
    const [leader, other] = [id, missed[0]].map(this.servers.name);
    if (!this.servers.leads(id)) refuse({ type: 'deposed', server: leader, term: this.servers.termOf(id) });
    refuse(this.servers.absencesBetween(id, missed)[0] ?? { type: 'notCopied', server: leader, other });
  }
}
