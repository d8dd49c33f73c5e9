/** Serializes servers, logs, and commands in the raft-trace/1 format. */
import {
  type Command,
  type Configuration,
  entriesBetween,
  entryAt,
  type Log,
  membersOf,
  type Operation,
  type ServerId,
} from '../../cluster-model';
import type { Snapshot } from '../../raft';
import type { ServerHost } from '../../sim';

export type JsonFields = Record<string, unknown>;

/** A server's ID in an exported trace. */
export const exportedServerId = (id: ServerId): string => `S${id}`;

/** A server's exported fields, except for the log. `votesGranted` doesn't include pre-votes. */
export function serverStateJsonWithoutLog({ server, electionAt }: ServerHost, tellsDeadline: boolean): JsonFields {
  const leads = server.role === 'leader';
  const collects = leads || server.role === 'candidate';
  const others = membersOf(server.configuration).filter((id) => id !== server.id);
  const indexes = (of: readonly number[]) => Object.fromEntries(others.map((id) => [exportedServerId(id), of[id]]));
  return {
    currentTerm: server.currentTerm,
    votedFor: server.votedFor === null ? null : exportedServerId(server.votedFor),
    role: server.role,
    commitIndex: server.commitIndex,
    lastApplied: server.lastApplied,
    votesGranted: collects ? server.votesGranted.map(exportedServerId) : [],
    nextIndex: leads ? indexes(server.nextIndex) : {},
    matchIndex: leads ? indexes(server.matchIndex) : {},
    ...(tellsDeadline && electionAt < Number.POSITIVE_INFINITY ? { electionDeadline: electionAt / 1000 } : {}),
  };
}

export function serverStateJson(host: ServerHost, tellsDeadline: boolean): JsonFields {
  return { ...serverStateJsonWithoutLog(host, tellsDeadline), ...logJson(host.server.log, host.server.snapshot) };
}

/** The entries after the snapshot, with the snapshot's last index, term, and configuration as `base`. */
export function logJson(log: Log, snapshot: Snapshot | null): JsonFields {
  const base = snapshot?.last.index ?? 0;
  const entries = entriesBetween(log, base + 1, log.index);
  return {
    log: entries.map(({ term }) => term),
    cmds: entries.map(({ command }) => commandJson(command)),
    base:
      snapshot === null
        ? { index: 0, term: 0 }
        : { index: base, term: snapshot.last.term, cfg: configurationJson(snapshot.configuration.configuration) },
  };
}

export function stringifyFields(state: JsonFields): Map<string, string> {
  return new Map(Object.entries(state).map(([key, value]) => [key, JSON.stringify(value)]));
}

/** The change from one log to another, which means truncating from index `from` on and then appending. */
export function logDeltaJson(before: Log, after: Log): JsonFields {
  let kept = Math.min(before.index, after.index);
  while (kept > 0 && entryAt(before, kept) !== entryAt(after, kept)) kept--;
  const entries = entriesBetween(after, kept + 1, after.index);
  return {
    from: kept + 1,
    terms: entries.map(({ term }) => term),
    cmds: entries.map(({ command }) => commandJson(command)),
  };
}

export function commandJson(command: Command): JsonFields {
  if (command.type === 'noop') return { noop: true };
  if (command.type === 'opaque') return { text: command.text };
  if (command.type === 'configuration') return { cfg: configurationJson(command.configuration) };
  if (command.operation.type === 'text') return { text: command.operation.text };
  return { client: `C${command.client}`, op: command.serial, ...operationJson(command.operation) };
}

export function configurationJson({ voters, next }: Configuration): unknown {
  return next === null
    ? voters.map(exportedServerId)
    : { old: voters.map(exportedServerId), new: next.map(exportedServerId) };
}

/** An operation in an exported trace. Reads that bypass the log are written as gets, which is what clients see. */
export function operationJson(operation: Operation): JsonFields {
  switch (operation.type) {
    case 'read':
    case 'text':
      return { f: 'get', key: operation.key };
    case 'cas':
      return { f: 'cas', key: operation.key, value: operation.expected, value2: operation.value };
    default: {
      const { type: f, ...fields } = operation;
      return { f, ...fields };
    }
  }
}
