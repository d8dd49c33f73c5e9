/** Detects a lack of progress while the servers are running and connected, and finds the reason. */
import { isQuorum, type ServerId, type Term } from '../../engine/cluster-model';
import type { RequestVoteResponse } from '../../engine/raft';
import { isLinkCut, type Microseconds, type SimulatedCluster, type Transition } from '../../engine/sim';
import { IgnoredAckDetector } from './ignored-ack-detector';
import { MistakeDetector } from './mistake-types';
import { applicableVoteRules } from './wrong-response-detector';

interface Candidacy {
  readonly server: ServerId;
  readonly term: Term;
}

/** A period without a leader that can reach a majority. */
interface LeaderlessPeriod {
  readonly since: Microseconds;
  readonly candidacies: Candidacy[];
  readonly refusals: Refusal[];
  /** When each server denied a vote to a candidate with a stale log, since it last started an election or voted. */
  readonly streaks: Map<ServerId, Microseconds[]>;
  /** Servers that kept denying such votes for longer than any election timeout, without starting an election. */
  readonly heldBack: Set<ServerId>;
  /** Whether vote requests or responses were lost or late, in which case no server is to blame for split votes. */
  isDisturbed: boolean;
}

interface Refusal extends Candidacy {
  readonly voter: ServerId;
  readonly votedFor: ServerId | null;
  readonly isBehind: boolean;
  readonly at: Microseconds;
}

/** It takes this many denied votes, or terms with a split vote, to blame a stall on them. */
const MIN_FAILED_ELECTIONS = 4;
/** A vote or vote request that takes longer than this counts as a network problem. */
const MAX_VOTE_LATENCY: Microseconds = 100_000;
/** A server may deny votes for this long after it has heard from a leader (§6). */
const MAX_STICKY_LEADER_TIME: Microseconds = 1_000_000;

export class StallDetector extends MistakeDetector {
  private readonly confirmations = new IgnoredAckDetector(this.notes);
  private gap: LeaderlessPeriod | null = null;
  /** When a candidate received the votes of a majority. */
  private readonly victories = new Map<ServerId, { readonly term: Term; readonly at: Microseconds }>();
  private readonly votes = new Map<string, Set<ServerId>>();
  /** For each server that hasn't reacted to a request yet, when the first such request was sent. */
  private readonly waiting = new Map<ServerId, Microseconds>();
  private readonly alive = new Set<ServerId>();

  see(transition: Transition, cluster: SimulatedCluster): void {
    const { server, action, at, after, before } = transition;
    this.silence(transition, cluster);
    if (action !== null) {
      // A crash or a partition excuses a lack of progress, so measuring starts again after each outside action.
      this.close(at, cluster);
      this.gap = null;
      this.victories.clear();
      this.confirmations.clear(at);
      return;
    }
    if (server === null || before === null || after === null) return;
    this.confirmations.see(transition, cluster);
    this.victory(transition, cluster);
    const hasLeader = cluster.hosts.some(
      ({ id, status, server: one }) => status === 'up' && one.role === 'leader' && reachesMajority(id, cluster),
    );
    if (hasLeader) {
      this.close(at, cluster);
      this.gap = null;
      return;
    }
    this.gap ??= {
      since: at,
      candidacies: [],
      refusals: [],
      streaks: new Map(),
      heldBack: new Set(),
      isDisturbed: false,
    };
    this.elections(this.gap, transition, cluster);
  }

  override end(at: Microseconds, cluster: SimulatedCluster): void {
    this.close(at, cluster);
    this.confirmations.clear(at);
    const silent = [...this.waiting].filter(([server, since]) => this.isStuck(server, since, at, cluster));
    this.reportSilentServers(silent, at);
  }

