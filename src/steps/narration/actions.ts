/** Chooses the sentence that responds to the reader's action. */
import type { ServerId } from '../../engine/cluster-model';
import { isServerToServerPacket, moveAt } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { type ActionOfRun, frameBefore } from './per-action';
import { brokenLink, routine, withoutOneLeader } from './standing';

const standingOf = (trace: Trace, frame: Frame) => withoutOneLeader(trace, frame) ?? routine(trace, frame);

/** The servers to which a move has done the same as its first action, so far. */
const serversOfMove = ({ run }: Trace, { time }: Frame, first: ActionOfRun): ServerId[] =>
  (moveAt(run, first.at)?.actions ?? []).flatMap(({ at, action }) =>
    at <= time && action.type === first.action.type && 'server' in action ? action.server : [],
  );

/**
 * The situation that describes an action, or null if none does. For a crash, pause, partition, or isolation, the
 * cluster's overall state may be described instead, because it says more.
 */
export function situationOfAction(trace: Trace, frame: Frame, recorded: ActionOfRun): Situation | null {
  const { at, action } = recorded;
  if ('server' in action && action.server > frame.servers.length) return null;
  switch (action.type) {
    case 'crash':
    case 'pause': {
      const { id, status } = frame.servers[action.server - 1];
      if (status === 'up') return null;
      const now = standingOf(trace, frame);
      const isNamed =
        now.type === 'tooFewUp' ||
        (now.type === 'leaderless' && serversOfMove(trace, frame, recorded).includes(now.fallen ?? 0)) ||
        (now.type === 'away' && now.how === status && now.servers.length <= 3 && now.servers.includes(id));
      return isNamed ? now : { type: 'stopped', server: id, isPaused: status === 'paused' };
    }
    case 'restart': {
      const before = frameBefore(trace, recorded).servers;
      const servers = serversOfMove(trace, frame, recorded).filter((id) => before[id - 1]?.status === 'crashed');
      return servers.length > 0 ? { type: 'back', servers: servers.sort(), decidedAt: at } : null;
    }
    case 'partition':
    case 'isolate': {
      const now = standingOf(trace, frame);
      const isNew = now.type !== standingOf(trace, frameBefore(trace, recorded)).type;
      if (isNew && now.type === 'leaderCutOff') return now;
      if (action.type === 'isolate') return { type: 'cutOff', servers: [action.server], sides: 2 };
      const { groups } = frame.network;
      const sides = [...new Set(groups)]
        .map((group) => frame.servers.map(({ id }) => id).filter((id) => groups[id - 1] === group))
        .sort((a, b) => a.length - b.length);
      // Isolating a site adds it as the last group, and it isn't always the smallest side.
      const site = trace.run.config.sites?.find(({ servers }) => String(servers) === String(action.groups.at(-1)));
      return sides.length > 1
        ? { type: 'cutOff', servers: site?.servers.toSorted() ?? sides[0], sides: sides.length }
        : null;
    }
    case 'cut':
      return brokenLink(frame, action.from, action.to);
    case 'heal':
      return { type: 'healed' };
    case 'addServer':
      return frameBefore(trace, recorded).servers.length < frame.servers.length
        ? { type: 'spare', server: frame.servers.length }
        : null;
    case 'drop': {
      const packet = transitionAt(trace, at)?.events.find((event) => event.type === 'lose')?.flight.packet;
      if (packet === undefined || !isServerToServerPacket(packet)) return null;
      return { type: 'lostMessage', symbol: trace.kit.appearanceOf(packet).mark, from: packet.from, to: packet.to };
    }
    default:
      return null;
  }
}
