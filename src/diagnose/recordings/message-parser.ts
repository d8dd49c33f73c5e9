/** Converts raft-trace/1 messages to the engine's messages. Missing optional fields get default values. */

import { appendToLog, EMPTY_LOG, type Entry, entryAt, type Log, type Term } from '../../engine/cluster-model';
import { MESSAGE_TYPES, type Message } from '../../engine/raft';
import { isRecord } from '../../engine/utils';
import type { RecordedCommandParser } from './command-parser';
import { UNKNOWN_COMMAND } from './command-parser';
import type { JsonFieldReader, JsonObject } from './json-field-reader';
import type { NodeIdRegistry } from './node-id-registry';
import type { RecordedStateParser } from './state-parser';

type Envelope = Pick<Message, 'id' | 'from' | 'to' | 'term'>;

interface Parts {
  readonly reader: JsonFieldReader;
  readonly names: NodeIdRegistry;
  readonly commands: RecordedCommandParser;
  readonly states: RecordedStateParser;
}

export class RecordedMessageParser {
  private readonly parts: Parts;
  private readonly sent = new Map<number, Message>();
  /** The numbers assigned to message IDs that are strings. */
  private readonly ids = new Map<string, number>();

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** Converts a message ID, which may be a number or a string, to a number. */
  id(value: unknown, field: string): number {
    if (typeof value === 'number') return this.parts.reader.integer(value, field);
    const text = this.parts.reader.text(value, field);
    const known = this.ids.get(text) ?? -1 - this.ids.size;
    this.ids.set(text, known);
    return known;
  }

  message(value: unknown, field: string): Message {
    const { reader, names } = this.parts;
    const msg = reader.object(value, field);
    const envelope: Envelope = {
      id: this.id(msg.id, `${field}.id`),
      from: names.server(msg.from, `${field}.from`),
      to: names.server(msg.to, `${field}.to`),
      term: reader.integer(msg.term, `${field}.term`),
    };
    const message = this.typed(reader.oneOf(msg.type, `${field}.type`, MESSAGE_TYPES), msg, envelope, field);
    this.sent.set(message.id, message);
    return message;
  }

  private typed(type: (typeof MESSAGE_TYPES)[number], msg: JsonObject, envelope: Envelope, field: string): Message {
    const integer = (name: string) => this.parts.reader.integer(msg[name], `${field}.${name}`);
    const verdict = (name: string) => this.parts.reader.boolean(msg[name], `${field}.${name}`);
    const re = msg.re === undefined || msg.re === null ? 0 : this.id(msg.re, `${field}.re`);
    switch (type) {
      case 'RequestVote': {
        const transfer = msg.transfer === true;
        return {
          type,
          ...envelope,
          lastLogIndex: integer('lastLogIndex'),
          lastLogTerm: integer('lastLogTerm'),
          transfer,
        };
      }
      case 'PreVote': {
        const last = { lastLogIndex: integer('lastLogIndex'), lastLogTerm: integer('lastLogTerm') };
        return {
          type,
          ...envelope,
          nextTerm: msg.nextTerm === undefined ? envelope.term + 1 : integer('nextTerm'),
          ...last,
        };
      }
      case 'RequestVoteResponse':
        return { type, ...envelope, voteGranted: verdict('voteGranted'), re };
      case 'PreVoteResponse': {
        const asked = this.sent.get(re);
        const nextTerm = asked?.type === 'PreVote' ? asked.nextTerm : envelope.term + 1;
        return { type, ...envelope, voteGranted: verdict('granted'), nextTerm, re };
      }
      case 'AppendEntries': {
        const [prevLogIndex, prevLogTerm] = [integer('prevLogIndex'), integer('prevLogTerm')];
        const ownLog = this.parts.states.of(envelope.from).log;
        const entries = this.entries(msg.entries, `${field}.entries`, { prevLogIndex, prevLogTerm, ownLog });
        const leaderCommit = msg.leaderCommit === undefined ? 0 : integer('leaderCommit');
        return { type, ...envelope, stamp: 0, prevLogIndex, prevLogTerm, entries, leaderCommit };
      }
      case 'AppendEntriesResponse': {
        const success = verdict('success');
        const asked = this.sent.get(re);
        const prevLogIndex = asked?.type === 'AppendEntries' ? asked.prevLogIndex : 0;
        const matchIndex = success && msg.matchIndex !== undefined ? integer('matchIndex') : 0;
        return { type, ...envelope, stamp: 0, success, matchIndex, prevLogIndex, conflict: null, re };
      }
      case 'InstallSnapshot': {
        const [lastIncludedIndex, lastIncludedTerm] = [integer('lastIncludedIndex'), integer('lastIncludedTerm')];
        const last = this.parts.states.entry(
          lastIncludedIndex,
          lastIncludedTerm,
          this.parts.states.of(envelope.from).log,
        );
        const configuration = { configuration: this.parts.states.initial, index: 0 };
        const snapshot = { last, configuration, image: null };
        return { type, ...envelope, stamp: 0, lastIncludedIndex, lastIncludedTerm, snapshot };
      }
      case 'InstallSnapshotResponse':
        return {
          type,
          ...envelope,
          stamp: 0,
          matchIndex: msg.matchIndex === undefined ? 0 : integer('matchIndex'),
          re,
        };
      case 'TimeoutNow':
        return { type, ...envelope };
      case 'ReadIndex':
        return { type, ...envelope, client: integer('client'), serial: integer('serial') };
      case 'ReadIndexResponse': {
        const read = { client: integer('client'), serial: integer('serial') };
        return { type, ...envelope, ...read, readIndex: integer('readIndex'), re };
      }
    }
  }

  /** Parses a message's entries, reusing the entry objects in the sender's log where they match. */
  private entries(
    value: unknown,
    field: string,
    {
      prevLogIndex,
      prevLogTerm,
      ownLog,
    }: { readonly prevLogIndex: number; readonly prevLogTerm: Term; readonly ownLog: Log },
  ): Entry[] {
    const { reader, commands } = this.parts;
    const root: Entry = {
      index: prevLogIndex,
      term: prevLogTerm,
      command: UNKNOWN_COMMAND,
      previous: null,
      jump: null,
    };
    let last = prevLogIndex === 0 ? EMPTY_LOG : root;
    return (value === undefined ? [] : reader.list(value, field)).map((one, i) => {
      const [term, cmd] = Array.isArray(one) ? one : isRecord(one) ? [one.term, one.cmd] : [one, undefined];
      const command = commands.command(cmd, `${field}[${i}]`);
      const sent = { index: prevLogIndex + 1 + i, term: reader.integer(term, `${field}[${i}]`), command };
      const held = entryAt(ownLog, sent.index);
      const isHeld = held?.term === sent.term && (held.command === command || command === UNKNOWN_COMMAND);
      last = isHeld && held !== null ? held : appendToLog(last, sent.term, command);
      return last;
    });
  }
}
