/**
 * Tests recordings like the ones that `instrument` produces, on a network like that of MIT's tester, which delays,
 * drops, and reorders messages.
 */
import { expect, test } from 'vitest';
import { createSafetyMonitor, type SafetyMonitor } from '../../engine/invariants/safety-monitor';
import { defaultRaftOptions, type RuleSwitch } from '../../engine/raft';
import { MILLISECOND, type Run, SECOND } from '../../engine/sim';
import { exportTrace } from '../../engine/trace/export/export-trace';
import { extendTrace } from '../../engine/trace/trace-operations';
import { chaosRun } from '../../lab';
import { decodeRecording, formatRecordingParseError, traceOfRecording } from '../recordings';
import { findImplementationMistakes, type ImplementationMistake } from '.';

const LENGTH = 10 * SECOND;
/** Fields that the tracer does not write. */
const UNSEEN = new Set(['electionDeadline', 'nextIndex', 'matchIndex', 'votesGranted', 'lastApplied', 'logDelta']);

/** Records a run with random failures. Even seeds delay messages by up to 400 ms. */
function record(seed: number, servers: number, off: readonly RuleSwitch[] = []): string[] {
  const run = chaosRun(seed, servers, LENGTH, { ...defaultRaftOptions(), noop: false, pipeline: true, off });
  const latency = { min: 0, max: (seed % 2 === 0 ? 400 : 27) * MILLISECOND };
  const network = { latency, shape: 'uniform', loss: 100_000, duplication: 0 } as const;
  return recordRun({ ...run, config: { ...run.config, network } });
}

function recordRun(run: Run): string[] {
  const lines: string[] = [];
  const logs = new Map<string, readonly [readonly number[], readonly unknown[]]>();
  exportTrace({ ...run, config: { ...run.config, disk: { min: 0, max: 0 } } }, LENGTH, (text) => {
    const { features: _, electionTimeout, state, ...line } = JSON.parse(text);
    const seen = Object.entries(state ?? {}).filter(([name]) => !UNSEEN.has(name));
    const { logDelta: delta } = state ?? {};
    if (delta !== undefined) {
      const [log, cmds] = (logs.get(line.node) ?? [[], []]).map((all) => all.slice(0, delta.from - 1));
      logs.set(line.node, [
        [...(log as number[]), ...delta.terms],
        [...cmds, ...delta.cmds],
      ]);
      seen.push(['log', logs.get(line.node)?.[0]], ['cmds', logs.get(line.node)?.[1]]);
    }
    if (line.kind === 'header') lines.push(JSON.stringify({ ...line, features: { autoPersist: true } }));
    else if (line.kind !== 'persist') lines.push(JSON.stringify({ ...line, state: Object.fromEntries(seen) }));
  });
  return lines;
}

function judge(lines: readonly string[]): string[] {
  const decoded = decodeRecording(lines.join('\n'));
  if (!decoded.ok) throw new Error(formatRecordingParseError(decoded.problem));
  const { recording } = decoded;
  const trace = traceOfRecording(recording, 'trace', null, (start) => createSafetyMonitor(start, recording.unproven));
  extendTrace(trace, trace.source.end);
  const broken = (trace.companion as SafetyMonitor).violations().map(({ text }) => text);
  return [...findImplementationMistakes(recording).map(({ type }) => type), ...broken];
}

test('sound code gets no alarm, also if its recording is cut off or lacks lines', () => {
  for (let seed = 1; seed <= 8; seed++) {
    const [header, ...lines] = record(seed, seed % 3 === 0 ? 3 : 5);
    const middle = lines.length >> 1;
    expect([seed, judge([header, ...lines])]).toEqual([seed, []]);
    expect([seed, judge([header, ...lines.slice(0, middle)])]).toEqual([seed, []]);
    expect([seed, judge([header, ...lines.slice(middle)])]).toEqual([seed, []]);
    expect([seed, judge([header, ...lines.filter((_, i) => i % 40 !== seed)])]).toEqual([seed, []]);
  }
});

test.each<[RuleSwitch, ImplementationMistake['type']]>([
  ['voteTwice', 'votedTwice'],
  ['noElectionRestriction', 'votedBehind'],
  ['lastTermOnly', 'votedBehind'],
  ['commitOldTerm', 'committedOldTerm'],
  ['noConsistencyCheck', 'acceptedGap'],
  ['acceptStaleLeader', 'acceptedLate'],
  ['noPersistVote', 'forgotVote'],
  ['noPersistTerm', 'forgotTerm'],
  ['sameTermClearsVote', 'clearedVote'],
  ['noTruncate', 'keptOther'],
  ['overTruncate', 'cutAcknowledged'],
  ['countSentAsAcked', 'committedTooEarly'],
  ['countStaleReplies', 'tooFewVotes'],
])('without a rule, its mistake is told first: %s', (off, type) => {
  let found: readonly string[] = [];
  for (let seed = 1; seed <= 12 && found.length === 0; seed++) found = judge(record(seed, 5, [off]));
  expect(found[0]).toBe(type);
});

/** A run of three servers on a fast, reliable network. */
function calmRun(seed: number, config: Partial<Run['config']>): Run {
  const run = chaosRun(seed, 3, LENGTH, { ...defaultRaftOptions(), noop: false });
  const network = { latency: { min: 0, max: 5 * MILLISECOND }, shape: 'uniform', loss: 0, duplication: 0 } as const;
  return {
    ...run,
    actions: [],
    config: { ...run.config, network, clients: { ...run.config.clients, count: 0 }, ...config },
  };
}

test.each([
  [10, 20],
  [30, 60],
  [50, 100],
  [70, 110],
  [90, 150],
])('timeouts of %i to %i ms are named as too short for a heartbeat every 100 ms', (min, max) => {
  const timing = { electionMin: min * MILLISECOND, electionMax: max * MILLISECOND, heartbeat: 100 * MILLISECOND };
  for (let seed = 1; seed <= 4; seed++)
    expect([seed, judge(recordRun(calmRun(seed, { timing })))]).toEqual([seed, ['impatient']]);
});
