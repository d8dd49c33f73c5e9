/** What a draft caption says about the requests and timeouts that a scenario's lines don't show as they were made. */
import type { ServerId } from '../../engine/cluster-model';
import type { OutlineStep } from '../../engine/outline/outline-run';
import { type Change, type LocalRead, wins } from '../../engine/outline/run-changes';
import type { Microseconds } from '../../engine/sim';
import { formatOperation, isReadOperation } from '../../engine/sim/operation-text';
import type { SummaryPart } from './step-moves';
import type { DraftSentence } from './step-summary';

const LINK_MOVES = ['cutOff', 'brokenLink', 'reconnected', 'merged', 'linkChange'];
const READS = ['read', 'staleRead', 'reading', 'readWaits'];

/** Whether a sentence tells of a change of this kind. */
function tells(part: SummaryPart, change: Change): boolean {
  const { origin, server } = change;
  if (origin?.type === 'action') {
    const { action } = origin;
    // A change with a server is a crash, a restart, or the like. The others are about links.
    if (part.type !== 'statusChange') return !server && LINK_MOVES.includes(part.type);
    return part.change === action.type && part.servers.includes(action.server);
  }
  if (
    origin?.type === 'timeout' &&
    (part.type === 'timedOut' || part.type === 'staleCandidate' || part.type === 'running' || part.type === 'unelected')
  )
    return part.server === origin.server;
  if (part.type === 'deposed')
    return server?.id === part.server && server.before.role === 'leader' && server.after.role !== 'leader';
  if (origin?.type === 'read') return READS.includes(part.type);
  if (origin?.type === 'append' && !origin.isAutomatic)
    return part.type === 'replicated' ? part.appended > 0 : READS.includes(part.type);
  return part.type === 'won' && wins(change) && server?.after.term === part.term;
}

/** Where something that happened at this time goes: before the first sentence that's only about later changes. */
function placeOf(time: Microseconds, sentences: readonly DraftSentence[], { changes }: OutlineStep): number {
  const [earlier, later] = [changes.filter(({ at }) => at < time), changes.filter(({ at }) => at >= time)];
  if (earlier.length === 0) return sentences.findLastIndex(({ isOfRun }) => isOfRun) + 1;
  const isLater = ({ part }: DraftSentence) =>
    later.some((one) => tells(part, one)) && !earlier.some((one) => tells(part, one));
  const place = sentences.findIndex(isLater);
  return place < 0 ? sentences.length : place;
}

/** The first sentence about a request that the client had made earlier, or -1 if there's none. */
const placeOfRequest = (write: string | null, sentences: readonly DraftSentence[]) =>
  sentences.findIndex(({ part }) => {
    if (part.type === 'requested') return part.write === write;
    return write === null ? READS.includes(part.type) : part.type === 'replicated' && part.appended > 0;
  });

/** The request that a leader takes up in a change, if any. */
function takenUpBy({ origin }: Change): { readonly write: string | null; readonly key: string } | null {
  if (origin?.type === 'read') return { write: null, key: origin.key };
  if (origin?.type !== 'append' || origin.entry.command.type !== 'client') return null;
  const { operation } = origin.entry.command;
  return { write: isReadOperation(operation) ? null : formatOperation(operation), key: operation.key };
}

const isAutomatic = ({ origin }: Change) => origin?.type === 'append' && origin.isAutomatic;

const tellsOfRead = (part: SummaryPart) =>
  READS.includes(part.type) || (part.type === 'requested' && part.write === null);

/** The sentences that say in so many words that a server has stood for election. */
const ELECTIONS = ['running', 'unelected', 'termClimbs', 'termStays'];

const tellsOfElection = (part: SummaryPart, id: ServerId) =>
  ELECTIONS.includes(part.type) &&
  ('server' in part ? part.server === id : 'servers' in part && part.servers?.includes(id));

