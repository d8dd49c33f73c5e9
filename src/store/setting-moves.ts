/** Moves that change a setting for the whole cluster. They override any server's or link's own setting. */
import type { ServerId } from '../engine/cluster-model';
import type { RaftOptions } from '../engine/raft';
import {
  type AnyAction,
  type AnyCluster,
  directedLinkIndex,
  type LinkQuality,
  linksWithOwnQuality,
  qualityOfLink,
  readersLastMove,
  type Site,
  settingOf,
  setUpToHandOver,
  siteOf,
  type Timing,
} from '../engine/sim';
import { type SettingChange, selectedOutage } from './app-state';
import type { AppStore } from './app-store';

export interface Link {
  readonly from: ServerId;
  readonly to: ServerId;
}

/** A change starts by handing the cluster over, because building on a script's tricks would make them permanent. */
const handingOver = (store: AppStore, time: number) =>
  setUpToHandOver(store.getState().session.trace.run, time + 1).map(({ action }) => action);

const FIRST = ['setTiming', 'setRoundTrip', 'setNetwork', 'setLink', 'setClients'];
const rankOf = ({ type }: AnyAction) => (FIRST.includes(type) ? FIRST.indexOf(type) : type === 'resetTimeout' ? 9 : 8);

/** The last action for each setting. The first one names the move, and timers restart once the timing is right. */
function latestOf(store: AppStore, actions: readonly AnyAction[]): AnyAction[] {
  const { run } = store.getState().session.trace;
  const keys = actions.map((action) => settingOf(action, run) ?? JSON.stringify(action));
  return actions.filter((_, i) => keys.lastIndexOf(keys[i]) === i).sort((a, b) => rankOf(a) - rankOf(b));
}

/** Records changes as one move at the play head. */
function record(store: AppStore, changes: readonly SettingChange[]): void {
  const { run } = store.getState().session.trace;
  const asked = new Set<string | null>();
  let [all, setUp]: AnyAction[][] = [[], []];
  for (const change of changes) {
    const move = change(store.clusterAfter([...handingOver(store, store.time()), ...all]));
    for (const action of move.actions) asked.add(settingOf(action, run));
    setUp = latestOf(store, [...setUp, ...(move.setUp ?? [])]);
    all = latestOf(store, [...all, ...(move.setUp ?? []), ...move.actions]);
  }
  // The caption names every kind of setting in the move, so one that the reader has put back must stay out of it.
  const overrides = setUp.map(({ type }): string => (type === 'setLink' ? 'setNetwork' : 'setTiming'));
  const isChange = (action: AnyAction) => overrides.includes(action.type) || store.refusal(action) !== 'noChange';
  const actions = all.filter((action) => asked.has(settingOf(action, run)) && isChange(action));
  if (setUp.length > 0 || actions.some((action) => action.type !== 'resetTimeout' && store.refusal(action) === null))
    store.actTogether(actions, { setUp });
}

/** The actions that would give any cluster these settings, as far as the controls in Timing go. */
function settingsOf({ timing, options, electionTimeouts, network, clients, hosts }: AnyCluster, rules = options) {
  const { preVote, checkQuorum } = options as RaftOptions;
  const [{ interval = 0, steady = undefined } = {}] = clients;
  const ids = hosts.map(({ id }) => id);
  const ofLink = (from: ServerId, to: ServerId): AnyAction => {
    const quality = network.links[directedLinkIndex(from, to)];
    return quality ? { type: 'setLink', from, to, quality } : { type: 'resetLink', from, to };
  };
  const ofServer = (server: ServerId): AnyAction => {
    const timeout = electionTimeouts?.[server];
    return timeout ? { type: 'setElectionTimeout', server, timeout } : { type: 'resetTimeout', server };
  };
  return [
    { type: 'setTiming', timing },
    { type: 'setOptions', options: { ...(rules as RaftOptions), preVote, checkQuorum } },
    { type: 'setNetwork', quality: network.quality },
    { type: 'setClients', interval, ...(steady && { steady }) },
    ...(network.roundTrips ?? []).map((trip) => ({ type: 'setRoundTrip', ...trip })),
    ...ids.flatMap((from) => [ofServer(from), ...ids.flatMap((to) => (to === from ? [] : ofLink(from, to)))]),
  ] as AnyAction[];
}

