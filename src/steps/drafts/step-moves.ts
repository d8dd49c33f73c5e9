/** Finds the moves in a step of a Raft run, and says what each did to the servers or the network. */
import type { ServerId } from '../../engine/cluster-model';
import { type FaultOrRepair, isFaultOrRepair } from '../../engine/outline/run-changes';
import { linksBetween, type Transition } from '../../engine/sim';
import { isReadOperation } from '../../engine/sim/operation-text';
import { becameLeader } from '../../engine/trace/explain/detect-server-changes';
import type { Frame } from '../../engine/trace/frame-types';
import { isHealthy, leadersOf } from '../../engine/trace/reach';
import type { StepFact } from '../../i18n/draft-text-params';
import type { Situation } from '../../i18n/situation-text-params';
import { isolated } from '../../ui/text-direction';
import { namingSites } from '../narration/across-sites';
import { brokenLink } from '../narration/standing';

export type SummaryPart = Situation | StepFact;

/** Moves of the same kind are told together if they follow each other. Null if the transition isn't a move. */
function kindOf({ action, before, events }: Transition): string | null {
  if (action === null) return null;
  if (action.type === 'expireTimer') return before?.role === 'leader' ? null : 'timeout';
  if ('operation' in action && !isReadOperation(action.operation))
    return `write ${'server' in action ? action.server : events.find((one) => one.type === 'send')?.flight.packet.to}`;
  const isMove = isFaultOrRepair(action) || 'operation' in action || ['retryRequest', 'transfer'].includes(action.type);
  return isMove ? `${action.type} ${action.type === 'transfer' ? action.to : ''}`.trim() : null;
}

/** The moves that each begin a new part of the step. Writes to one server, and the timeouts of one election, share a part. */
export function movesAmong(events: readonly Transition[], isBackground: (move: Transition) => boolean): Transition[] {
  let latest: string | null = null;
  return events.filter((one) => {
    if (becameLeader(one) && one.action === null) latest = null;
    const kind = kindOf(one);
    if (kind === null || isBackground(one)) return false;
    const isMore = kind === latest && /^(?:write|timeout)/.test(kind);
    latest = kind;
    return !isMore;
  });
}

/** What some faults or repairs of one type did, given the cluster just before and just after them. */
export function summaryOfActions(actions: readonly FaultOrRepair[], before: Frame, after: Frame): SummaryPart[] {
  const [{ type }] = actions;
  const servers = [...new Set(actions.flatMap((one) => ('server' in one ? one.server : [])))].sort();
  switch (type) {
    case 'crash':
    case 'pause':
    case 'wipe':
    case 'restart':
    case 'resume': {
      const site = after.network.sites?.find((one) => `${one.servers}` === `${servers}`)?.name;
      const leaders = leadersOf(before).map(({ id }) => id);
      const wasLeader = servers.length === 1 && type !== 'resume' && `${leaders}` === `${servers}`;
      return [{ type: 'statusChange', change: type, servers, site, wasLeader }];
    }
    case 'isolate':
      return [namingSites(after, { type: 'cutOff', servers, sides: 2 })];
    default:
      if (isHealthy(after)) return isHealthy(before) ? [] : [{ type: 'reconnected', servers: null }];
      if (type === 'rejoin') return [{ type: 'reconnected', servers }];
      return type === 'partition' || type === 'heal' ? [partitionIn(after)] : linkChanges(type, actions, after);
  }
}

function partitionIn(frame: Frame): SummaryPart {
  const { groups } = frame.network;
  const ids = frame.servers.map(({ id }) => id);
  const sides = [...new Set(groups)].map((group) => ids.filter((id) => groups[id - 1] === group));
  const [smallest] = sides.sort((a, b) => a.length - b.length);
  return sides.length > 1
    ? namingSites(frame, { type: 'cutOff', servers: smallest, sides: sides.length })
    : { type: 'merged' };
}

/** One sentence for each pair of servers, or of whole sites. */
function linkChanges(change: 'cut' | 'repair' | 'hold' | 'release', actions: readonly FaultOrRepair[], frame: Frame) {
  const links = actions.flatMap((one) => ('from' in one ? one : []));
  const has = (from: ServerId, to: ServerId) => links.some((one) => one.from === from && one.to === to);
  const parts = new Map<string, SummaryPart>();
  for (const { from, to } of links) {
    const [one, other] = [from, to].map((id) => frame.network.sites?.find(({ servers }) => servers.includes(id)));
    const isWhole = one && other && one !== other && linksBetween(one, other).every((link) => has(link.from, link.to));
    const sites = isWhole ? ([isolated(one.name), isolated(other.name)] as const) : undefined;
    const pair = `${(sites ?? [from, to]).toSorted()}`;
    const part =
      change === 'cut'
        ? brokenLink(frame, from, to)
        : ({ type: 'linkChange', change, from, to, isBothWays: has(to, from), sites } as const);
    if (part && !parts.has(pair)) parts.set(pair, part.type === 'brokenLink' ? { ...part, unled: null, sites } : part);
  }
  return [...parts.values()];
}
