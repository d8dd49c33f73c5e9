/** Traces for tests of the checker: exported ones, unchanged or with an edited line. */

import { SCENARIOS } from '../../content/scenarios';
import { type Run, SECOND } from '../../engine/sim';
import { exportTrace } from '../../engine/trace/export/export-trace';
import { allFeaturesChaosRun } from '../../lab';
import { checkTrace, type TraceViolation } from './trace-checker';

export type TraceLine = Record<string, unknown> & { state?: Record<string, unknown>; msg?: Record<string, unknown> };
export type TraceLineEdit = (line: TraceLine) => object[];
export type TraceLineMatcher = (line: TraceLine, at: number, lines: readonly TraceLine[]) => boolean;

export function exportedTraceLines(run: Run, length: number): string[] {
  const lines: string[] = [];
  exportTrace(run, length, (line) => lines.push(line));
  return lines;
}

/** The trace of a scenario, as objects. */
export function scenarioTrace(id: string): TraceLine[] {
  const scenario = SCENARIOS.find((other) => other.id === id);
  if (scenario === undefined) throw new Error(`no scenario ${id}`);
  return parseTraceLines(exportedTraceLines(scenario.run, scenario.until));
}

export const parseTraceLines = (lines: readonly string[]): TraceLine[] =>
  lines.map((line) => JSON.parse(line) as TraceLine);

export function checkTraceLines(lines: readonly object[], most?: number): TraceViolation[] {
  return checkTrace(lines.map((line) => JSON.stringify(line)).join('\n'), most);
}

export const violatedRulesOf = (lines: readonly object[]): Set<string> =>
  new Set(checkTraceLines(lines, 1000).map(({ rule }) => rule));

/** Replaces the first matching line with others. */
export function editTrace(lines: readonly TraceLine[], fits: TraceLineMatcher, change: TraceLineEdit): object[] {
  const at = lines.findIndex(fits);
  if (at < 0) throw new Error('no line fits');
  return [...lines.slice(0, at), ...change(structuredClone(lines[at])), ...lines.slice(at + 1)];
}

export const isSendLine = ({ kind, msg }: TraceLine, type: string): boolean => kind === 'send' && msg?.type === type;

/** Whether the line delivers a message of this type. */
export function isReceiveLine({ kind, id }: TraceLine, type: string, lines: readonly TraceLine[]): boolean {
  return kind === 'recv' && lines.some((line) => line.msg?.id === id && isSendLine(line, type));
}

export const editLineState =
  (state: object): TraceLineEdit =>
  (line) => [{ ...line, state: { ...line.state, ...state } }];
export const editLineMessage =
  (change: (msg: Record<string, unknown>) => object): TraceLineEdit =>
  (line) => [{ ...line, msg: { ...line.msg, ...change(line.msg ?? {}) } }];

export type TraceCheckerTestCase = [
  fault: string,
  rule: string,
  lines: readonly TraceLine[],
  fits: TraceLineMatcher,
  change: TraceLineEdit,
];

export const NINE_SERVER_NAMES = Array.from({ length: 9 }, (_, i) => `S${i + 1}`);

export const isHeaderLine: TraceLineMatcher = (_, at) => at === 0;
export const removeTraceLine: TraceLineEdit = () => [];
export const editTraceHeader =
  (fields: object): TraceLineEdit =>
  (line) => [{ ...line, ...fields }];

/** The trace of a run with PreVote, sticky leaders, CheckQuorum, snapshots, and membership changes. */
export const allFeaturesTrace = (): TraceLine[] =>
  parseTraceLines(exportedTraceLines(allFeaturesChaosRun(77, 5, 6 * SECOND), 6 * SECOND));
