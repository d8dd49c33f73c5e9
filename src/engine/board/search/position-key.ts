/** Gives equivalent positions the same key, including positions that differ only in the servers' names. */
import type { Log } from '../../cluster-model';
import { type RaftServer, snapshotLastIndex } from '../../raft';
import type { ServerHost, SimulatedCluster } from '../../sim';
import { wordOf } from '../move-outcome';
import type { Past } from './past';
import { areServersAlike, type QuickPosition } from './quick-position';

/** Packs a list of small numbers into a string, one per character. */
const textOf = (numbers: number[]): string => String.fromCharCode(...numbers);

export class PositionKeys {
  private readonly hasNames: boolean;
  private readonly numbers = new Map<string, number>();
  private readonly logs = new WeakMap<Log, number>();
  private readonly pasts = new WeakMap<Past, number>();

  constructor(origin: SimulatedCluster) {
    this.hasNames = !areServersAlike(origin);
  }

  /** @param counts any other numbers that limit the next moves */
  keyOf({ hosts, past }: QuickPosition, counts: readonly number[]): string {
    const own = hosts.map((host) => this.numberOfHost(host, past));
    const order = this.hasNames ? hosts : this.sorted(hosts, own);
    const key = [...counts];
    const push = (number: number) => key.push(number & 0xffff, number >>> 16);
    push(this.numberOfPast(past));
    for (const { id, server, durable } of order) {
      push(own[id - 1]);
      key.push(
        order.findIndex((other) => other.id === server.votedFor) + 1,
        order.findIndex((other) => other.id === durable.votedFor) + 1,
      );
      if (server.role !== 'follower') for (const other of order) push(knowledgeOf(server, other.id));
    }
    return textOf(key);
  }

  /**
   * Sorts the servers by their state, then by their votes and by what the others know about them. A tie can give
   * equivalent positions different keys, which slows the search but can't hide a win.
   */
  private sorted(hosts: readonly ServerHost[], own: readonly number[]): ServerHost[] {
    const voteOf = ({ id, server: { votedFor } }: ServerHost) =>
      votedFor === null ? -2 : votedFor === id ? -1 : own[votedFor - 1];
    const fameOf = ({ id }: ServerHost) =>
      hosts.reduce(
        (sum, { server }, i) =>
          sum +
          (own[i] + 1) *
            (Number(server.votedFor === id) + (server.role === 'follower' ? 0 : 2 * knowledgeOf(server, id))),
        0,
      );
    return hosts.toSorted((a, b) => own[a.id - 1] - own[b.id - 1] || voteOf(a) - voteOf(b) || fameOf(a) - fameOf(b));
  }

  /** A number that identifies the parts of a server's state that don't refer to any server by ID. */
  private numberOfHost({ id, status, server, durable, store }: ServerHost, { leaders, history }: Past): number {
    const { role, currentTerm, commitIndex, reads } = server;
    let text = `${status[0]}${role[0]}${currentTerm} ${durable.currentTerm} ${this.numberOfLog(server.log)} ${commitIndex} ${snapshotLastIndex(server)}`;
    if (leaders !== null) for (const led of leaders) if (led.server === id) text += `^${led.term}`;
    if (history !== null) {
      text += `=${store.values.get('x')}`;
      for (const read of reads) text += `?${'command' in read && read.command.serial} ${read.index}`;
    }
    return this.numberOf(text);
  }

  private numberOfLog(log: Log): number {
    let number = this.logs.get(log);
    if (number === undefined) {
      const { previous, term, command } = log;
      const word = wordOf(log) ?? JSON.stringify(command);
      number = this.numberOf(`${previous && this.numberOfLog(previous)}:${term} ${word}`);
      this.logs.set(log, number);
    }
    return number;
  }

  private numberOfPast(past: Past): number {
    let number = this.pasts.get(past);
    if (number === undefined) {
      const logs = past.logs?.map((log) => this.numberOfLog(log)).sort();
      const commits = past.commits?.map(({ entry, term }) => `${this.numberOfLog(entry)}@${term}`).sort();
      const applied = past.applied?.map((entry) => this.numberOfLog(entry));
      number = this.numberOf(`${logs}|${commits}|${applied}|${past.history}`);
      this.pasts.set(past, number);
    }
    return number;
  }

  private numberOf(text: string): number {
    const number = this.numbers.get(text) ?? this.numbers.size;
    if (number === this.numbers.size) this.numbers.set(text, number);
    return number;
  }
}

/** Encodes what a leader or candidate knows about another server as one number. */
function knowledgeOf(server: RaftServer, id: number): number {
  if (server.role !== 'leader')
    return Number(server.votesGranted.includes(id)) + 2 * Number(server.votesRefused.includes(id));
  if (id === server.id) return 0;
  let confirmed = 0;
  for (const { stamp } of server.reads) if (stamp <= server.ackedStamp[id]) confirmed++;
  return (server.nextIndex[id] ?? 0) + 0x800 * (server.matchIndex[id] ?? 0) + 0x400000 * confirmed;
}
