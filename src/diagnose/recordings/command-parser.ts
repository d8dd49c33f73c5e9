/** Parses the commands in recorded log entries. Raft doesn't look inside them, so a recording may leave them out. */

import type { Command, Operation } from '../../engine/cluster-model';
import { isRecord } from '../../engine/utils';
import type { JsonFieldReader, JsonObject } from './json-field-reader';
import type { NodeIdRegistry } from './node-id-registry';

/** How many characters are shown of a command that the key-value store doesn't understand. */
const MAX_COMMAND_CHARS = 40;
/** How many unanswered requests a client can have. Assume that older requests are never retried. */
const MAX_PENDING_REQUESTS = 100;

const OPERATIONS = ['put', 'append', 'get', 'inc', 'cas'] as const;

const NOOP: Command = { type: 'noop' };

export const UNKNOWN_COMMAND: Command = { type: 'opaque', text: '' };

interface Parts {
  readonly reader: JsonFieldReader;
  readonly names: NodeIdRegistry;
}

export class RecordedCommandParser {
  private readonly parts: Parts;
  /** Equal commands share one object. */
  private readonly known = new Map<string, Command>();

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** All commands that any line names. */
  get all(): readonly Command[] {
    return [...this.known.values()];
  }

  command(value: unknown, field: string): Command {
    if (value === undefined) return UNKNOWN_COMMAND;
    const text = JSON.stringify(value);
    const known = this.known.get(text);
    if (known !== undefined) return known;
    const command = this.make(value, field);
    this.known.set(text, command);
    return command;
  }

  private make(value: unknown, field: string): Command {
    if (value === null || isNoop(value)) return NOOP;
    if (isRecord(value) && 'cfg' in value) {
      return { type: 'configuration', configuration: this.parts.names.configuration(value.cfg, `${field}.cfg`) };
    }
    if (isRecord(value) && typeof value.f === 'string' && 'key' in value) return this.clientCommand(value, field);
    const written = typeof value === 'string' ? writtenPut(value) : null;
    if (written !== null) return { type: 'client', client: 0, serial: 0, oldest: 0, operation: written };
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return { type: 'opaque', text: text.slice(0, MAX_COMMAND_CHARS) };
  }

  private clientCommand(value: JsonObject, field: string): Command {
    const { reader, names } = this.parts;
    const client = value.client === undefined ? 0 : names.client(value.client, `${field}.client`);
    const serial = value.op === undefined ? 0 : reader.integer(value.op, `${field}.op`);
    const oldest = Math.max(0, serial - MAX_PENDING_REQUESTS);
    return { type: 'client', client, serial, oldest, operation: this.operation(value, `${field}.`) };
  }

  /** Parses a key-value operation from the fields `f` (its type), `key`, `value`, and `value2`. */
  operation(line: JsonObject, prefix: string): Operation {
    const { reader } = this.parts;
    const type = reader.oneOf(line.f, `${prefix}f`, OPERATIONS);
    const key = this.value(line.key, `${prefix}key`) ?? '';
    switch (type) {
      case 'get':
      case 'inc':
        return { type, key };
      case 'cas': {
        const expected = this.value(line.value, `${prefix}value`);
        return { type, key, expected, value: this.value(line.value2, `${prefix}value2`) ?? '' };
      }
      default:
        return { type, key, value: this.value(line.value, `${prefix}value`) ?? '' };
    }
  }

  /** Converts a value to a string, or to null if it's missing. */
  value(value: unknown, field: string): string | null {
    if (value === null || value === undefined) return null;
    if (typeof value === 'number' || typeof value === 'boolean') return String(value);
    return this.parts.reader.text(value, field, 10_000);
  }
}

function isNoop(value: unknown): boolean {
  if (isRecord(value)) return value.noop === true;
  return typeof value === 'string' && /^no-?op$/i.test(value);
}

/** Parses common notations for writing a value, such as `set x 5`, `x=5`, and `x<-5`. */
function writtenPut(text: string): Operation | null {
  const found =
    /^(?:set|put)\s+(\S{1,32})\s+(\S.{0,63})$/i.exec(text) ?? /^(\w{1,32})\s*(?::?=|<-|←)\s*(\S.{0,63})$/.exec(text);
  return found === null ? null : { type: 'put', key: found[1], value: found[2] };
}
