/** What a move changed about the network or the timing, so that its sentence can leave out the rest. */
import { ETCD_TIMING, linksWithOwnQuality, moveAt, qualityOfLink, type Transition } from '../../sim';
import { clusterAt } from '../trace-operations';
import type { RaftTrace } from '../trace-types';
import { optionChanges } from './quorum-facts';
import type { PartialTransitionFacts, Setting } from './transition-fact-types';

const LINK_SETTINGS = ['latency', 'shape', 'loss', 'duplication'] as const;

export function settingFacts(trace: RaftTrace, { at, action }: Transition): PartialTransitionFacts {
  if (action?.type === 'setDisk' || action?.type === 'setRoundTrip') {
    const like = moveAt(trace.run, at)?.actions.filter((one) => one.action.type === action.type) ?? [];
    return { isOneOfSeveral: like.length > 1 && like.some((one) => one.at === at) };
  }
  if (action?.type !== 'setNetwork' && action?.type !== 'setLink' && action?.type !== 'setTiming') return {};
  const latest = moveAt(trace.run, at);
  const move = latest && at <= latest.to ? latest : { from: at, actions: [] };
  const before = clusterAt(trace, Math.max(0, move.from - 1));
  // The next call of `clusterAt` may advance this same cluster.
  const [network, { timing, electionTimeouts = {} }] = [{ ...before.network }, before];
  // If nothing changed, the sentence gives the first value.
  const sameOf = <One extends Setting>(all: readonly One[], isSame: (one: One) => boolean) =>
    all.every(isSame) ? all.slice(1) : all.filter(isSame);
  if (action.type === 'setTiming') {
    const { electionMin, electionMax, heartbeat } = action.timing;
    const asked = move.actions.map((one) => one.action);
    const resets = asked.some((one) => one.type === 'resetTimeout' && one.server in electionTimeouts);
    const isSame = {
      timeouts: !resets && electionMin === timing.electionMin && electionMax === timing.electionMax,
      heartbeat: heartbeat === timing.heartbeat,
    };
    const { preVote, checkQuorum } = asked.findLast((one) => one.type === 'setOptions')?.options ?? before.options;
    const isLikeEtcd = Object.entries(ETCD_TIMING).every(([name, time]) => Reflect.get(action.timing, name) === time);
    return {
      isEtcd: isLikeEtcd && preVote && checkQuorum,
      unchanged: sameOf(['timeouts', 'heartbeat'], (name) => isSame[name]),
      changes: asked.flatMap((one) => (one.type === 'setOptions' ? optionChanges(trace.run, one) : [])),
    };
  }
  const now = clusterAt(trace, at).network;
  const links = action.type === 'setLink' ? [action] : linksWithOwnQuality(network);
  const pairs = links.map(({ from, to }) => [qualityOfLink(network, from, to), qualityOfLink(now, from, to)]);
  if (action.type === 'setNetwork') pairs.push([network.quality, now.quality]);
  return {
    hasSites: network.sites !== undefined,
    unchanged: sameOf(LINK_SETTINGS, (name) =>
      pairs.every(([a, b]) => JSON.stringify(a[name]) === JSON.stringify(b[name])),
    ),
  };
}
