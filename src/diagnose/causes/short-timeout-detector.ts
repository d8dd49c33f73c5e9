import type { ServerId, Term } from '../../engine/cluster-model';
import type { Message } from '../../engine/raft';
import type { Microseconds, SimulatedCluster, Transition } from '../../engine/sim';
import { MistakeDetector } from './mistake-types';

/** Assume that a server responds to a message within this time. */
const MAX_HANDLER_TIME: Microseconds = 100_000;

/** Fewer elections than this against a healthy leader could be a coincidence. */
const MIN_UNPROVOKED_ELECTIONS = 4;

/** How long a server waited for its leader before it started an election. */
interface Wait {
  readonly server: ServerId;
  readonly waited: Microseconds;
  readonly at: Microseconds;
  /** Whether the leader was still the leader, and the server had received its latest heartbeat. */
  readonly isUnprovoked: boolean;
}

/** Compares how long servers wait for their leader with how often leaders send heartbeats (§5.2). */
export class ShortTimeoutDetector extends MistakeDetector {
  /** When each server last accepted a message from its leader. */
  private readonly lastLeaderContact = new Map<
    ServerId,
    { readonly term: Term; readonly at: Microseconds; readonly request: Message | undefined }
  >();
  /** When a leader last sent an AppendEntries to a server, by leader, follower, and term. */
  private readonly sent = new Map<string, Microseconds>();
  /** For each candidate, the leader whose messages it hasn't answered, when that began, and how many there were. */
  private readonly ignored = new Map<
    ServerId,
    { readonly leader: ServerId; readonly term: Term; readonly since: Microseconds; readonly times: number }
  >();
  private readonly intervals: Microseconds[] = [];
  private readonly waits: Wait[] = [];

  see({ server, kind, flight, before, after, at }: Transition, { hosts }: SimulatedCluster): void {
    if (server !== null && kind === 'deliver' && flight?.packet.type === 'AppendEntries') {
      const { from: leader, term } = flight.packet;
      const known = this.ignored.get(server);
      const isSame = known?.leader === leader && known.term === term;
      if (term === before?.currentTerm && after?.role === 'candidate')
        this.ignored.set(server, isSame ? { ...known, times: known.times + 1 } : { leader, term, since: at, times: 1 });
    }
    if (server === null) return;
    for (const packet of this.notes.sent) {
      if (packet.type === 'AppendEntriesResponse') this.ignored.delete(server);
      if (packet.type === 'RequestVote') this.stand(server, packet.term, at);
      if (packet.type === 'AppendEntriesResponse' && packet.success)
        this.lastLeaderContact.set(server, { term: packet.term, at, request: this.notes.messages.get(packet.re) });
      if (packet.type === 'RequestVote') {
        const heard = this.lastLeaderContact.get(server);
        // The target of a leadership transfer does not wait for a timeout.
        if (heard?.term === packet.term - 1 && !packet.transfer)
          this.waits.push({ server, waited: at - heard.at, at, isUnprovoked: this.isLatest(heard.request, hosts) });
        this.lastLeaderContact.delete(server);
      }
      if (packet.type !== 'AppendEntries') continue;
      const key = `${server} ${packet.to} ${packet.term}`;
      const last = this.sent.get(key);
      // Only heartbeats show the interval: messages with entries are sent as soon as a client's command arrives.
      if (last !== undefined && packet.entries.length === 0) this.intervals.push(at - last);
      this.sent.set(key, at);
    }
  }

  /** Whether the request is a heartbeat, is the last one sent to that server, and came from a current leader. */
  private isLatest(request: Message | undefined, hosts: SimulatedCluster['hosts']): boolean {
    if (request?.type !== 'AppendEntries' || request.entries.length > 0) return false;
    const { id, from, to, term } = request;
    const { status, server } = hosts[from - 1];
    const isLeading = status === 'up' && server.role === 'leader' && server.currentTerm === term;
    return (
      isLeading && this.notes.sentAt.has(id) && this.sent.get(`${from} ${to} ${term}`) === this.notes.sentAt.get(id)
    );
  }

  /** Detects a server that ignored two or more messages from its leader and then started the next term's election. */
  private stand(server: ServerId, next: Term, at: Microseconds): void {
    const { leader, term, since, times } = this.ignored.get(server) ?? { leader: 0, term: 0, since: at, times: 0 };
    this.ignored.delete(server);
    if (!this.notes.coverage.sends(server, 'AppendEntriesResponse')) return;
    if (times < 2 || term !== next - 1 || at - since < MAX_HANDLER_TIME || leader === server) return;
    const { name } = this.notes;
    this.notes.reportMistake(since, { type: 'ignoredLeader', server: name(server), leader: name(leader), term });
  }

  override end(): void {
    const interval = this.intervals.sort((a, b) => a - b)[this.intervals.length >> 1] ?? 0;
    const short = this.waits.filter(({ waited }) => waited < interval * 0.8);
    const barely = this.waits.filter(({ waited }) => waited < interval);
    const unprovoked = this.waits.filter(({ isUnprovoked }) => isUnprovoked);
    const isRule =
      (unprovoked.length >= MIN_UNPROVOKED_ELECTIONS && unprovoked.length * 2 > this.waits.length) ||
      barely.length >= MIN_UNPROVOKED_ELECTIONS;
    if (short.length < 2 && !isRule) return;
    const { server, waited, at } = short[0] ?? barely[0] ?? unprovoked[0];
    const name = this.notes.name(server);
    this.notes.reportMistake(at, {
      type: 'impatient',
      server: name,
      waited: waited / 1000,
      interval: interval > waited ? interval / 1000 : null,
    });
  }
}
