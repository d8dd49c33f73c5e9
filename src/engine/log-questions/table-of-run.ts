/** Builds a table of logs from a frame of a run, so that `answerLogQuestions` can analyze it. */

import { type Command, type Entry, entriesBetween, entryAt, type Operation } from '../cluster-model';
import { type LogTable, SCENARIO_LIMITS, type TableRow } from '../scenario-text';
import { isLinkCut } from '../sim/cluster-state';
import type { Frame } from '../trace/frame-types';

/** Why a frame can't be turned into a table of logs. */
export type NotApplicable = 'otherProtocol' | 'ruleOff' | 'membersChange' | 'priorities' | 'unknownEntries' | 'tooLong';

/** If the logs are longer than this, the committed prefix that they all share is left out. */
const LONG_LOG = 30;
/** How many entries of that shared prefix are still shown. */
const CONTEXT = 3;

/** The table of a frame, if the questions apply to it. */
export function tableOfFrame(frame: Frame): LogTable | NotApplicable {
  const { servers, options, firstVoters } = frame;
  if (servers.some(({ stored }) => stored !== null) || options.batchMax === undefined) return 'otherProtocol';
  if (options.off.length > 0) return 'ruleOff';
  if (firstVoters.length < servers.length || servers.some(({ configurationIndex }) => configurationIndex > 0)) {
    return 'membersChange';
  }
  return options.priorities?.includes(0) ? 'priorities' : logsOfFrame(frame);
}

/** The logs, terms, votes, and leaders in a frame of a Raft run. Messages in flight count as lost. */
export function logsOfFrame({ servers, firstIndex }: Frame): LogTable | NotApplicable {
  const longest = Math.max(...servers.map(({ log }) => log.index));
  const first = longest - firstIndex < LONG_LOG ? firstIndex : Math.max(firstIndex, settledUpTo(servers) + 1 - CONTEXT);
  if (longest - first >= SCENARIO_LIMITS.entries || first > SCENARIO_LIMITS.firstIndex) return 'tooLong';
  if (servers.some(({ term }) => term > SCENARIO_LIMITS.term)) return 'tooLong';
  const logs = servers.map(({ log }) => entriesBetween(log, first, log.index));
  const isKnown = (log: readonly Entry[], i: number) =>
    log.length === Math.max(0, servers[i].log.index - first + 1) && log.every(({ term }) => term > 0);
  if (!logs.every(isKnown)) return 'unknownEntries';
  const rows = servers.map(
    ({ name, term, votedFor, role, status, commitIndex }, i): TableRow => ({
      name,
      log: logs[i].map((entry) => ({ term: entry.term, command: operationOf(entry.command) })),
      committed: Math.min(logs[i].length, Math.max(0, commitIndex - first + 1)),
      leader: role === 'leader' && status !== 'crashed',
      down: status === 'crashed',
      term,
      votedFor,
    }),
  );
  return { firstIndex: first, rows };
}

/** The last index that is committed and the same on all servers. */
function settledUpTo(servers: Frame['servers']): number {
  const committed = Math.max(...servers.map(({ commitIndex }) => commitIndex));
  let index = Math.min(committed, ...servers.map(({ log }) => log.index));
  while (index > 0 && new Set(servers.map(({ log }) => entryAt(log, index)?.term)).size > 1) index--;
  return index;
}

function operationOf(command: Command): Operation | null {
  const shown = command.type === 'client' ? command.operation : command;
  if (shown.type === 'put') return shown;
  return 'text' in shown && shown.text !== ''
    ? { type: 'text', key: '', text: shown.text.slice(0, SCENARIO_LIMITS.command) }
    : null;
}

/**
 * Whether any link between two servers is cut. The answers about a table of logs ignore partitions, so they need a
 * warning if there is one.
 */
export const hasCutLink = ({ servers, network }: Frame): boolean =>
  servers.some((from) => servers.some((to) => from !== to && isLinkCut(network, from.id, to.id)));
