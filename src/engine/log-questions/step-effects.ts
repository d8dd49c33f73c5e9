/** What a step's lines did to the cluster. It comes from the simulation, so it shows authors how we read their lines. */
import type { LogIndex, ServerId } from '../cluster-model';
import type { CompiledScenario } from '../scenario-text';
import {
  advanceCluster,
  createRaftCluster,
  isLinkCut,
  isServerToServerPacket,
  type Microseconds,
  moveAt,
  type Transition,
} from '../sim';
import { clientDeedsIn, type Deed, deedsIn } from './happenings';

type LinkChange = 'cutOff' | 'cutOneWay' | 'reconnected' | 'hold' | 'release' | 'drop' | 'duplicate';

type Effect =
  | { readonly type: 'deed'; readonly deed: Deed }
  | { readonly type: 'votes'; readonly candidate: string }
  | { readonly type: 'stores'; readonly index: LogIndex }
  | { readonly type: 'heartbeats' }
  | { readonly type: LinkChange; readonly others: readonly string[] };

export type StepEffect = Effect & { readonly servers: readonly string[] };

/** `cuts[i][j]` tells whether server i + 1 is unable to send to server j + 1. */
type Cuts = readonly (readonly boolean[])[];

/** The effects after `from`, up to and including `to`. */
export function stepEffectsOf(
  { run, unaskedLosses }: CompiledScenario,
  from: Microseconds,
  to: Microseconds,
): StepEffect[] {
  const nameOf = (id: ServerId) => run.config.names?.[id - 1] ?? `S${id}`;
  const cluster = createRaftCluster(run);
  const cutsNow = (): Cuts =>
    cluster.hosts.map(({ id }) =>
      cluster.hosts.map((other) => id !== other.id && isLinkCut(cluster.network, id, other.id)),
    );
  const told: { effect: Effect; servers: Set<ServerId> }[] = [];
  const tell = (id: ServerId, effect: Effect) => {
    const isSame = (other: Effect) => JSON.stringify(other) === JSON.stringify(effect);
    // A follower rejects every heartbeat until its log is repaired, but once is enough to say why.
    const isRejection = effect.type === 'deed' && effect.deed.what === 'refusesEntries';
    if (isRejection && told.some((one) => one.servers.has(id) && isSame(one.effect))) return;
    const last = told.at(-1);
    if (last && effect.type !== 'deed' && isSame(last.effect)) last.servers.add(id);
    else told.push({ effect, servers: new Set([id]) });
  };
  advanceCluster(cluster, run, from, () => undefined);
  let cuts = cutsNow();
  advanceCluster(cluster, run, to, (transition) => {
    const { action, at } = transition;
    if (action?.type === 'drop' && unaskedLosses.includes(action.message)) return;
    // One line can change several links. Only the end result is worth reporting.
    const rest = action && moveAt(run, at)?.actions.filter((next) => at < next.at && next.at <= to);
    if (action !== null && !rest?.length) {
      for (const [id, effect] of linkEffects(cuts, cutsNow(), nameOf)) tell(id, effect);
      cuts = cutsNow();
    }
    for (const [id, effect] of effectsIn(transition, nameOf)) tell(id, effect);
  });
  return told.map(({ effect, servers }) => ({ ...effect, servers: [...servers].sort().map(nameOf) }));
}

function* effectsIn(transition: Transition, nameOf: (id: ServerId) => string): Generator<[ServerId, Effect]> {
  const { server, action, events, before, after, rules } = transition;
  if (action?.type === 'hold' || action?.type === 'release')
    yield [action.from, { type: action.type, others: [nameOf(action.to)] }];
  if (action?.type === 'drop' || action?.type === 'duplicate') {
    const [packet] = events.flatMap((event) => ('flight' in event ? event.flight.packet : []));
    if (packet && isServerToServerPacket(packet))
      yield [packet.from, { type: action.type, others: [nameOf(packet.to)] }];
  }
  if (server !== null && before !== null && after !== null) {
    if (action?.type === 'expireTimer' && before.role === 'leader') yield [server, { type: 'heartbeats' }];
    for (const deed of deedsIn(transition, nameOf))
      yield [server, deed.what === 'votes' ? { type: 'votes', candidate: deed.candidate } : { type: 'deed', deed }];
    if (rules.includes('appendEntries') || (after.role === 'leader' && after.log.index > before.log.index))
      yield [server, { type: 'stores', index: after.log.index }];
  }
  for (const [id, deed] of clientDeedsIn(transition)) yield [id, { type: 'deed', deed }];
}

/**
 * Reports the changed links, starting with the server that has the most. A server is skipped if all of its changes have
 * already been reported.
 */
function* linkEffects(before: Cuts, after: Cuts, nameOf: (id: ServerId) => string): Generator<[ServerId, Effect]> {
  const all = [...after.keys()];
  const changeOf = (i: number, j: number): LinkChange | null => {
    if (after[i][j] === (before[i]?.[j] ?? false)) return null;
    if (!after[i][j]) return 'reconnected';
    return after[j][i] ? 'cutOff' : 'cutOneWay';
  };
  for (const type of ['reconnected', 'cutOff', 'cutOneWay'] as const) {
    const peers = all.map((i) => all.filter((j) => changeOf(i, j) === type));
    const order = all.toSorted((i, j) => peers[j].length - peers[i].length);
    for (const i of order) {
      const untold = peers[i].filter((j) => order.indexOf(j) > order.indexOf(i) || !peers[j].includes(i));
      // Leaving out the links that were already cut would suggest that they work.
      const others = type === 'cutOff' ? all.filter((j) => after[i][j] && after[j][i]) : untold;
      if (untold.length > 0) yield [i + 1, { type, others: others.map((j) => nameOf(j + 1)) }];
    }
  }
}