/** The step's sentences, with those about the requests that only the run shows. */
export function withUnshownRequests(sentences: readonly DraftSentence[], step: OutlineStep): DraftSentence[] {
  const { from, changes, localReads = [] } = step;
  const isOld = ({ retriedSince }: Change | LocalRead) => retriedSince !== undefined && retriedSince <= from;
  const earlier = changes.flatMap((change) => {
    const { triedFirst } = change;
    const request = takenUpBy(change);
    if (request === null) return [];
    // If a step is a table, no line makes the read that the client had sent just before it.
    const isUntoldRead =
      request.write === null &&
      change.began <= from &&
      !isAutomatic(change) &&
      !sentences.some(({ part }) => tellsOfRead(part));
    const parts: (SummaryPart & typeof request)[] = [];
    if (triedFirst !== undefined) parts.push({ type: 'triedFirst', server: triedFirst, ...request });
    if (isOld(change)) parts.push({ type: 'retrying', ...request });
    else if ((change.isOvertaken || isUntoldRead) && parts.length === 0)
      parts.push({ type: 'sentEarlier', ...request });
    return parts.map((part) => ({ change, part }));
  });
  const reads = localReads.flatMap((read) => {
    const { at, server, key, answer } = read;
    const parts: SummaryPart[] = [
      ...(isOld(read) || read.isOvertaken
        ? [{ type: isOld(read) ? 'retrying' : 'sentEarlier', write: null, key } as const]
        : []),
      answer ? { type: 'localRead', server, key, ...answer } : { type: 'requested', server, write: null, key },
    ];
    return parts.map((part) => ({ at, part }));
  });
  // Where the sentences describe the run itself, they may tell of the same read.
  const hasOtherRead = changes.some(({ origin }) => {
    const command = origin?.type === 'append' ? origin.entry.command : null;
    const operation = origin?.type === 'request' ? origin.operation : command?.type === 'client' && command.operation;
    return origin?.type === 'read' || (operation && isReadOperation(operation));
  });
  const isRepeated = ({ part }: DraftSentence) => reads.length > 0 && !hasOtherRead && tellsOfRead(part);
  const told = sentences.filter((one) => !isRepeated(one));
  // A request that no leader takes up changes nothing, so the scenario matches the run even without a line for it.
  const unwritten = changes.flatMap(({ at, origin }) => {
    if (origin?.type !== 'request') return [];
    const { server, operation } = origin;
    const write = isReadOperation(operation) ? null : formatOperation(operation);
    const isTold = told.some(({ part }) =>
      write === null ? tellsOfRead(part) : part.type === 'requested' && part.write === write,
    );
    return isTold ? [] : { at, part: { type: 'requested', server, write, key: operation.key } as const };
  });
  const chosen = changes.flatMap(({ at, origin, isChosen }) =>
    origin?.type === 'timeout' && isChosen ? { at, part: { type: 'timedOut', server: origin.server } as const } : [],
  );
  // A sentence about how an election ends doesn't say when it began, so several timeouts are each told in their turn.
  const isImplied = chosen.length === 1 && told.some(({ part }) => tellsOfElection(part, chosen[0].part.server));
  const timeouts = isImplied ? [] : chosen;
  for (const { at, part } of [...reads, ...unwritten, ...timeouts].sort((a, b) => a.at - b.at))
    told.splice(placeOf(at, told, step), 0, { part, from, at, isOfRun: true });
  for (const { change, part } of earlier) {
    const { at, began } = change;
    const place = placeOfRequest(part.write, told);
    // “Had already sent” and “sends” together would sound like two requests, so only the one that fits stays.
    const replaces = part.type === 'sentEarlier' && told[place]?.part.type === 'requested';
    const overtakes = (one: DraftSentence) =>
      changes.some((other) => other.origin && began < other.at && other.at < at && tells(one.part, other));
    if (replaces && began > from && !told.slice(0, place).some(overtakes)) continue;
    told.splice(place < 0 ? placeOf(at, told, step) : place, Number(replaces), { part, from, at, isOfRun: true });
  }
  return told;
}
