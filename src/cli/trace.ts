/** `npm run --silent trace`: prints a run as JSON Lines, raft-trace/1 or protocol-trace/1. */

import { existsSync } from 'node:fs';
import { resolveScenarioByName, scenarioIdsOf } from '../content/scenario-registry';
import { createAnyTraceExporter } from '../engine/protocols/export-any-trace';
import { loadAllProtocols, protocolIdOf } from '../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../engine/protocols/protocol-registry';
import { qualifiedScenarioName } from '../engine/protocols/scenario-name';
import type { RaftOptions } from '../engine/raft';
import { runFromAnyText } from '../engine/scenario-text';
import { linkFragmentOf, type ParsedRunText } from '../engine/share/parse-run-text';
import { type AnyRun, MILLISECOND, type Microseconds, runOfRaftGroup } from '../engine/sim';
import { checkBudget } from '../engine/trace/within-budget';
import { errorResult, okResult, type Result } from '../engine/utils';
import { scenarioErrorTexts } from '../i18n/en/scenario-text/scenario-errors';
import { chaosProtocolRun, faultFreeProtocolRun } from '../lab/random-protocol-runs';
import {
  type CliFlags,
  defineCommand,
  didYouMean,
  nameOfInput,
  parseCliFlags,
  readIntegerFlag,
  readTextFile,
  UsageError,
  valueOrUsageError,
} from './arguments';
import { BufferedStdout } from './buffered-stdout';

const FLAGS = {
  servers: { type: 'string' },
  seed: { type: 'string' },
  for: { type: 'string' },
  chaos: { type: 'boolean' },
  scenario: { type: 'string' },
  run: { type: 'string' },
  group: { type: 'string' },
  protocol: { type: 'string' },
} as const;

const PROTOCOLS: readonly string[] = BUILT_IN_PROTOCOL_IDS;

/** Default length of the printed run, in virtual milliseconds. */
const DEFAULT_LENGTH_MS = 60_000;

const HELP = `
Prints a run as raft-trace/1 (protocol-trace/1 for other protocols), with one JSON object per line.

  raftarium trace [--servers 5] [--seed 7] [--chaos] [--for 60000]
  raftarium trace --scenario figure-8
  raftarium trace --run "https://…#run=…&t=1044"
  raftarium trace --protocol two-phase-commit --chaos

  --servers N     the number of servers (3 to 9)
  --seed N        the random seed
  --chaos         add crashes, partitions, and lost messages
  --scenario ID   a built-in scenario
  --run LINK      a link to a run, or a file with a link, a run, or a scenario (.raft)
  --for MS        how long to run, in simulated milliseconds
  --group N       which group, if the run has several Raft groups on the same servers
  --protocol ID   ${BUILT_IN_PROTOCOL_IDS.join(', ')}; the first is the default
`;

export const main = defineCommand('trace', HELP, async (argv) => {
  await loadAllProtocols();
  const output = new BufferedStdout();
  const write = (line: string) => output.line(line);
  const { run, until } = runFromArguments(argv);
  try {
    checkBudget(run, until);
  } catch (error) {
    if (error instanceof RangeError) throw new UsageError(error.message);
    throw error;
  }
  createAnyTraceExporter(run, write)(until);
  output.flush();
  return 0;
});

/** User code from a link is untrusted, so it runs only in the browser's sandbox. */
export const USER_CODE_ERROR = 'this run uses custom code, which runs only in the browser; open the link there';

interface ChosenRun {
  readonly run: AnyRun;
  readonly until: Microseconds;
}

/** The run and length that a command line asks for. */
export function runFromArguments(argv: readonly string[]): ChosenRun {
  const flags = parseCliFlags(argv, FLAGS);
  if (flags.scenario !== undefined && flags.run !== undefined)
    throw new UsageError('--scenario and --run cannot be used together');
  const fixed = flags.scenario !== undefined || flags.run !== undefined;
  for (const name of ['servers', 'seed', 'chaos']) {
    if (fixed && flags[name] !== undefined)
      throw new UsageError(`--${name} cannot be used with an existing run or scenario`);
  }
  // A link may name a scenario instead of a run.
  const link = new URLSearchParams(linkFragmentOf(String(flags.run ?? '')) ?? '');
  const protocol = String(link.get('protocol') ?? flags.protocol ?? 'raft');
  if (protocol === 'own') throw new UsageError(USER_CODE_ERROR);
  if (!PROTOCOLS.includes(protocol)) throw new UsageError(unknownProtocol(protocol));
  const length = readIntegerFlag(flags, 'for', 1, 864_000_000, DEFAULT_LENGTH_MS);
  const until = length * MILLISECOND;
  const scenario = link.has('run') ? null : (link.get('scenario') ?? flags.scenario);
  const chosen =
    typeof scenario === 'string'
      ? valueOrUsageError(chooseScenario(protocol, scenario, Number(link.get('t')) * MILLISECOND))
      : typeof flags.run === 'string'
        ? chooseGiven(flags.run, flags.protocol)
        : generate(flags, protocol, until);
  const found = { ...chosen, ...(flags.for === undefined ? {} : { until }) };
  return flags.group === undefined ? found : chooseGroup(found, flags);
}

