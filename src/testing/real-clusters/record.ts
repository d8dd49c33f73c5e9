/**
 * Puts a real etcd, Consul or Nomad through failures, and saves its logs with what really happened:
 *
 *   node src/cli/run.mjs src/testing/real-clusters/record.ts PROGRAM FOLDER [SCENARIO…]
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { RealCluster } from './cluster';
import { REAL_CLUSTER_PROGRAMS } from './programs';

/** Each scenario starts with a healthy cluster, whose leader is the first of `members`. */
const SCENARIOS: Record<string, (cluster: RealCluster, members: string[]) => Promise<void>> = {
  async kill(cluster, [leader]) {
    cluster.signal('kill', leader);
    await sleep(8000);
    cluster.start(leader);
  },
  async terminate(cluster, [leader]) {
    cluster.signal('terminate', leader);
    await sleep(6000);
    cluster.start(leader);
  },
  async pause(cluster, [leader]) {
    cluster.signal('pause', leader);
    await sleep(9000);
    cluster.signal('resume', leader);
  },
  transfer: (cluster, [leader, successor]) => cluster.order(leader, 'transferTo', successor),
  async 'failed-transfer'(cluster, [leader, successor]) {
    cluster.signal('pause', successor);
    await cluster.order(leader, 'transferTo', successor);
    cluster.signal('kill', successor);
    await sleep(500);
    cluster.start(successor);
    await sleep(7000);
    cluster.signal('kill', leader);
  },
  async 'lost-majority'(cluster, [, ...followers]) {
    for (const name of followers) cluster.signal('kill', name);
    await sleep(11_000);
    for (const name of followers) cluster.start(name);
  },
  async 'restart-all'(cluster, members) {
    for (const name of members) cluster.signal('kill', name);
    await sleep(10_000);
    for (const name of members) cluster.start(name);
  },
  'removed-leader': (cluster, [leader, follower]) => cluster.order(follower, 'remove', leader),
  'removed-follower': (cluster, [leader, follower]) => cluster.order(leader, 'remove', follower),
  async learner(cluster, [leader, ...followers]) {
    await cluster.addLearner(leader);
    await sleep(4000);
    for (const name of followers) cluster.signal('kill', name);
    await sleep(6000);
  },
  async wiped(cluster, [, follower]) {
    cluster.signal('kill', follower);
    await sleep(1000);
    cluster.wipe(follower);
    cluster.start(follower);
    await sleep(4000);
    cluster.start(follower);
  },
};

/** etcd refuses to change its members until all have been connected for five seconds. */
const SETTLE_MS = 6500;

export async function main([executable = '', folder, ...chosen]: string[]): Promise<number> {
  const program = REAL_CLUSTER_PROGRAMS[basename(executable)];
  if (program === undefined || folder === undefined) {
    console.error('Name the program etcd, consul or nomad, and a folder for the logs.');
    return 2;
  }
  for (const [name, scenario] of Object.entries(SCENARIOS)) {
    if (program.lacks.includes(name) || (chosen.length > 0 && !chosen.includes(name))) continue;
    await Promise.all(
      Object.entries(program.variants).map(([variant, flags]) =>
        record(
          new RealCluster(program, [executable, ...flags]),
          scenario,
          join(folder, basename(executable), `${name}-${variant}`),
        ),
      ),
    );
    console.log(name);
  }
  return 0;
}

async function record(cluster: RealCluster, scenario: (typeof SCENARIOS)[string], folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  try {
    await cluster.found();
    await cluster.roles();
    await sleep(SETTLE_MS);
    await scenario(cluster, await cluster.roles());
    await sleep(SETTLE_MS);
  } finally {
    for (const [name, log] of await cluster.close()) {
      // Remove build paths from stack traces, and our own polling for the leader, which fills most of a log.
      const kept = log.replace(/(?<=\t|\\t)\/[\w./@+-]*\//g, '').replace(/^.*\/v1\/agent\/self.*\n/gm, '');
      writeFileSync(join(folder, `${name}.log.gz`), gzipSync(kept));
    }
    writeFileSync(join(folder, 'truth.json'), `${JSON.stringify(cluster.truth, null, 2)}\n`);
  }
}
