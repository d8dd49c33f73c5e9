/** Carries out the lines that set a duration or another number, such as a link's delay or a server's clock rate. */
import { priorityOf } from '../../raft';
import { type Action, type ActionSource, linksBetween, linksWithOwnQuality, pairsOf, qualityOfLink } from '../../sim';
import { atLine, refuse } from '../scenario-errors';
import type { NamedLinks, NumberedInstruction, ParsedScenario, TimingInstruction } from '../scenario-types';
import type { RunRecorder } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';

const linksSetBy = ({ links, across = links }: NamedLinks, version: number) => (version >= 8 ? across : links);

/** Refuses a scene that starts without the distance between two of its sites. A `delay` line also gives one. */
export function refuseMissingRoundTrips(
  { sites = [], siteLine = 0, timing }: ParsedScenario,
  lines: readonly NumberedInstruction[],
  version: number,
): void {
  for (const { one, other } of pairsOf(sites)) {
    for (const { from, to } of linksBetween(sites[one], sites[other])) {
      const given = lines.find(
        ({ instruction }) =>
          instruction.type === 'delay' &&
          (linksSetBy(instruction, version)?.some((link) => link.from === from && link.to === to) ?? true),
      );
      if (given && timing.includes(given)) continue;
      const pair = { site: sites[one].name, other: sites[other].name };
      atLine(given?.line ?? siteLine, () =>
        refuse(given ? { type: 'lateRoundTrip' } : { type: 'noRoundTrip', ...pair }),
      );
    }
  }
}

/** @param by how to mark the line's actions, or undefined if the line is a move of the reader's */
export function carryOutTiming(
  line: TimingInstruction,
  recorder: RunRecorder,
  servers: ScenarioServers,
  by: ActionSource | undefined,
): void {
  const { network, timing, hosts, options } = recorder.cluster;
  const set = (action: Action) => (by ? recorder.setUp(action, by) : recorder.act(action));
  if (line.type === 'heartbeatInterval') {
    set({ type: 'setTiming', timing: { ...timing, heartbeat: line.duration } });
  } else if ('links' in line) {
    if (line.type === 'delay' && recorder.version >= 8) {
      const time = { min: 2 * line.duration.min, max: 2 * line.duration.max };
      const pairs = line.sites ? [line.sites] : line.links === null ? pairsOf(network.sites) : [];
      for (const pair of pairs) recorder.setRoundTrip({ ...pair, time }, by);
      if (line.sites) return;
    }
    const change = line.type === 'delay' ? { latency: line.duration } : { [line.type]: line.rate };
    const links = linksSetBy(line, recorder.version) ?? linksWithOwnQuality(network);
    if (line.links === null) set({ type: 'setNetwork', quality: { ...network.quality, ...change } });
    for (const link of links) {
      const [from, to] = [servers.id(link.from), servers.id(link.to)];
      set({ type: 'setLink', from, to, quality: { ...qualityOfLink(network, from, to), ...change } });
    }
  } else if ('value' in line) {
    const ids = servers.ids(line.servers);
    if (line.type === 'priority') {
      const priorities = hosts.map(({ id }) => (ids.includes(id) ? line.value : priorityOf(options, id)));
      set({ type: 'setOptions', options: { ...options, priorities } });
      return;
    }
    for (const server of ids) {
      const { clockRate, clockOffset } = servers.host(server);
      const [rate, offset] = line.type === 'clockRate' ? [line.value, clockOffset] : [clockRate, line.value];
      set({ type: 'setClock', server, rate, offset });
    }
  } else if (line.type === 'disk') {
    for (const server of servers.ids(line.servers ?? hosts.map(({ id }) => id)))
      set({ type: 'setDisk', server, latency: line.duration });
  } else {
    const { min: electionMin, max: electionMax } = line.duration;
    const ids = servers.ids(line.servers ?? hosts.map(({ id }) => id));
    for (const server of ids) set({ type: 'setElectionTimeout', server, timeout: line.duration });
    if (recorder.isLegacy) return;
    if (line.servers === null) set({ type: 'setTiming', timing: { ...timing, electionMin, electionMax } });
    if (!options.preVote && !options.checkQuorum && !(options.stickyLeader && recorder.version >= 10)) return;
    for (const server of ids.filter((id) => servers.host(id).server.electionMin !== electionMin)) {
      set({ type: 'setElectionMin', server, electionMin });
    }
  }
}
