/**
 * `npm run --silent hunt` searches for a run that violates a property. With rules turned off, and for protocols other
 * than Raft, it starts with a guided search in rounds. For Raft, it then tries random runs full of failures. These
 * include membership changes, snapshots, transfers, and all kinds of reads. With `--plain`, they leave those out and
 * make timers expire early instead. If no rule is off, it also checks that a cluster recovers once its faults end.
 */

import { availableParallelism } from 'node:os';
import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { findProtocolKit, loadAllProtocols } from '../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../engine/protocols/protocol-registry';
import { encodeAnyRun } from '../engine/protocols/run-link';
import { defaultRaftOptions, type RuleSwitch } from '../engine/raft';
import { ruleNamed } from '../engine/scenario-text/syntax/rule-names';
import { type AnyRun, MILLISECOND } from '../engine/sim';
import {
  counterexampleLength,
  type FuzzInput,
  type GuidedSearchInput,
  supportsRandomFuzzing,
  type ViolatingRun,
} from '../lab';
import type { Stall } from '../lab/recovery/check-recovery';
import type { WorkerPool } from '../workers';
import { type CliFlags, defineCommand, didYouMean, parseCliFlags, readIntegerFlag, UsageError } from './arguments';
import { createNodeWorkerPool } from './node-worker-pool';
import { localSiteUrl } from './package-info';

const FLAGS = {
  runs: { type: 'string' },
  rounds: { type: 'string' },
  seed: { type: 'string' },
  servers: { type: 'string' },
  for: { type: 'string' },
  protocol: { type: 'string' },
  off: { type: 'string', multiple: true },
  jobs: { type: 'string' },
  plain: { type: 'boolean' },
} as const;

interface Hunt {
  readonly protocol: string;
  /** The rules that are turned off. */
  readonly off: readonly string[];
  readonly trials: FuzzInput;
  readonly rounds: number;
  readonly jobs: number;
}

/** A batch is large enough to keep a thread busy, but small enough that the threads finish at about the same time. */
const RUNS_PER_BATCH = 50;

/**
 * The default number of guided rounds, if rules are off or the protocol has no random runs, and the number of moves in
 * each round.
 */
const DEFAULT_GUIDED_ROUNDS = 60;
const MOVES_PER_ROUND = 20_000;

const PROTOCOLS: readonly string[] = BUILT_IN_PROTOCOL_IDS;

const UNCHECKED =
  'The linearizability check skips local (stale) reads and may miss a violation when many operations on one key overlap.';

/** A protocol's rules, wrapped to the width of the help. */
const rulesOf = (protocol: string) =>
  `  ${protocol}:\n${(findProtocolKit(protocol)?.switches.join(', ') || 'none').replace(/(.{1,110})(?: |$)/g, '    $1\n')}`;

const help = () => `
Looks for a run that breaks a safety property and prints a link to it. Exits with status 1 if it finds one.
If no rule is off, it also heals random runs after their faults, and reports a cluster that doesn't recover.
${UNCHECKED}

  raftarium hunt [--runs 1000] [--seed 1]
  raftarium hunt --off commitOldTerm,voteTwice
  raftarium hunt --protocol paxos --off keepPromise
  raftarium hunt my-functions.js
  raftarium hunt my-protocol.js

  FILE.js         test your own server functions, such as grantVote, or your own protocol; exits with status 1 if
                  something is wrong. The file runs with your permissions, so use only code that you trust.

  --protocol ID   ${PROTOCOLS.join(', ')}
  --off RULE,…    turn off these rules
  --rounds N      the number of guided search rounds
  --runs N        the number of random runs after the guided search, and the number of runs to heal
  --seed N        the random seed
  --servers N     the number of servers (3 to 9)
  --for MS        the length of a run, in simulated milliseconds
  --plain         use only the features in Figure 2 of the paper
  --jobs N        the number of threads

The rules for --off, by protocol:
${PROTOCOLS.map(rulesOf).join('')}`;

export async function main(argv: string[]): Promise<number> {
  await loadAllProtocols();
  return defineCommand('hunt', help(), perform)(argv);
}

