/** Compiles a scenario's text to a run, and steps at instants of it. */
import type { RaftOptions } from '../raft';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Microseconds, type Run } from '../sim';
import { InstructionRunner } from './carry-out';
import { parseInstruction } from './parse-instruction';
import { readScenario } from './parse-scenario';
import { RunRecorder } from './run-recorder';
import { atLine, attempt, type ScenarioResult, withinLimit } from './scenario-errors';
import type { CompiledScenario, LogTable, NumberedInstruction } from './scenario-types';
import { subjectOf } from './sentences';
import { initialStatesOf } from './table';
import { normalize } from './words';

/** Messages that leave together arrive one after another, but before any answer. */
const LATENCY = { min: 12 * MILLISECOND, max: 18 * MILLISECOND };
/** Disks take no time, unless the scenario is about them. */
const SLOW_DISK = 30 * MILLISECOND;

/** The same text always gives the same run. Never throws. */
export function compileScenario(typed: string): ScenarioResult<CompiledScenario> {
  // A link holds UTF-8, which has no halves of characters.
  const text = typed.replace(/\p{Surrogate}/gu, '\ufffd');
  return attempt(() => {
    const { title, table, options, setup, steps: parsed, buttons, figure } = readScenario(text);
    const names = table.rows.map(({ name }) => name);
    const recorder = new RunRecorder(runOf(table, options), 0);
    const runner = new InstructionRunner(recorder, names);
    const play = (lines: readonly NumberedInstruction[]) => {
      for (const { line, instruction } of lines) atLine(line, () => runner.carryOut(instruction));
      return recorder.now;
    };
    const start = play(setup);
    const steps = parsed.map(({ instructions, ...step }) => {
      const from = recorder.now;
      const heartbeats = instructions.some(({ instruction }) => instruction.type === 'heartbeats');
      const subject = { ...subjectOf(step.sentence.text, names), ...(heartbeats && { heartbeats }) };
      return { ...step, from, at: play(instructions), subject };
    });
    const run = { ...recorder.finish(), text };
    return { title, table, buttons, figure, run, start, end: recorder.now, steps };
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
    const names = recorder.cluster.hosts.map(({ id }) => run.config.names?.[id - 1] ?? `S${id}`);
    new InstructionRunner(recorder, names).carryOut(parseInstruction(normalize(line), names));
    return { run: recorder.finish(), end: recorder.now };
  });
}

function runOf(table: LogTable, options: RaftOptions): Run {
  const { rows, firstIndex } = table;
  const usual = defaultRunConfig(rows.length);
  const names = rows.map(({ name }) => name);
  const disk = options.off.includes('ackBeforeFsync') ? SLOW_DISK : 0;
  return createRaftRun(1, {
    ...usual,
    options,
    network: { ...usual.network, latency: LATENCY },
    disk: { min: disk, max: disk },
    initial: initialStatesOf(table),
    ...(names.some((name, i) => name !== `S${i + 1}`) && { names }),
    ...(firstIndex > 1 && { firstIndex }),
  });
}
