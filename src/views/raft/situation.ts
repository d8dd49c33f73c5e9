/** What the reader has brought about in a run of Raft. Unlike an event, it lasts: as long as it holds, or until the next action. */
import { type Entry, isQuorum, membersOf } from '../../engine/cluster-model';
import { isServerToServerPacket, type Microseconds } from '../../engine/sim';
import { findTransitionAfter } from '../../engine/trace/find-transitions';
import type { Frame } from '../../engine/trace/frame-types';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import { formatOperation } from '../../store/texts/operation-text';
import { electionTrouble } from './election-trouble';
import { type ActionOfRun, frameBefore, perAction } from './per-action';
import { isUp, leadersOf, reachesMajority } from './reach';

/** Null if there is nothing to say but the last event. Its sentences hold only with all of Raft's rules. */
export function situationAt(trace: Trace, frame: Frame): Situation | null {
  if (trace.source.origin !== null || frame.options.off.length > 0) return null;
  const action = trace.run.actions.findLast(({ at }) => at <= frame.time);
  const state = stateOf(frame);
  if (action === undefined) return state ?? electionTrouble(trace, frame, 0);
  const before = frameBefore(trace, action);
  const hasChanged = state?.type !== stateOf(before)?.type;
  return (
    lostWrite(trace, frame, before) ??
    (hasChanged ? null : lostMessage(trace, action.at)) ??
    state ??
    electionTrouble(trace, frame, action.at) ??
    newMembers(frame, before, action.action)
  );
}

/** Who is able to commit, if that is not simply the leader. */
function stateOf(frame: Frame): Situation | null {
  const { servers } = frame;
  const leaders = leadersOf(frame);
  if (!servers.some((server) => reachesMajority(frame, server))) {
    const { configuration } = leaders[0] ?? servers.reduce((a, b) => (b.log.index > a.log.index ? b : a));
    const members = membersOf(configuration);
    const up = members.filter((id) => servers[id - 1]?.status === 'up');
    if (isQuorum(configuration, up)) return { type: 'noMajority' };
    return { type: 'tooFewUp', down: members.length - up.length, all: members.length };
  }
  const able = leaders.filter((one) => reachesMajority(frame, one, (other) => isUp(other) && other.term <= one.term));
  if (leaders.length > 1) {
    const oldestFirst = leaders.map(({ id, term }) => ({ id, term })).reverse();
    return { type: 'twoLeaders', leaders: oldestFirst, able: able[0]?.id ?? null };
  }
  const [leader] = leaders;
  return leader && isUp(leader) && !reachesMajority(frame, leader) ? { type: 'leaderCutOff', leader: leader.id } : null;
}

/** The first entry that a leader made of a request by hand, and that leader. */
const entryOfRequest = perAction((trace, { at }) => {
  const asked = transitionAt(trace, at)?.events.find((event) => event.type === 'invoke');
  if (asked === undefined) return null;
  const isIt = ({ command }: Entry) =>
    command.type === 'client' && command.client === asked.client && command.serial === asked.serial;
  const until = at + trace.run.config.clients.patience;
  const found = findTransitionAfter(
    trace,
    at,
    (one) => one.at > until || (one.after?.log ? isIt(one.after.log) : false),
  );
  const entry = found?.after?.log;
  return found?.server && entry && isIt(entry) ? { entry, server: found.server, at: found.at } : null;
});

/** Older requests are no longer on the reader's mind. */
const REQUESTS = 4;

/** A write by hand whose entry has been overwritten since the frame `before`, so that it can never commit. */
function lostWrite(trace: Trace, frame: Frame, before: Frame): Situation | null {
  const requests = trace.run.actions.filter(({ at, action }) => at <= frame.time && action.type === 'clientRequest');
  for (const request of requests.slice(-REQUESTS).reverse()) {
    const stored = entryOfRequest(trace, request);
    if (stored === null || stored.at > frame.time) continue;
    const { entry, server } = stored;
    const termIn = (log: Entry) => entryAtIndex(log, entry.index)?.term;
    const isLostIn = (one: Frame) =>
      stored.at <= one.time &&
      termIn(one.servers[server - 1].log) !== entry.term &&
      committedEntries(trace, one).some((last) => last.index >= entry.index && termIn(last) !== entry.term);
    if (entry.command.type !== 'client' || !isLostIn(frame) || isLostIn(before)) continue;
    const { log, leader } = frame.servers[server - 1];
    const { client, serial, operation } = entry.command;
    if (operation.type === 'get') continue;
    const by = trace.spans.flat().find(({ role, term }) => role === 'leader' && term === log.term)?.server ?? leader;
    const again = frame.servers.map((one) => indexOfRequest(one.log, client, serial, entry)).find((index) => index > 0);
    return { type: 'lostWrite', write: formatOperation(operation), by: by ?? server, again: again ?? null };
  }
  return null;
}

/** How many entries are searched for a request that its client has sent again. */
const LOOK_BACK = 200;

/** Where a log has a request in a later term than `lost`; 0 if it has not. */
function indexOfRequest(log: Entry, client: number, serial: number, lost: Entry): number {
  let entry = entryAtIndex(log, Math.min(log.index, lost.index + LOOK_BACK));
  for (; entry !== null && entry.term > lost.term; entry = entry.previous) {
    const { command } = entry;
    if (command.type === 'client' && command.client === client && command.serial === serial) return entry.index;
  }
  return 0;
}

function lostMessage(trace: Trace, at: Microseconds): Situation | null {
  const transition = transitionAt(trace, at);
  const lost = transition?.action?.type === 'drop' ? transition.events.find((event) => event.type === 'lose') : null;
  if (lost == null || !isServerToServerPacket(lost.flight.packet)) return null;
  const { packet } = lost.flight;
  return { type: 'lostMessage', symbol: trace.kit.appearanceOf(packet).mark, from: packet.from, to: packet.to };
}

/** How far the last action has come, if it adds or removes one server. */
function newMembers(frame: Frame, before: Frame, action: ActionOfRun['action']): Situation | null {
  if (action.type === 'addServer') return { type: 'spare', server: frame.servers.length };
  if (action.type !== 'changeMembers' || action.joint || action.server > before.servers.length) return null;
  const old = membersOf(before.servers[action.server - 1].configuration);
  const joining = action.voters.find((id) => !old.includes(id));
  const server = joining ?? old.find((id) => !action.voters.includes(id));
  if (server === undefined) return null;
  const isDone = frame.servers.some(
    ({ configuration, configurationIndex, commitIndex }) =>
      configurationIndex <= commitIndex && String(membersOf(configuration)) === String(action.voters),
  );
  if (isDone) return { type: joining === undefined ? 'left' : 'joined', server, members: action.voters.length };
  const leader = frame.servers[action.server - 1];
  const isUnderWay = leader.leaderActivity?.catchUp != null || leader.configurationIndex > leader.commitIndex;
  return joining !== undefined && isUnderWay ? { type: 'joining', server } : null;
}