async function perform(argv: string[]): Promise<number> {
  const file = argv.find((text) => /\.[cm]?js$/i.test(text));
  const flags = parseCliFlags(
    argv.filter((text) => text !== file),
    FLAGS,
  );
  const hunt = readHunt(flags);
  if (file !== undefined) {
    const { seed, runs } = hunt.trials;
    return (await import('./fuzz-user-functions')).fuzzFunctionsFile(
      file,
      seed,
      flags.runs === undefined ? 1000 : runs,
    );
  }
  const pool = createNodeWorkerPool(hunt.jobs);
  try {
    return await search(pool, hunt);
  } finally {
    pool.close();
  }
}

async function search(pool: WorkerPool, hunt: Hunt): Promise<number> {
  const { protocol, trials } = hunt;
  const clock = startClock();
  const guided = await searchWithGuidance(pool, hunt, clock);
  if (guided.length > 0) return report(pool, guided, clock);
  const random = supportsRandomFuzzing(protocol) ? await searchAtRandom(pool, trials, clock) : null;
  if (random !== null) return report(pool, [random], clock);
  const stall = hunt.off.length === 0 ? await searchForStall(pool, hunt, clock) : null;
  if (stall !== null) return reportStall(stall);
  // Scripts read the standard output, so the caveat goes with the progress.
  process.stderr.write(`${UNCHECKED}\n`);
  return 0;
}

async function searchWithGuidance(pool: WorkerPool, { protocol, off, trials, rounds }: Hunt, clock: ProgressLog) {
  const { seed } = trials;
  const shares = Array.from(
    { length: rounds },
    (_, round): GuidedSearchInput => ({ protocol, seed, off, round, moves: MOVES_PER_ROUND }),
  );
  let moves = 0;
  const job = pool.start('explore', shares, {
    enough: ({ findings }) => findings.length > 0,
    done: (outcome, round) => {
      moves += outcome.moves;
      clock.say(`round ${round + 1} of ${rounds}, ${moves} moves`);
    },
  });
  const outcomes = await job.result;
  const findings = outcomes.at(-1)?.findings ?? [];
  if (rounds === 0) return findings;
  const what = findings.length > 0 ? `a violation of ${findings[0].violation.property}` : 'no violation';
  const sum = outcomes.reduce((total, outcome) => total + outcome.moves, 0);
  process.stdout.write(`${outcomes.length} guided rounds, ${sum} moves, ${what}, ${clock.seconds()} s\n`);
  return findings;
}

async function searchAtRandom(pool: WorkerPool, trials: FuzzInput, clock: ProgressLog): Promise<ViolatingRun | null> {
  let made = 0;
  const job = pool.start('tryRuns', sharesOf(trials), {
    enough: ({ finding }) => finding !== null,
    done: ({ runs }) => {
      made += runs;
      clock.say(`${made} of ${trials.runs} runs`);
    },
  });
  const outcomes = await job.result;
  const runs = outcomes.reduce((sum, outcome) => sum + outcome.runs, 0);
  const finding = outcomes.at(-1)?.finding ?? null;
  const what = finding === null ? 'no violation' : `a violation of ${finding.violation.property}`;
  process.stdout.write(`${runs} runs of ${trials.length / MILLISECOND} virtual ms, ${what}, ${clock.seconds()} s\n`);
  return finding;
}

async function searchForStall(pool: WorkerPool, { protocol, trials }: Hunt, clock: ProgressLog): Promise<Stall | null> {
  let made = 0;
  const shares = sharesOf(trials).map((share) => ({ ...share, protocol }));
  const outcomes = await pool.start('tryRecoveries', shares, {
    enough: ({ stall }) => stall !== null,
    done: ({ runs }) => {
      made += runs;
      clock.say(`${made} of ${trials.runs} recoveries`);
    },
  }).result;
  const runs = outcomes.reduce((sum, outcome) => sum + outcome.runs, 0);
  const stall = outcomes.at(-1)?.stall ?? null;
  // Scripts expect no more lines on the standard output unless something was found.
  const output = stall === null ? process.stderr : process.stdout;
  output.write(`${runs} healed runs, ${stall === null ? 'no stall' : 'a stall'}, ${clock.seconds()} s\n`);
  return stall;
}

