import { useMemo } from 'react';
import type { AnyCluster } from '../../engine/sim';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';

function settingsOf({ timing, electionTimeouts, network, clients, hosts }: AnyCluster) {
  const { quality, links, sites, roundTrips } = network;
  return {
    timing,
    electionTimeouts,
    quality,
    links,
    sites,
    roundTrips,
    interval: clients[0]?.interval,
    count: hosts.length,
  };
}

export type Settings = ReturnType<typeof settingsOf>;

/** What the controls in Timing show: the settings that the selected outage is repeated with, or else the cluster's. */
export function useSettings(): Settings {
  const store = useAppStore();
  const whatIf = useAppState(({ view }) => view.whatIf);
  const live = useFrameSelector(() => settingsOf(store.cluster()), shallowEqual);
  return useMemo(() => whatIf && settingsOf(store.clusterAfter(whatIf.actions, whatIf.from)), [store, whatIf]) ?? live;
}
