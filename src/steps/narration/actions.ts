/** Chooses the sentence that responds to the reader's action. */
import { isMember, type ServerId } from '../../engine/cluster-model';
import { isServerToServerPacket, type Microseconds, moveAt } from '../../engine/sim';
import { truncatedEntriesOf } from '../../engine/trace/explain/detect-server-changes';
import type { Frame } from '../../engine/trace/frame-types';
import { hasMajority } from '../../engine/trace/reach';
import { isAvailableAt } from '../../engine/trace/service-record';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { type ActionOfRun, followsRules, frameBefore, frameBeforeSpan } from './per-action';
import { brokenLink, routine, withoutOneLeader } from './standing';
import { writeOf } from './writes';

const standingOf = (trace: Trace, frame: Frame) => withoutOneLeader(trace, frame) ?? routine(trace, frame);

/** The servers to which a move has done the same as its first action, so far. */
const serversOfMove = ({ run }: Trace, { time }: Frame, first: ActionOfRun): ServerId[] =>
  (moveAt(run, first.at)?.actions ?? []).flatMap(({ at, action }) =>
    at <= time && action.type === first.action.type && 'server' in action ? action.server : [],
  );

/** The entries that a move's crashes erased because they weren't on disk yet. A lost no-op isn't news. */
function unsavedIn(trace: Trace, { time }: Frame, { at }: ActionOfRun): Situation | null {
  for (const step of transitionsBetween(trace, at - 1, Math.min(time, moveAt(trace.run, at)?.to ?? at))) {
    const lost = step.action?.type === 'crash' ? truncatedEntriesOf(step)?.lost : undefined;
    if (lost?.some(({ command }) => command.type !== 'noop') && step.server !== null)
      return { type: 'unsaved', server: step.server, write: writeOf(lost[lost.length - 1]), count: lost.length };
  }
  return null;
}

/** Detects an election that was lost before it began, because the candidate had missed its term. */
function staleTerm(trace: Trace, frame: Frame, server: ServerId, since: Microseconds): Situation | null {
  const candidacy = trace.spans[server - 1].findLast(({ role, from }) => role === 'candidate' && from <= frame.time);
  if (candidacy === undefined || candidacy.from < since || !followsRules(trace, frame)) return null;
  const before = frameBeforeSpan(trace, candidacy);
  const [own, term] = [before.servers[server - 1], candidacy.term];
  const voters = before.servers.filter((one) => one !== own && isMember(own.configuration, one.id));
  const voted = voters.filter((one) => one.term === term && one.votedFor !== null).map(({ id }) => id);
  const passed = voters.filter((one) => one.term > term).map(({ id }) => id);
  const canWin = hasMajority(before, own, ({ id }) => !voted.includes(id) && !passed.includes(id));
  return canWin || term === own.term ? null : { type: 'staleTerm', server, term, voted, passed };
}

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
      const unsaved = unsavedIn(trace, frame, recorded);
      if (unsaved !== null) return unsaved;
      const now = standingOf(trace, frame);
      // “Still has a majority” would mislead if the leader can't commit for some other reason.
      const isAvailable = isAvailableAt(trace, frame.time);
      const isNamed =
        now.type === 'tooFewUp' ||
        (now.type === 'leaderless' && serversOfMove(trace, frame, recorded).includes(now.fallen ?? 0)) ||
        (now.type === 'away' &&
          isAvailable &&
          now.how === status &&
          now.servers.length <= 3 &&
          now.servers.includes(id));
      return isNamed ? now : { type: 'stopped', server: id, isPaused: status === 'paused' };
    }
    case 'restart': {
      const before = frameBefore(trace, recorded).servers;
      const servers = serversOfMove(trace, frame, recorded).filter((id) => before[id - 1]?.status === 'crashed');
      return servers.length > 0 ? { type: 'back', servers: servers.sort(), decidedAt: at } : null;
    }
    case 'expireTimer':
      return staleTerm(trace, frame, action.server, at);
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
      const site = frame.network.sites?.find(({ servers }) => String(servers) === String(action.groups.at(-1)));
      return sides.length > 1
        ? { type: 'cutOff', servers: site?.servers.toSorted() ?? sides[0], sides: sides.length }
        : null;
    }
    case 'cut':
      return brokenLink(frame, action.from, action.to);
    case 'heal':
      return { type: 'healed' };
    case 'addServer': {
      const server = frame.servers.length;
      const isSpare = frame.servers.every(({ configuration }) => !isMember(configuration, server));
      return isSpare && frameBefore(trace, recorded).servers.length < server ? { type: 'spare', server } : null;
    }
    case 'drop': {
      const packet = transitionAt(trace, at)?.events.find((event) => event.type === 'lose')?.flight.packet;
      if (packet === undefined || !isServerToServerPacket(packet)) return null;
      return { type: 'lostMessage', symbol: trace.kit.appearanceOf(packet).mark, from: packet.from, to: packet.to };
    }
    default:
      return null;
  }
}
