import type { ServerId, Term } from '../../engine/cluster-model';
import type { Microseconds, Transition } from '../../engine/sim';
import { isMitLabRecording } from '../recordings';
import { MistakeDetector } from './mistake-types';

/**
 * The tests of MIT's Raft course wait ten seconds for a command. Its election tests, which send none, never keep one
 * leader this long.
 */
const MIN_EMPTY_LEADERSHIP: Microseconds = 7_000_000;

export class LeaderNeverAppendsDetector extends MistakeDetector {
  private hasEntries = false;
  private leader: { server: ServerId; term: Term; since: Microseconds; askedAt: Microseconds | null } | null = null;

  see({ server, after, action, kind, flight, at }: Transition): void {
    const sendsEntries = this.notes.sent.some(
      (packet) => packet.type === 'AppendEntries' && packet.prevLogIndex + packet.entries.length > 0,
    );
    this.hasEntries ||= sendsEntries || (after?.log.index ?? 0) > 0;
    const isDeposed = server === this.leader?.server && after?.role !== 'leader';
    if (isDeposed || action !== null) this.leader = null;
    if (server === null || after?.role !== 'leader') return;
    if (this.leader?.term !== after.currentTerm)
      this.leader = { server, term: after.currentTerm, since: at, askedAt: null };
    // Treat a delivery without a message as a client's request, because recordings have no message for those.
    if (kind === 'deliver' && flight === null) this.leader.askedAt ??= at;
  }

  override end(at: Microseconds): void {
    const { leader, notes } = this;
    if (leader === null || this.hasEntries || !notes.coverage.sends(leader.server, 'AppendEntries')) return;
    const { server, term, since, askedAt } = leader;
    const isAsked = askedAt !== null && at - askedAt >= this.notes.patience && notes.coverage.has(server, 'log');
    // The tracer for MIT's Raft lab cannot see clients' commands (calls of `Start`).
    if (!isAsked && !(isMitLabRecording(notes.recording) && at - since >= MIN_EMPTY_LEADERSHIP)) return;
    notes.reportMistake(since, {
      type: 'neverAppends',
      server: notes.name(server),
      term,
      isAsked,
      lasted: (at - since) / 1000,
    });
  }
}
