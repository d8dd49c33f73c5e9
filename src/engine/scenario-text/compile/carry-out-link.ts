/** Runs the instructions that affect individual links or the messages in flight on them. */
import { isServerToServerPacket, linksFrom } from '../../sim';
import { allMessagesInFlight } from '../../sim/apply-action';
import { directedLinkIndex } from '../../sim/cluster-state';
import { refuse } from '../scenario-errors';
import type { LinkInstruction } from '../scenario-types';
import { isAnswer } from './line-ends';
import { type RunRecorder, TIE } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';

export function carryOutLink(line: LinkInstruction, recorder: RunRecorder, servers: ScenarioServers): void {
  const { change } = line;
  const { cluster } = recorder;
  const [senders, receivers] = [servers.ids(line.from), servers.ids(line.to)];
  const links = [...linksFrom(senders, receivers), ...(line.isBothWays ? linksFrom(receivers, senders) : [])];
  // `cut S1 to all` has S1 on both sides, so naming a server twice is an error only if no link is left.
  const [first = refuse({ type: 'namedTwice', server: servers.name(senders[0]) })] = links;
  const ends = { server: servers.name(first.from), other: servers.name(first.to) };

  if (change === 'drop' || change === 'duplicate' || change === 'deliver') {
    const flights = allMessagesInFlight(cluster).filter(
      ({ packet }) =>
        isServerToServerPacket(packet) && links.some(({ from, to }) => packet.from === from && packet.to === to),
    );
    const isAboutToHear = cluster.flights.some(({ packet }) => packet.to === first.from && !isAnswer(packet));
    if (flights.length === 0) refuse({ type: isAboutToHear ? 'notSentYet' : 'noMessage', ...ends });
    for (const { key } of flights.sort((a, b) => a.key - b.key)) recorder.act({ type: change, message: key });
    if (change === 'deliver') recorder.idle(TIE);
    return;
  }
  const isAny = (flags: readonly boolean[]) => links.some(({ from, to }) => flags[directedLinkIndex(from, to)]);
  if (change === 'repair' && !isAny(cluster.network.cuts))
    servers.refuseReturn([first.from, first.to], { type: 'notCut', ...ends });
  if (change === 'release' && !isAny(cluster.network.holds))
    servers.refuseReturn([first.from, first.to], { type: 'notHeld', ...ends });
  for (const link of links) recorder.act({ type: change, ...link });
  if (change === 'release') recorder.settle({});
}

/** Carries out a `release` that names no link. */
export function releaseAll(recorder: RunRecorder): void {
  const { hosts, network } = recorder.cluster;
  const ids = hosts.map(({ id }) => id);
  const held = linksFrom(ids, ids).filter(({ from, to }) => network.holds[directedLinkIndex(from, to)]);
  if (held.length === 0) refuse({ type: 'nothingToRelease' });
  for (const link of held) recorder.act({ type: 'release', ...link });
  recorder.settle({});
}
