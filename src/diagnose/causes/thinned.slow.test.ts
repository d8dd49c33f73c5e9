/**
 * Tests recordings that omit one kind of line or field. The omission must not cause a false report, and everything else
 * must still be checked.
 */
import { expect, test } from 'vitest';
import { createSafetyMonitor, type SafetyMonitor } from '../../engine/invariants/safety-monitor';
import { defaultRaftOptions, type RuleSwitch } from '../../engine/raft';
import { type Run, SECOND } from '../../engine/sim';
import { exportTrace } from '../../engine/trace/export/export-trace';
import { extendTrace } from '../../engine/trace/trace-operations';
import { allFeaturesChaosRun, chaosRun, faultFreeRun } from '../../lab';
import { decodeRecording, formatRecordingParseError, traceOfRecording } from '../recordings';
import { findImplementationMistakes } from '.';

interface Line {
  readonly kind: string;
  readonly node?: string;
  /** The ID of the message that was received or lost. */
  readonly id?: number;
  readonly client?: string;
  readonly state?: Readonly<Record<string, unknown>>;
  readonly msg?: { readonly id: number; readonly type: string; readonly from: string; readonly entries?: unknown[] };
}

type Cut = (lines: readonly Line[]) => readonly Line[];

function record(run: Run, length: number): Line[] {
  const lines: Line[] = [];
  exportTrace(run, length, (line) => lines.push(JSON.parse(line)));
  return lines;
}

function judge(lines: readonly Line[]): string[] {
  const decoded = decodeRecording(lines.map((line) => JSON.stringify(line)).join('\n'));
  if (!decoded.ok) throw new Error(formatRecordingParseError(decoded.problem));
  const { recording } = decoded;
  const trace = traceOfRecording(recording, 'trace', null, (start) => createSafetyMonitor(start, recording.unproven));
  extendTrace(trace, trace.source.end);
  const broken = (trace.companion as SafetyMonitor).violations().map(({ property }) => property);
  return [...findImplementationMistakes(recording).map(({ type }) => type), ...broken];
}

/** Hides the arrival of a message, but keeps the state change that it caused. */
const arrives = (line: Line): Line => (line.kind === 'recv' ? { ...line, kind: 'change' } : line);

const messages =
  (isOut: (message: NonNullable<Line['msg']>) => boolean): Cut =>
  (lines) => {
    const out = new Set(lines.flatMap(({ msg }) => (msg !== undefined && isOut(msg) ? [msg.id] : [])));
    const concerns = ({ id, msg }: Line) => out.has(msg?.id ?? id ?? 0);
    return lines
      .filter((line) => line.kind === 'recv' || !concerns(line))
      .map((one) => (concerns(one) ? arrives(one) : one));
  };

const fields =
  (names: readonly string[], server?: string): Cut =>
  (lines) =>
    lines.map((line) => {
      if (line.state === undefined || (server !== undefined && line.node !== server)) return line;
      return {
        ...line,
        state: Object.fromEntries(Object.entries(line.state).filter(([name]) => !names.includes(name))),
      };
    });

const inMessages =
  (names: readonly string[]): Cut =>
  (lines) =>
    lines.map((line) => {
      if (line.msg === undefined) return line;
      const msg = Object.fromEntries(Object.entries(line.msg).filter(([name]) => !names.includes(name)));
      return { ...line, msg: msg as unknown as Line['msg'] };
    });

const kinds =
  (...names: readonly string[]): Cut =>
  (lines) =>
    lines.filter(({ kind }) => !names.includes(kind));

const both =
  (one: Cut, other: Cut): Cut =>
  (lines) =>
    other(one(lines));

const LOG = ['logDelta', 'log', 'cmds', 'base'];

