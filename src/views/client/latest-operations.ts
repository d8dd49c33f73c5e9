/** The latest operations of all clients, with their results. */

import { highestValueOnQuorum } from '../../engine/cluster-model';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { logIndexOfOperation } from '../../engine/trace/operation-index';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import { hasMajority, talksTo } from '../../engine/trace/reach';
import type { OperationTextParams } from '../../i18n/en/sandbox/client';
import { formatOperation } from '../../store/texts/operation-text';

export interface OperationRow extends OperationTextParams {
  readonly key: string;
  readonly command: string;
  /** The key and the start of an answered read that bypassed the log, which may be stale. */
  readonly readKey?: string;
  readonly readAt?: number;
}

/** Removes the log index from a row if the protocol doesn't report indexes to clients. */
export const operationRowForDisplay = (row: OperationRow, { hasIndexes }: ProtocolKit): OperationRow =>
  hasIndexes ? row : { ...row, index: 0 };

type ClientView = Frame['clients'][number];

export function latestOperations(frame: Frame, count: number): OperationRow[] {
  const rows = frame.clients.flatMap((client) => [
    ...client.recent
      .slice(-count)
      .map((finished) => ({ at: finished.invokedAt, row: finishedOperationRow(client.id, finished) })),
    ...client.pending
      .slice(-count)
      .map((pending) => ({ at: pending.invokedAt, row: pendingRow(frame, client, pending) })),
  ]);
  return rows
    .sort((a, b) => a.at - b.at)
    .slice(-count)
    .map(({ row }) => row);
}

export function finishedOperationRow(id: number, finished: ClientView['recent'][number]): OperationRow {
  const { serial, operation, target, attempts, index, value, status, finishedAt, invokedAt } = finished;
  const isRead = operation.type === 'get' || operation.type === 'read';
  const outcome = isRead && status !== 'fail' ? (status === 'ok' ? 'read' : 'unread') : status;
  const command = formatOperation(operation);
  const read = operation.type === 'read' && status === 'ok' && { readKey: operation.key, readAt: invokedAt };
  return {
    ...read,
    key: `${id} ${serial}`,
    command,
    outcome,
    target,
    index,
    value,
    age: finishedAt - invokedAt,
    attempts,
  };
}

function pendingRow(frame: Frame, { id }: ClientView, pending: ClientView['pending'][number]): OperationRow {
  const { serial, operation, target, attempts } = pending;
  const server = frame.servers[target - 1];
  const index = server === undefined ? 0 : logIndexOfOperation(server.log, id, serial);
  const carrier = frame.servers.find(
    (one) => canCommit(frame, one) && logIndexOfOperation(one.log, id, serial) === index,
  );
  const isAnswered = frame.replies.some(
    (reply) => reply.from === target && reply.to === id && reply.serial === serial && reply.answer.type === 'done',
  );
  const outcome = isAnswered && index > 0 ? 'answering' : pendingOutcome(server, carrier, index, pending);
  return {
    key: `${id} ${serial}`,
    command: formatOperation(operation),
    outcome,
    target,
    index,
    value: null,
    age: 0,
    attempts,
  };
}

/** `server` is the request's target, and `carrier` is a leader that can commit the entry at `index`. */
function pendingOutcome(
  server: ServerView | undefined,
  carrier: ServerView | undefined,
  index: number,
  { attempts, operation, pinned }: ClientView['pending'][number],
): OperationRow['outcome'] {
  if (server?.status === 'crashed') return pinned ? 'awaits' : 'down';
  if (server !== undefined && index > 0) {
    if (index <= Math.max(server.commitIndex, carrier?.commitIndex ?? 0)) return 'unheard';
    if (carrier !== undefined) {
      const stored = highestValueOnQuorum(carrier.configuration, carrier.matchIndex ?? []);
      // If the leader knows that a majority stores the entry but hasn't committed it, it's from an older term (§5.4.2).
      return index <= stored ? 'older' : 'waiting';
    }
    // This leader can't commit the entry unless it regains a majority.
    if (server.role === 'leader') return 'stuck';
  }
  if (operation.type === 'read' && (server?.leaderActivity?.readsWaiting ?? 0) > 0) return 'reading';
  return attempts > 1 ? 'asked' : 'sent';
}

/**
 * Whether the server is a leader that can reach a majority of running servers whose terms aren't newer than its own.
 */
const canCommit = (frame: Frame, server: ServerView): boolean =>
  server.role === 'leader' &&
  hasMajority(
    frame,
    server,
    ({ id, status, term }) => status !== 'crashed' && term <= server.term && talksTo(frame, server.id, id),
  );
