/**
 * What all protocols share: servers, roles, logs, commands and configurations. Every kit presents its state in these
 * terms, which are Raft's, so `engine/raft` defines them. Code that works for any protocol imports them from here.
 */

export { type ClientCommand, type Command, type Operation, READ_MODES, type ReadMode } from './raft/command';
export {
  type Configuration,
  configurationOf,
  EMPTY_CONFIGURATION,
  highestValueOnQuorum,
  isMember,
  isQuorum,
  majoritySize,
  membersOf,
  type ServerId,
} from './raft/configuration';
export type { ClientReply } from './raft/effects';
export {
  appendToLog,
  EMPTY_LOG,
  type Entry,
  entriesBetween,
  entryAt,
  type Log,
  type LogIndex,
  type Term,
  termAt,
  truncateFrom,
} from './raft/log';
export type { MessageSymbol } from './raft/message';
export type { Role } from './raft/server';
