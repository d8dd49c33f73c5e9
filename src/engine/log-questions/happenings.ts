/** What happened in a run, as the lines of a short table. */
import type { LogIndex, ServerId, Term } from '../cluster-model';
import { MILLISECOND, type Microseconds, type Run, simulateRaftRun, type Transition } from '../sim';

type Deed =
  | { readonly what: 'timesOut' | 'leads' | 'follows' | 'crashes' | 'restarts' }
  | { readonly what: 'votes' | 'refuses'; readonly candidate: string }
  | { readonly what: 'commits'; readonly index: LogIndex };

export type Happening = Deed & { readonly ms: number; readonly server: string; readonly term: Term };

/** Elections, crashes and the commits of leaders, up to an instant. */
export function happeningsOf(run: Run, until: Microseconds): Happening[] {
  const nameOf = (id: ServerId) => run.config.names?.[id - 1] ?? `S${id}`;
  const all: Happening[] = [];
  simulateRaftRun(run, until, (transition) => {
    const { at, server, after } = transition;
    if (server === null || after === null) return;
    const facts = { ms: Math.round(at / MILLISECOND), server: nameOf(server), term: after.currentTerm };
    for (const deed of deedsIn(transition, nameOf)) all.push({ ...facts, ...deed });
  });
  return all;
}

function* deedsIn({ kind, before, after, events }: Transition, nameOf: (id: ServerId) => string): Generator<Deed> {
  if (before === null || after === null) return;
  if ((before.status === 'crashed') !== (after.status === 'crashed')) {
    yield { what: after.status === 'crashed' ? 'crashes' : 'restarts' };
    return;
  }
  if (kind === 'electionTimeout') yield { what: 'timesOut' };
  if (after.role !== before.role && after.role === 'leader') yield { what: 'leads' };
  if (after.role !== before.role && after.role === 'follower') yield { what: 'follows' };
  if (after.role === 'leader' && after.commitIndex > before.commitIndex)
    yield { what: 'commits', index: after.commitIndex };
  for (const event of events) {
    const packet = event.type === 'send' ? event.flight.packet : null;
    if (packet?.type !== 'RequestVoteResponse') continue;
    yield { what: packet.voteGranted ? 'votes' : 'refuses', candidate: nameOf(packet.to) };
  }
}