  private elections(gap: LeaderlessPeriod, { events, flight, kind, at }: Transition, cluster: SimulatedCluster): void {
    const { candidacies, streaks } = gap;
    const isSlow = kind === 'deliver' && flight !== null && at - flight.sentAt > MAX_VOTE_LATENCY;
    if (isSlow && isVote(flight.packet.type)) gap.isDisturbed = true;
    for (const event of events) {
      if (event.type === 'lose') {
        const { packet } = event.flight;
        const isNear =
          cluster.hosts[packet.to - 1]?.status === 'up' && !isLinkCut(cluster.network, packet.from, packet.to);
        if (isNear && isVote(packet.type)) gap.isDisturbed = true;
      }
      if (event.type !== 'send') continue;
      const { packet } = event.flight;
      if (packet.type === 'RequestVote') {
        const { term, from: server } = packet;
        streaks.delete(server);
        if (!candidacies.some((one) => one.server === server && one.term === term)) candidacies.push({ server, term });
      } else if (packet.type === 'RequestVoteResponse') {
        if (packet.voteGranted) streaks.delete(packet.from);
        else this.refused(gap, packet, at, cluster);
      }
    }
  }

  private refused(
    { refusals, streaks, heldBack }: LeaderlessPeriod,
    { from, to, re, term }: RequestVoteResponse,
    at: Microseconds,
    { hosts }: SimulatedCluster,
  ): void {
    const request = this.notes.messages.get(re);
    const { before, after } = this.notes.receipts.get(re) ?? {};
    if (request?.type !== 'RequestVote' || request.term !== term || !before || after?.currentTerm !== term) return;
    const isBehind = [before, after].some((state) =>
      applicableVoteRules(hosts[from - 1], state, request).includes('refuseStaleLog'),
    );
    refusals.push({ server: to, term, voter: from, votedFor: after.votedFor, isBehind, at });
    if (!isBehind) return;
    const streak = [...(streaks.get(from) ?? []), at];
    streaks.set(from, streak);
    if (streak.length >= MIN_FAILED_ELECTIONS && at - streak[0] >= this.notes.patience / 2) heldBack.add(from);
  }

  /** Reports why there was no leader, if the period without one lasted too long. */
  private close(at: Microseconds, cluster: SimulatedCluster): void {
    const { gap, notes } = this;
    if (gap === null || at - gap.since < this.notes.patience) return;
    const { since, candidacies, refusals, heldBack, isDisturbed } = gap;
    const lasted = (at - since) / 1000;
    const namesOf = (servers: readonly ServerId[]) => [...new Set(servers)].sort((a, b) => a - b).map(notes.name);
    const stood = candidacies.map(({ server }) => server);
    const up = cluster.hosts
      .filter(({ id, status }) => status === 'up' && reachesMajority(id, cluster))
      .map(({ id }) => id);
    if (stood.length === 0) {
      const isKnown = up.length > 0 && up.every((id) => notes.coverage.has(id, 'role'));
      if (isKnown && this.alive.size > 0) notes.reportMistake(since, { type: 'nobodyStands', lasted });
      return;
    }
    const groundless = refusals.filter(
      ({ votedFor, term, isBehind, at: refusedAt }) =>
        !isBehind &&
        (votedFor === null || notes.hasNotStood(votedFor, term)) &&
        refusedAt - since > MAX_STICKY_LEADER_TIME,
    );
    if (groundless.length >= MIN_FAILED_ELECTIONS) {
      const candidates = namesOf(groundless.map(({ server }) => server));
      const servers = namesOf(groundless.map(({ voter }) => voter));
      notes.reportMistake(groundless[0].at, { type: 'refusedVotes', lasted, servers, candidates });
      return;
    }
    const kept = up.find((id) => heldBack.has(id));
    if (kept !== undefined) {
      const candidates = namesOf(refusals.flatMap((one) => (one.voter === kept && one.isBehind ? [one.server] : [])));
      notes.reportMistake(since, { type: 'timerReset', lasted, server: notes.name(kept), candidates });
      return;
    }
    const terms = [...new Set(candidacies.map(({ term }) => term))];
    const split = terms.filter((term) => candidacies.filter((one) => one.term === term).length > 1);
    if (!isDisturbed && split.length >= MIN_FAILED_ELECTIONS && split.length * 2 > terms.length) {
      notes.reportMistake(since, { type: 'splitVotes', lasted, terms: split.length, candidates: namesOf(stood) });
    }
  }

