/** Moves that change a setting for the whole cluster. They override any server's or link's own setting. */
import type { ServerId } from '../engine/cluster-model';
import type { RaftOptions } from '../engine/raft';
import {
  type AnyAction,
  type LinkQuality,
  linksWithOwnQuality,
  qualityOfLink,
  type Site,
  setUpToHandOver,
  siteOf,
  type Timing,
} from '../engine/sim';
import type { AppStore } from './app-store';

export interface Link {
  readonly from: ServerId;
  readonly to: ServerId;
}

/** The cluster that the reader's next move starts from. Building on a script's tricks would make them permanent. */
const readersCluster = (store: AppStore) =>
  store.clusterAfter(setUpToHandOver(store.getState().session.trace.run, store.time() + 1).map(({ action }) => action));

/** The running timers follow suit, so that new timeouts apply even if the next move is to crash the leader. */
export function changeTiming(store: AppStore, change: Partial<Timing>, options?: Partial<RaftOptions>): void {
  const cluster = readersCluster(store);
  const { electionTimeouts, electionMins } = store.cluster();
  const settings: AnyAction[] = [{ type: 'setTiming', timing: { ...cluster.timing, ...change } }];
  if (options) settings.push({ type: 'setOptions', options: { ...(cluster.options as RaftOptions), ...options } });
  const hosts = change.electionMin === undefined ? [] : cluster.hosts;
  const resets = hosts.map(({ id }) => ({ type: 'resetTimeout', server: id }) as const);
  // A leader that waited out its old, longer interval could be deposed before it used the new one.
  const late = store
    .frame()
    .servers.filter(
      ({ role, timer }) =>
        role === 'leader' && timer !== null && timer.remaining > (change.heartbeat ?? timer.remaining),
    );
  const setUp = [
    ...resets.filter(({ server }) => server in { ...electionTimeouts, ...electionMins }),
    ...late.map(({ id }) => ({ type: 'expireTimer', server: id }) as const),
  ];
  if (setUp.length > 0 || settings.some((action) => store.refusal(action) === null))
    store.actTogether([...settings, ...resets], { setUp });
}

/** Whether a link takes the general latency, as opposed to half of a round trip between sites. */
export const isLocalLink = (sites: readonly Site[] | undefined, { from, to }: Link): boolean =>
  siteOf(sites, from) === siteOf(sites, to);

export function changeAllLinks(store: AppStore, change: Partial<LinkQuality>): void {
  const { network } = readersCluster(store);
  const setUp = linksWithOwnQuality(network).flatMap((link): AnyAction | [] => {
    const distance = isLocalLink(network.sites, link) ? {} : { latency: link.quality.latency };
    const quality = { ...link.quality, ...change, ...distance };
    return JSON.stringify(quality) === JSON.stringify(link.quality) ? [] : { type: 'setLink', ...link, quality };
  });
  store.actTogether([{ type: 'setNetwork', quality: { ...network.quality, ...change } }], { setUp });
}

export function changeLinks(store: AppStore, links: readonly Link[], change: Partial<LinkQuality>): void {
  const { network } = readersCluster(store);
  store.actTogether(
    links.map(({ from, to }) => ({
      type: 'setLink',
      from,
      to,
      quality: { ...qualityOfLink(network, from, to), ...change },
    })),
  );
}