function chooseGroup({ run, until }: ChosenRun, flags: CliFlags): ChosenRun {
  const { groups } = run.config;
  if (groups === undefined) throw new UsageError('--group works only with Raft runs');
  if (groups === 1 && flags.group !== '1') throw new UsageError('--group: this run has only one group');
  return { run: runOfRaftGroup(run, readIntegerFlag(flags, 'group', 1, groups, 1)), until };
}

function generate(flags: CliFlags, protocol: string, until: Microseconds): ChosenRun {
  const servers = readIntegerFlag(flags, 'servers', 3, 9, 5);
  const seed = readIntegerFlag(flags, 'seed', 0, 0xffffffff, 7);
  const run = flags.chaos
    ? withSnapshots(chaosProtocolRun(protocol, seed, servers, until))
    : faultFreeProtocolRun(protocol, seed, servers);
  return { run, until };
}

/** Number of entries between snapshots in long runs. */
const SNAPSHOT_EVERY = 100;

/**
 * Makes servers take snapshots after the default length. Otherwise each restart would apply the whole log again, and a
 * long trace would contain little else. A shorter run is still a prefix of a longer one.
 */
function withSnapshots(run: AnyRun): AnyRun {
  if (!('snapshotEvery' in run.config.options)) return run;
  let at = DEFAULT_LENGTH_MS * MILLISECOND + 1;
  const later = run.actions.findIndex((action) => action.at >= at);
  if (later < 0) return run;
  const rest = run.actions.slice(later);
  for (const action of rest) if (action.at === at) at++;
  const options = { ...run.config.options, snapshotEvery: SNAPSHOT_EVERY } as RaftOptions;
  const actions = [...run.actions, { at, action: { type: 'setOptions', options } } as const];
  return { ...run, actions: actions.sort((a, b) => a.at - b.at) };
}

/** @param shown the time in a link, or 0 if there's none */
function chooseScenario(protocol: string, id: string, shown: Microseconds): Result<ChosenRun> {
  const ids = scenarioIdsOf(protocol);
  const found = ids.includes(id) ? resolveScenarioByName(qualifiedScenarioName(protocol, id)) : null;
  if (found === null) return errorResult(`unknown scenario "${id}"; ${didYouMean(id, ids)}`);
  return okResult({ run: found.run, until: shown || found.until });
}

/** The time in a link sets the length of the trace, unless it is 0. */
function chooseGiven(given: string, protocol: CliFlags[string]): ChosenRun {
  const { run, time } = runInInput(readLinkOrFile(given, '--run'));
  if (run.protocol === 'own') throw new UsageError(USER_CODE_ERROR);
  if (protocol !== undefined && protocol !== protocolIdOf(run)) {
    throw new UsageError(`--run: this is not a link to a ${protocol} run`);
  }
  return { run, until: time || DEFAULT_LENGTH_MS * MILLISECOND };
}

/** Reads the run in a link, a run as JSON, or a scenario. */
export function runInInput({ text, name }: { readonly text: string; readonly name: string }): ParsedRunText {
  const found = runInText(text);
  if (!found.ok) throw new UsageError(`${name}: ${found.error}`);
  return found.value;
}

/** Like `runFromAnyText`, but also accepts a link to a built-in scenario. */
export function runInText(text: string): Result<ParsedRunText> {
  const link = new URLSearchParams(linkFragmentOf(text) ?? '');
  const [protocol, id] = [link.get('protocol') ?? 'raft', link.get('scenario')];
  if (id === null || link.has('run')) return runFromAnyText(text, scenarioErrorTexts.error);
  if (!PROTOCOLS.includes(protocol)) return errorResult(unknownProtocol(protocol));
  const found = chooseScenario(protocol, id, Number(link.get('t')) * MILLISECOND);
  return found.ok ? okResult({ run: found.value.run, time: found.value.until }) : found;
}

const unknownProtocol = (id: string) => `unknown protocol "${id}"; ${didYouMean(id, PROTOCOLS)}`;

/** The link itself or the file's contents, and how error messages should refer to it. */
export function readLinkOrFile(given: string, linkName: string): { text: string; name: string } {
  if (linkFragmentOf(given) !== null && !existsSync(given)) return { text: given, name: linkName };
  if (/^https?:\/\//.test(given)) throw new UsageError(`${given} isn't a link to a run or a scenario`);
  return { text: valueOrUsageError(readTextFile(given)), name: nameOfInput(given) };
}
