/**
 * A real cluster on loopback addresses. It records what's done to it, and polls its members to see which is the leader.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RealClusterGroundTruth, RealClusterOperation } from './ground-truth';
import type { JsonRequester, RealClusterAdminCommand, RealClusterMember, RealClusterProgram } from './programs';

const FOUNDERS = ['m1', 'm2', 'm3'];
const LEARNER = 'm4';
const POLL_MS = 100;

interface RunningMember extends RealClusterMember {
  process: ChildProcess | null;
}

export class RealCluster {
  readonly truth: RealClusterGroundTruth = { ids: {}, addresses: {}, operations: [], leaderships: [] };
  private readonly folder = mkdtempSync(join(tmpdir(), 'cluster-'));
  private readonly members = new Map<string, RunningMember>();
  private readonly program: RealClusterProgram;
  private readonly command: readonly string[];
  private isOpen = true;

  /** @param command the executable and any extra flags */
  constructor(program: RealClusterProgram, command: readonly string[]) {
    this.program = program;
    this.command = command;
  }

  async found(): Promise<void> {
    for (const name of FOUNDERS) await this.add(name);
    for (const name of FOUNDERS) this.start(name, 'new');
  }

  start(name: string, state: 'new' | 'existing' = 'existing'): void {
    const member = this.member(name);
    const [executable, ...flags] = this.command;
    const { args, config } = this.program.launch(member, [...this.members.values()], state === 'new');
    if (config !== undefined) writeFileSync(join(this.folder, `${name}.json`), JSON.stringify(config));
    const log = openSync(join(this.folder, `${name}.log`), 'a');
    this.note('start', name);
    member.process = spawn(executable, [...args, ...flags], {
      cwd: this.folder,
      env: { PATH: process.env.PATH, TZ: 'UTC' },
      stdio: ['ignore', log, log],
    });
    closeSync(log);
  }

  signal(type: 'kill' | 'terminate' | 'pause' | 'resume', name: string): void {
    const signals = { kill: 'SIGKILL', terminate: 'SIGTERM', pause: 'SIGSTOP', resume: 'SIGCONT' } as const;
    this.note(type, name);
    this.member(name).process?.kill(signals[type]);
  }

  wipe(name: string): void {
    this.note('wipe', name);
    rmSync(join(this.folder, name), { recursive: true });
  }

  /** Sends an administrative request about the member `name` to the member `through`. */
  async order(through: string, type: RealClusterAdminCommand, name: string): Promise<void> {
    this.note(type, name);
    await this.program.order(this.requestTo(through, 3000), type, this.member(name), this.truth.ids[name] ?? '');
  }

  async addLearner(through: string): Promise<void> {
    await this.add(LEARNER);
    await this.order(through, 'addLearner', LEARNER);
    this.start(LEARNER);
  }

  /** Waits until there's a leader. Returns the leader, followed by the other founders. */
  async roles(): Promise<string[]> {
    const since = Date.now();
    while (Date.now() - since < 60_000) {
      await sleep(POLL_MS);
      const leader = this.truth.leaderships.findLast(({ to }) => to > since)?.member;
      if (leader !== undefined) return [leader, ...FOUNDERS.filter((name) => name !== leader)];
    }
    throw new Error('nobody leads');
  }

  /** Stops all members, and returns each one's log. */
  async close(): Promise<Map<string, string>> {
    this.isOpen = false;
    const running = [...this.members].filter(([, one]) => one.process?.exitCode === null && !one.process.signalCode);
    const exits = running.map(([, one]) => one.process && once(one.process, 'exit'));
    // Pause them all first, so that no member logs another one's exit.
    for (const type of ['pause', 'kill'] as const) for (const [name] of running) this.signal(type, name);
    await Promise.all(exits);
    const logs = [...this.members.keys()].map(
      (name) => [name, readFileSync(join(this.folder, `${name}.log`), 'utf8')] as const,
    );
    rmSync(this.folder, { recursive: true });
    return new Map(logs);
  }

  private async add(name: string): Promise<void> {
    const host = `127.0.59.${this.members.size + 1}`;
    const ports = { client: await freePort(host), peer: await freePort(host), gossip: await freePort(host) };
    this.members.set(name, { name, host, ports, process: null });
    this.truth.addresses = { ...this.truth.addresses, [name]: `${host}:${ports.peer}` };
    void this.watch(name);
  }

  private async watch(name: string): Promise<void> {
    const { ids, leaderships } = this.truth;
    while (this.isOpen) {
      const status = await this.program.status(this.requestTo(name, 500));
      const now = Date.now();
      if (status !== null) ids[name] = status.id;
      if (status?.isLeader) {
        const known = leaderships.find((one) => one.term === status.term && one.member === name);
        if (known === undefined) leaderships.push({ member: name, term: status.term, from: now, to: now });
        else known.to = now;
      }
      await sleep(POLL_MS);
    }
  }

  /** Sends requests to a member. Failures give null, because many scenarios make a member unresponsive on purpose. */
  private requestTo(name: string, timeout: number): JsonRequester {
    return async <T>(method: string, path: string, body?: object) => {
      const { host, ports, process } = this.member(name);
      if (process?.exitCode !== null || process.signalCode !== null) return null;
      const request = { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(timeout) };
      return fetch(`http://${host}:${ports.client}${path}`, request)
        .then((response) => response.json() as Promise<T>)
        .catch(() => null);
    };
  }

  private member(name: string): RunningMember {
    const member = this.members.get(name);
    if (member === undefined) throw new Error(`there is no member ${name}`);
    return member;
  }

  private note(type: RealClusterOperation, member: string): void {
    this.truth.operations.push({ at: Date.now(), type, member });
  }
}

async function freePort(host: string): Promise<number> {
  const server = createServer().listen(0, host);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
