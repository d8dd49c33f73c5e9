import { type Configuration, EMPTY_CONFIGURATION, type ServerId } from '../../engine/cluster-model';
import { isRecord } from '../../engine/utils';
import type { JsonFieldReader } from './json-field-reader';

export const MAX_RECORDED_SERVERS = 9;

export class NodeIdRegistry {
  /** The servers' names. Index 0 is S1. */
  readonly nodes: string[] = [];
  private readonly clients = new Map<string, number>();
  private readonly reader: JsonFieldReader;

  constructor(reader: JsonFieldReader) {
    this.reader = reader;
  }

  add(node: string): ServerId {
    return this.nodes.push(node);
  }

  has(node: unknown): boolean {
    return typeof node === 'string' && this.nodes.includes(node);
  }

  server(value: unknown, field: string): ServerId {
    const at = typeof value === 'string' ? this.nodes.indexOf(value) : -1;
    if (at < 0) this.reader.refuse(field, { type: 'node', values: this.nodes }, value);
    return at + 1;
  }

  servers(value: unknown, field: string): ServerId[] {
    return this.reader.list(value, field).map((one, i) => this.server(one, `${field}[${i}]`));
  }

  /** Parses a configuration, which is either a list of voters or both halves of a joint configuration. */
  configuration(value: unknown, field: string): Configuration {
    if (Array.isArray(value)) return { voters: ascending(this.servers(value, field)), next: null };
    if (!isRecord(value)) {
      this.reader.refuse(field, { type: 'list' }, value);
      return EMPTY_CONFIGURATION;
    }
    const voters = ascending(this.servers(value.old, `${field}.old`));
    return { voters, next: ascending(this.servers(value.new, `${field}.new`)) };
  }

  /** Converts an object that maps server names to log indexes into an array indexed by `ServerId`. */
  indexes(value: unknown, field: string): number[] {
    const indexes: number[] = [];
    for (const [name, index] of Object.entries(this.reader.object(value, field))) {
      const id = this.server(name, `${field}.${name}`);
      indexes[id] = this.reader.integer(index, `${field}.${name}`);
    }
    // Missing indexes become 0, so that the array has no holes.
    return Array.from(indexes, (index) => index ?? 0);
  }

  /** A client's ID, which is the number in its name if that's available, or else the next free number. */
  client(value: unknown, field: string): number {
    const name = typeof value === 'number' ? String(value) : this.reader.text(value, field, 64);
    const known = this.clients.get(name);
    if (known !== undefined) return known;
    const taken = new Set(this.clients.values());
    let number = Number(/^[cC]?(\d{1,4})$/.exec(name)?.[1] ?? 1);
    while (taken.has(number)) number++;
    this.clients.set(name, number);
    return number;
  }
}

const ascending = (ids: readonly ServerId[]): ServerId[] => [...new Set(ids)].sort((a, b) => a - b);
