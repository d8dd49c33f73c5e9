/** Compiles a scenario's text to a run, and steps at instants of it. */
import { RUN_LIMITS } from '../share/run-limits';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Microseconds, type Run } from '../sim';
import { highestTermOf } from './assumed-terms';
import { InstructionRunner } from './carry-out';
import { namesAfter, parseInstruction } from './parse-instruction';
import { readScenario } from './parse-scenario';
import { RunRecorder } from './run-recorder';
import { atLine, attempt, type ScenarioResult, withinLimit } from './scenario-errors';
import type { CompiledScenario, Instruction, NumberedInstruction, ParsedScenario } from './scenario-types';
import { subjectOf } from './sentences';
import { initialStatesOf } from './table';
import { normalize } from './words';

/** Messages that leave together arrive one after another, but before any answer. */
const LATENCY = { min: 12 * MILLISECOND, max: 18 * MILLISECOND };
/** Disks take no time, unless the scenario is about them. */
const SLOW_DISK = 30 * MILLISECOND;

/** The lines that give a time in milliseconds. */
const EXACT: readonly Instruction['type'][] = ['delay', 'electionTimeout', 'heartbeatInterval', 'waitUntilTime'];

/** The same text always gives the same run. Never throws. */
export function compileScenario(typed: string): ScenarioResult<CompiledScenario> {
  // A link holds UTF-8, which has no halves of characters.
  const text = typed.replace(/\p{Surrogate}/gu, '\ufffd');
  return attempt(() => {
    const scenario = readScenario(text);
    const { title, table, notes, names, timing, setup, buttons, figure } = scenario;
    const types = [...timing, ...setup, ...scenario.steps.flatMap((step) => step.instructions)].map(
      ({ instruction }) => instruction.type,
    );
    const isExact = types.some((type) => EXACT.includes(type));
    const recorder = new RunRecorder(runOf(scenario), 0);
    const runner = new InstructionRunner(recorder, names, isExact);
    const play = (lines: readonly NumberedInstruction[]) => {
      for (const { line, instruction } of lines) atLine(line, () => runner.carryOut(instruction));
      return recorder.now;
    };
    play(timing);
    runner.nominate(table.rows.flatMap(({ candidate, down }, i) => (candidate && !down ? i + 1 : [])));
    const tableAt = recorder.now;
    const start = play(setup);
    const opening = { view: runner.resolve(scenario.view), sentSince: runner.sentSince };
    const steps = scenario.steps.map(({ instructions, ...step }) => {
      const from = recorder.now;
      const heartbeats = instructions.some(({ instruction }) => instruction.type === 'heartbeats');
      const at = play(instructions);
      const present = names.slice(0, recorder.cluster.hosts.length);
      const subject = { ...subjectOf(step.sentence.text, present), ...(heartbeats && { heartbeats }) };
      const sentSince = at > from ? runner.sentSince : null;
      return { ...step, from, at, subject, sentSince, view: runner.resolve(step.view) };
    });
    const run = { ...recorder.finish(), text };
    const isTimed = isExact || types.includes('waitUntil');
    const { unaskedLosses, now: end } = recorder;
    return {
      title,
      table,
      notes,
      buttons,
      figure,
      run,
      isTimed,
      unaskedLosses,
      ...opening,
      tableAt,
      start,
      end,
      steps,
    };
  });
}

export interface ContinuedRun {
  readonly run: Run;
  /** The end of the line. Timers run from then on. */
  readonly end: Microseconds;
}

/** Carries out one more line at an instant of a run of Raft, in place of all that was to happen later. Never throws. */
export function continueRun(run: Run, time: Microseconds, line: string): ScenarioResult<ContinuedRun> {
  return attempt(() => {
    withinLimit('characters', line.length);
    const recorder = new RunRecorder(run, Math.floor(time));
    const text = normalize(line);
    const names = namesAfter(
      text,
      recorder.cluster.hosts.map(({ id }) => run.config.names?.[id - 1] ?? `S${id}`),
    );
    new InstructionRunner(recorder, names).carryOut(parseInstruction(text, names));
    const { config, ...rest } = recorder.finish();
    return { run: { ...rest, config: { ...config, ...ownNames(names) } }, end: recorder.now };
  });
}

const ownNames = (names: readonly string[]) => (names.some((name, i) => name !== `S${i + 1}`) ? { names } : {});

function runOf({ table, names, options, timing }: ParsedScenario): Run {
  const { rows, firstIndex } = table;
  // A run has three hosts or more. Beside a single server, the others wait to be added.
  const servers = Math.max(rows.length, RUN_LIMITS.serversLeast);
  // With a rule off, any server can lead the highest term.
  const term = highestTermOf(table);
  const given = options.off.length === 0 ? rows : rows.map((row) => (row.leader ? { term, ...row } : row));
  const states = initialStatesOf({ firstIndex, rows: given });
  const usual = defaultRunConfig(servers);
  const disk = options.off.includes('ackBeforeFsync') ? SLOW_DISK : 0;
  // The timer of a leader in the table runs from the start.
  const [heartbeat = usual.timing.heartbeat] = timing
    .flatMap(({ instruction }) => (instruction.type === 'heartbeatInterval' ? instruction.duration : []))
    .slice(-1);
  return createRaftRun(1, {
    ...usual,
    voters: rows.length < servers ? rows.length : 0,
    options,
    timing: { ...usual.timing, heartbeat },
    network: { ...usual.network, latency: LATENCY },
    disk: { min: disk, max: disk },
    initial: Array.from({ length: servers }, (_, i) => states[i] ?? { currentTerm: 0, votedFor: null, log: [] }),
    ...ownNames(names),
    ...(firstIndex > 1 && { firstIndex }),
  });
}
