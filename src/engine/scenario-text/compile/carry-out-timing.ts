/** Carries out the lines that set a duration or another number, such as a link's delay or a server's clock rate. */
import { DIRECTED_LINK_INDEX_STRIDE, qualityOfLink } from '../../sim';
import type { TimingInstruction } from '../scenario-types';
import type { RunRecorder } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';

export function carryOutTiming(line: TimingInstruction, recorder: RunRecorder, servers: ScenarioServers): void {
  const { network, timing, hosts, options } = recorder.cluster;
  if (line.type === 'heartbeatInterval') {
    recorder.act({ type: 'setTiming', timing: { ...timing, heartbeat: line.duration } });
  } else if ('links' in line) {
    const change = line.type === 'delay' ? { latency: line.duration } : { [line.type]: line.rate };
    const given = Object.keys(network.links)
      .map(Number)
      .map((at) => [Math.floor(at / DIRECTED_LINK_INDEX_STRIDE), at % DIRECTED_LINK_INDEX_STRIDE]);
    if (line.links === null) recorder.act({ type: 'setNetwork', quality: { ...network.quality, ...change } });
    for (const link of line.links ?? given) {
      const [from, to] = link.map((ref) => servers.id(ref));
      const quality = { ...qualityOfLink(network, from, to), ...change };
      recorder.act({ type: 'setLink', from, to, quality });
    }
  } else if ('value' in line) {
    const ids = servers.ids(line.servers);
    if (line.type === 'priority') {
      const priorities = hosts.map(({ id }) => (ids.includes(id) ? line.value : (options.priorities[id - 1] ?? 1)));
      recorder.act({ type: 'setOptions', options: { ...options, priorities } });
      return;
    }
    for (const server of ids) {
      const { clockRate, clockOffset } = servers.host(server);
      const [rate, offset] = line.type === 'clockRate' ? [line.value, clockOffset] : [clockRate, line.value];
      recorder.act({ type: 'setClock', server, rate, offset });
    }
  } else if (line.type === 'disk') {
    for (const server of servers.ids(line.servers ?? hosts.map(({ id }) => id)))
      recorder.act({ type: 'setDisk', server, latency: line.duration });
  } else {
    const { min: electionMin, max: electionMax } = line.duration;
    const ids = servers.ids(line.servers ?? hosts.map(({ id }) => id));
    for (const server of ids) recorder.act({ type: 'setElectionTimeout', server, timeout: line.duration });
    if (recorder.isLegacy) return;
    if (line.servers === null) recorder.act({ type: 'setTiming', timing: { ...timing, electionMin, electionMax } });
    if (!options.preVote && !options.checkQuorum) return;
    for (const server of ids.filter((id) => servers.host(id).server.electionMin !== electionMin)) {
      recorder.act({ type: 'setElectionMin', server, electionMin });
    }
  }
}

/**
 * Lets an election timeout pass if `preVote` or `stickyLeader` is on, because servers that have just heard from a
 * leader wouldn't support a candidate.
 */
export function forgetLeader(recorder: RunRecorder, isExact: boolean): void {
  const { options, timing, hosts } = recorder.cluster;
  if (!options.preVote && !options.stickyLeader) return;
  const trusts = hosts
    .filter(({ status }) => status === 'up')
    .map(({ server }) =>
      server.role === 'leader' ? server.electionMin : server.leaderHeardAt + server.electionMin - recorder.now,
    );
  if (recorder.isLegacy) recorder.idle(timing.electionMin);
  // Skip the wait if a scenario with exact times has messages in flight, because it may have set up a race between
  // them.
  else if (recorder.isQuiet || !isExact) recorder.idle(Math.max(0, ...trusts));
}