const CUTS: Readonly<Record<string, Cut>> = {
  messages: messages(() => true),
  sends: kinds('send'),
  receipts: (lines) => lines.map(arrives),
  requests: messages(({ type }) => !type.endsWith('Response')),
  answers: messages(({ type }) => type.endsWith('Response')),
  'messages of elections': messages(({ type }) => type.includes('Vote')),
  'messages of leaders': messages(({ type }) => !type.includes('Vote')),
  'answers to leaders': messages(({ type }) => type === 'AppendEntriesResponse'),
  heartbeats: messages(({ entries }) => entries?.length === 0),
  'messages with entries': messages(({ entries }) => entries !== undefined && entries.length > 0),
  'entries in messages': inMessages(['entries']),
  'what answers confirm': inMessages(['re', 'matchIndex']),
  leaderCommit: inMessages(['leaderCommit']),
  votes: both(
    messages(({ type }) => type.includes('Vote')),
    fields(['votedFor', 'votesGranted']),
  ),
  terms: fields(['currentTerm']),
  roles: fields(['role']),
  'roles but victories': (lines) =>
    lines.map((line) => (line.state?.role === 'leader' ? line : fields(['role'])([line])[0])),
  logs: fields(LOG),
  commits: both(kinds('apply'), fields(['commitIndex', 'lastApplied'])),
  'restarts as such': (lines) =>
    kinds('crash')(lines).map((line) => (line.kind === 'restart' ? { ...line, kind: 'change' } : line)),
  'what clients ask': kinds('clientInvoke', 'clientReturn'),
  'one of the clients': (lines) => lines.filter(({ client }) => client !== 'C1'),
  'lines of one server': (lines) => messages(({ from }) => from === 'S1')(lines).filter(({ node }) => node !== 'S1'),
  'messages of one server': messages(({ from }) => from === 'S1'),
  'the log of one server': fields(LOG, 'S1'),
  'the terms of one server': fields(['currentTerm'], 'S1'),
  'the votes of one server': fields(['votedFor', 'votesGranted'], 'S1'),
  'the role of one server': fields(['role'], 'S1'),
  'the commits of one server': fields(['commitIndex', 'lastApplied'], 'S1'),
};

/** Correct runs: with failures, without, and with all of Raft's extensions. */
const SOUND = [1, 2, 3].flatMap((seed) => [
  record(chaosRun(seed, seed === 3 ? 5 : 3, 8 * SECOND), 8 * SECOND),
  record(faultFreeRun(seed, 3), 5 * SECOND),
  record(allFeaturesChaosRun(8 * seed, 3, 8 * SECOND), 8 * SECOND),
]);

test.each(Object.keys(CUTS))('sound code gets no alarm if its recordings lack %s', (name) => {
  for (const lines of SOUND) expect(judge(CUTS[name](lines))).toEqual([]);
});

test.each<[RuleSwitch, string, readonly string[]]>([
  ['voteTwice', 'votedTwice', ['messages of leaders', 'heartbeats', 'logs', 'commits', 'what clients ask']],
  ['noElectionRestriction', 'votedBehind', ['messages of leaders', 'answers to leaders', 'commits', 'leaderCommit']],
  ['noElectionRestriction', 'leaderCompleteness', ['messages', 'requests', 'answers', 'votes']],
  ['commitOldTerm', 'committedOldTerm', ['messages of elections', 'votes', 'heartbeats', 'what clients ask']],
  ['noConsistencyCheck', 'acceptedGap', ['messages of elections', 'heartbeats', 'roles', 'commits']],
  ['noConsistencyCheck', 'logMatching', ['messages', 'commits', 'votes', 'one of the clients']],
  ['noPersistVote', 'forgotVote', ['messages of leaders', 'receipts', 'heartbeats', 'what clients ask']],
  ['overTruncate', 'cutAcknowledged', ['messages of elections', 'heartbeats', 'commits', 'roles']],
])('without the rule %s, %s is told whatever else the recording lacks', (off, verdict, names) => {
  const options = { ...defaultRaftOptions(), off: [off] };
  let lines: readonly Line[] = [];
  for (let seed = 1; seed <= 30 && !judge(lines.length === 0 ? SOUND[0] : lines).includes(verdict); seed++)
    lines = record(chaosRun(seed, 5, 8 * SECOND, options), 8 * SECOND);
  for (const name of names) expect([name, judge(CUTS[name](lines))]).toEqual([name, expect.arrayContaining([verdict])]);
});