  private victory({ server, after, flight, kind, at }: Transition, cluster: SimulatedCluster): void {
    if (server === null || after === null) return;
    const victory = this.victories.get(server);
    if (after.role !== 'candidate' || (victory !== undefined && victory.term !== after.currentTerm)) {
      this.victories.delete(server);
    } else if (victory !== undefined && at - victory.at > this.notes.patience / 2) {
      const lasted = (at - victory.at) / 1000;
      const { name } = this.notes;
      this.notes.reportMistake(victory.at, {
        type: 'unawareOfVictory',
        server: name(server),
        term: victory.term,
        lasted,
      });
    }
    const packet = kind === 'deliver' ? (flight?.packet ?? null) : null;
    if (packet?.type !== 'RequestVoteResponse' || !packet.voteGranted || packet.term !== after.currentTerm) return;
    if (after.role !== 'candidate' || this.victories.has(server)) return;
    const key = `${server} ${packet.term}`;
    const votes = this.votes.get(key) ?? new Set([server]);
    this.votes.set(key, votes.add(packet.from));
    const { configuration } = cluster.hosts[server - 1].server;
    if (isQuorum(configuration, [...votes])) this.victories.set(server, { term: packet.term, at });
  }

  /** Detects a server that doesn't react to messages, as if it were waiting for a lock. */
  private silence({ server, events, action, at }: Transition, cluster: SimulatedCluster): void {
    if (action !== null) {
      const silent = [...this.waiting].filter(([id, since]) => this.isStuck(id, since, at, cluster));
      this.reportSilentServers(silent, at);
      this.waiting.clear();
      return;
    }
    if (server !== null) {
      const since = this.waiting.get(server);
      this.waiting.delete(server);
      this.alive.add(server);
      if (since !== undefined && this.isStuck(server, since, at, cluster))
        this.reportSilentServers([[server, since]], at);
    }
    for (const event of events) {
      if (event.type === 'lose' && event.reason !== 'loss') this.waiting.delete(event.flight.packet.to);
      if (event.type !== 'send') continue;
      const { from, to, type } = event.flight.packet;
      const isOpen = type === 'RequestVote' || type === 'AppendEntries' || type === 'InstallSnapshot';
      if (isOpen && !this.waiting.has(to) && !isLinkCut(cluster.network, from, to)) this.waiting.set(to, at);
    }
  }

  private isStuck(server: ServerId, since: Microseconds, at: Microseconds, { hosts }: SimulatedCluster): boolean {
    const { coverage } = this.notes;
    const reacts = coverage.receives(server, 'AppendEntries') || coverage.sends(server, 'AppendEntriesResponse');
    return reacts && at - since > this.notes.patience && hosts[server - 1]?.status === 'up' && this.alive.has(server);
  }

  private reportSilentServers(silent: readonly (readonly [ServerId, Microseconds])[], at: Microseconds): void {
    if (silent.length === 0) return;
    const since = Math.min(...silent.map(([, one]) => one));
    const servers = silent.map(([server]) => this.notes.name(server)).sort();
    this.notes.reportMistake(since, { type: 'silent', servers, lasted: (at - since) / 1000 });
  }
}

/** Whether a server could lead: it can exchange messages with a running majority. */
function reachesMajority(id: ServerId, { hosts, network }: SimulatedCluster): boolean {
  const near = hosts.filter(
    ({ id: other, status }) =>
      status === 'up' && (other === id || (!isLinkCut(network, id, other) && !isLinkCut(network, other, id))),
  );
  return isQuorum(
    hosts[id - 1].server.configuration,
    near.map(({ id: other }) => other),
  );
}

const isVote = (type: string): boolean => type === 'RequestVote' || type === 'RequestVoteResponse';
