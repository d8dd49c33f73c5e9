/** `npm run --silent lab -- ID`: runs an experiment of the lab and prints the results. */
import { availableParallelism } from 'node:os';
import { group } from 'd3';
import { labTexts } from '../i18n/en/site/lab';
import {
  EXPERIMENT_IDS,
  type Experiment,
  findExperiment,
  resultsToCsv,
  resultsToJson,
  splitIntoTrialBatches,
  type TrialOutcome,
} from '../lab';
import { type CliFlags, defineCommand, didYouMean, parseCommandLine, readIntegerFlag, UsageError } from './arguments';
import { BufferedStdout } from './buffered-stdout';
import { createNodeWorkerPool } from './node-worker-pool';

const FLAGS = {
  trials: { type: 'string' },
  seed: { type: 'string' },
  jobs: { type: 'string' },
  format: { type: 'string' },
} as const;

interface Request {
  readonly experiment: Experiment;
  readonly jobs: number;
  readonly format: 'json' | 'csv';
}

const HELP = `
Runs an experiment on thousands of simulated clusters and prints the results.

  raftarium lab figure-16 --format csv

  --trials N      the number of trials per series
  --seed N        the random seed
  --format F      json or csv
  --jobs N        the number of threads
`;

export const main = defineCommand('lab', HELP, async (argv) => {
  const { flags, positionals } = parseCommandLine(argv, FLAGS);
  if (positionals.length > 1) throw new UsageError('specify one experiment');
  return perform(readRequest(positionals[0] ?? '', flags));
});

async function perform({ experiment, jobs, format }: Request): Promise<number> {
  const started = performance.now();
  const pool = createNodeWorkerPool(jobs);
  const shares = splitIntoTrialBatches(experiment);
  const results: TrialOutcome[][] = [];
  try {
    const outputs = await pool.start('doTrials', shares).result;
    // The outputs are in the same order as `shares`, so the results for each `line` stay in the order of its trials.
    for (const [i, { line }] of shares.entries()) {
      results[line] ??= [];
      results[line].push(...outputs[i]);
    }
  } finally {
    pool.close();
  }
  const all = results.flat();
  process.stderr.write(`${all.length} trials, ${((performance.now() - started) / 1000).toFixed(1)} s\n`);
  for (const [reason, { length }] of group(all, ({ leftOut }) => leftOut))
    if (reason) process.stderr.write(`${length} left out because ${labTexts.leftOutReasons[reason]} (${reason})\n`);
  const output = new BufferedStdout();
  output.line(
    (format === 'csv'
      ? resultsToCsv(experiment, results)
      : JSON.stringify(resultsToJson(experiment, results))
    ).trimEnd(),
  );
  output.flush();
  return 0;
}

function readRequest(id: string, flags: CliFlags): Request {
  const found = findExperiment(id);
  if (id === '') throw new UsageError(`specify one of the experiments: ${EXPERIMENT_IDS.join(', ')}`);
  if (found === null) throw new UsageError(`unknown experiment "${id}"; ${didYouMean(id, EXPERIMENT_IDS)}`);
  const trials = readIntegerFlag(flags, 'trials', 1, 10_000, found.trials);
  const seed = readIntegerFlag(flags, 'seed', 0, 0xffffffff, found.seed);
  const jobs = readIntegerFlag(flags, 'jobs', 1, 64, availableParallelism());
  const { format = 'json' } = flags;
  if (format !== 'json' && format !== 'csv')
    throw new UsageError(`--format must be json or csv, not "${String(format)}"`);
  const experiment = { ...found, trials, seed };
  return { experiment, jobs, format };
}