function reportStall({ run, group, at, symptom }: Stall): number {
  const time = at / MILLISECOND;
  const link = `${localSiteUrl()}#run=${encodeAnyRun(run)}&t=${time}${group > 1 ? `&g=${group}` : ''}`;
  process.stdout.write(`stall at ${time} ms: ${symptom.text}\n${link}\n`);
  return 1;
}

function sharesOf(trials: FuzzInput): FuzzInput[] {
  return Array.from({ length: Math.ceil(trials.runs / RUNS_PER_BATCH) }, (_, i) => ({
    ...trials,
    seed: (trials.seed + i * RUNS_PER_BATCH) >>> 0,
    runs: Math.min(RUNS_PER_BATCH, trials.runs - i * RUNS_PER_BATCH),
  }));
}

async function report(pool: WorkerPool, findings: readonly ViolatingRun[], clock: ProgressLog): Promise<number> {
  const [{ best }] = await pool.start('shrinkAll', [findings], {
    watch: ({ best: shortest }) => clock.say(`shrinking, ${counterexampleLength(shortest)} actions`),
  }).result;
  const { run, violation } = best;
  const time = violation.at / MILLISECOND;
  process.stdout.write(
    `shrunk from ${counterexampleLength(findings[0])} to ${counterexampleLength(best)} actions, ${clock.seconds()} s\n`,
  );
  for (const { at, action } of run.actions) {
    process.stdout.write(`  ${String(at / MILLISECOND).padStart(8)} ms  ${JSON.stringify(action)}\n`);
  }
  process.stdout.write(
    `${violation.property} at ${time} ms: ${violation.text}\n${localSiteUrl()}#run=${encodeAnyRun(run as AnyRun)}&t=${time}\n`,
  );
  return 1;
}

interface ProgressLog {
  seconds(): string;
  /** Prints a line on standard error, at most every two seconds. */
  say(line: string): void;
}

function startClock(): ProgressLog {
  const started = performance.now();
  let said = started;
  const seconds = (): string => ((performance.now() - started) / 1000).toFixed(1);
  return {
    seconds,
    say(line) {
      if (performance.now() - said < 2000) return;
      said = performance.now();
      process.stderr.write(`${line}, ${seconds()} s\n`);
    },
  };
}

function readHunt(flags: CliFlags): Hunt {
  const protocol = String(flags.protocol ?? DEFAULT_PROTOCOL);
  if (!PROTOCOLS.includes(protocol))
    throw new UsageError(`unknown protocol "${protocol}"; ${didYouMean(protocol, PROTOCOLS)}`);
  const off = readRules(flags, findProtocolKit(protocol)?.switches ?? []);
  const runs = readIntegerFlag(flags, 'runs', 0, 10_000_000, 100);
  const rounds = readIntegerFlag(
    flags,
    'rounds',
    0,
    1_000_000,
    off.length > 0 || !supportsRandomFuzzing(protocol) ? DEFAULT_GUIDED_ROUNDS : 0,
  );
  const seed = readIntegerFlag(flags, 'seed', 0, 0xffffffff, 1);
  const servers = readIntegerFlag(flags, 'servers', 3, 9, 5);
  const length = readIntegerFlag(flags, 'for', 1, 864_000_000, 60_000);
  const jobs = readIntegerFlag(flags, 'jobs', 1, 64, availableParallelism());
  const options = { ...defaultRaftOptions(), off: off as readonly RuleSwitch[] };
  const trials = { runs, seed, servers, options, wide: flags.plain !== true };
  return { protocol, off, trials: { ...trials, length: length * MILLISECOND }, rounds, jobs };
}

/** `--off` may be repeated, and may list several rules separated by commas. */
function readRules(flags: CliFlags, rules: readonly string[]): string[] {
  const given = Array.isArray(flags.off) ? flags.off.flatMap((text) => text.split(',')) : [];
  const named = given.map((name) => rules.find((rule) => rule === ruleNamed(name)) ?? name);
  const unknown = named.find((rule) => !rules.includes(rule));
  if (unknown !== undefined) {
    const others = rules.length === 0 ? 'this protocol has no rules to turn off' : didYouMean(unknown, rules);
    throw new UsageError(`unknown rule "${unknown}"; ${others}`);
  }
  return [...new Set(named)];
}