/** The actions that give one cluster the settings of another. */
function differences(cluster: AnyCluster, wanted: AnyCluster): AnyAction[] {
  const has = settingsOf(cluster).map((action) => JSON.stringify(action));
  return settingsOf(wanted, cluster.options).filter((action) => !has.includes(JSON.stringify(action)));
}

/** Changes the cluster or, while an outage is selected, only the draft that it's repeated with. */
export function changeSettings(store: AppStore, change: SettingChange): void {
  const { view, session } = store.getState();
  if (view.whatIf === null) {
    record(store, [change]);
    return;
  }
  const { from, changes } = view.whatIf;
  const earlier = changes.length > 0 ? view.whatIf.actions : handingOver(store, from);
  const move = change(store.clusterAfter(earlier, from));
  const all = latestOf(store, [...earlier, ...(move.setUp ?? []), ...move.actions]);
  const actions = all.filter((action) => settingOf(action, session.trace.run) !== null);
  const isOriginal = differences(store.clusterAfter([], from), store.clusterAfter(actions, from)).length === 0;
  store.setWhatIf(isOriginal ? { from, changes: [], actions: [] } : { from, changes: [...changes, change], actions });
}

/**
 * Gives the cluster the settings that the plot shows, as one move, even those that the reader has changed since the
 * outage. It comes after the outage and all of the reader's moves, so that none of them is lost.
 */
export function applyWhatIf(store: AppStore): void {
  const { view, session } = store.getState();
  const end = Math.max(selectedOutage(store.getState())?.to ?? 0, readersLastMove(session.run)?.to ?? 0);
  if (store.time() < end) store.seek(Math.max(end, session.trace.horizon));
  store.setWhatIf(null);
  if (view.whatIf === null) return;
  const { from, changes } = view.whatIf;
  const then = store.clusterAfter(handingOver(store, from), from);
  const wanted = store.getState().session.trace.kit.copy(then);
  record(store, [(cluster) => ({ actions: differences(cluster, wanted) }), ...changes]);
}

/** The running timers follow suit, so that new timeouts apply even if the next move is to crash the leader. */
export function changeTiming(store: AppStore, change: Partial<Timing>, options?: Partial<RaftOptions>): void {
  changeSettings(store, (cluster) => {
    const settings: AnyAction[] = [{ type: 'setTiming', timing: { ...cluster.timing, ...change } }];
    if (options) settings.push({ type: 'setOptions', options: { ...(cluster.options as RaftOptions), ...options } });
    const hosts = change.electionMin === undefined ? [] : cluster.hosts;
    const resets = hosts.map(({ id }) => ({ type: 'resetTimeout', server: id }) as const);
    const { electionTimeouts, electionMins } = store.cluster();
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
    return { actions: [...settings, ...resets], setUp };
  });
}

/** Whether a link takes the general latency, as opposed to half of a round trip between sites. */
export const isLocalLink = (sites: readonly Site[] | undefined, { from, to }: Link): boolean =>
  siteOf(sites, from) === siteOf(sites, to);

export function changeAllLinks(store: AppStore, change: Partial<LinkQuality>): void {
  changeSettings(store, ({ network }) => ({
    actions: [{ type: 'setNetwork', quality: { ...network.quality, ...change } }],
    setUp: linksWithOwnQuality(network).flatMap((link): AnyAction | [] => {
      const distance = isLocalLink(network.sites, link) ? {} : { latency: link.quality.latency };
      const quality = { ...link.quality, ...change, ...distance };
      return JSON.stringify(quality) === JSON.stringify(link.quality) ? [] : { type: 'setLink', ...link, quality };
    }),
  }));
}

export function changeLinks(store: AppStore, links: readonly Link[], change: Partial<LinkQuality>): void {
  changeSettings(store, ({ network }) => ({
    actions: links.map(({ from, to }) => ({
      type: 'setLink',
      from,
      to,
      quality: { ...qualityOfLink(network, from, to), ...change },
    })),
  }));
}
