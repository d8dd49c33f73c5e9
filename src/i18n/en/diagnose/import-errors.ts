/** Recordings of other Rafts, and what is wrong with a file. */
import { commonPhrases } from '../core/common-phrases';
import { logReportTexts, type UnreadableFileCause } from './log-report';
import { mistakeSentence } from './mistakes';

const { server } = commonPhrases;

/** An error in a file: where it is, what was expected, and what was found. */
interface ProblemFacts {
  readonly line: number;
  readonly field: string | null;
  readonly expected: ExpectedValueTextParams;
  readonly found: string;
}

export type ExpectedValueTextParams =
  | { readonly type: 'integer'; readonly low: number; readonly high: number }
  | { readonly type: 'number' | 'text' | 'boolean' | 'list' | 'object' | 'json' | 'header' | 'version' | 'newId' }
  | { readonly type: 'something' }
  | { readonly type: 'oneOf' | 'node'; readonly values: readonly string[] }
  | { readonly type: 'names'; readonly low: number; readonly high: number }
  | { readonly type: 'asMany'; readonly as: string; readonly count: number }
  | { readonly type: 'within'; readonly low: number; readonly high: number }
  | { readonly type: 'days'; readonly days: number }
  | { readonly type: 'own'; readonly node: string }
  | { readonly type: 'shorter'; readonly most: number }
  | { readonly type: 'smaller'; readonly megabytes: number };

/** How often something occurs in a recording, and its first line (0: none). */
export interface RecordingCaveatTextParams {
  readonly count: number;
  readonly line: number;
}

const EXPECTED = {
  number: 'a number',
  text: 'a string',
  boolean: 'true or false',
  list: 'a list',
  object: 'an object',
  json: 'one JSON object',
  header: 'the header, {"v":"raft-trace/1","kind":"header",…}',
  version: '"raft-trace/1"',
  newId: 'an id that no other message has',
  something: 'at least one event',
};

function expected(one: ExpectedValueTextParams): string {
  switch (one.type) {
    case 'integer':
      return `a whole number from ${one.low} to ${one.high}`;
    case 'oneOf':
      return `one of ${one.values.join(', ')}`;
    case 'node':
      return `a node of the header: ${one.values.join(', ')}`;
    case 'names':
      return `${one.low} to ${one.high} names, each once`;
    case 'asMany':
      return `${one.count} items, as many as ${one.as} has`;
    case 'within':
      return `an index from ${one.low} to ${one.high}`;
    case 'days':
      return `a time at most ${one.days} days after the first line`;
    case 'own':
      return `the node of the line, ${one.node}`;
    case 'smaller':
      return `at most ${one.megabytes} MB`;
    case 'shorter':
      return `at most ${one.most} characters`;
    default:
      return EXPECTED[one.type];
  }
}

const times = ({ count }: RecordingCaveatTextParams): string => (count === 1 ? 'once' : `${count} times`);
const since = ({ line }: RecordingCaveatTextParams): string => (line === 0 ? '' : `, first in line ${line}`);

export const recordingImportTexts = {
  title: 'Recording',
  badge: (name: string | null): string => `Recording: ${name ?? 'pasted text'}`,
  intro: (format: 'trace' | 'logs', name: string | null, lines: number): string =>
    format === 'logs'
      ? `Drawn from ${name ?? 'the pasted text'}, as far as logs tell. You can watch, but not interfere.`
      : `${name ?? 'The pasted text'} is a recording in the format raft-trace/1, ${lines} lines. You can watch, but not interfere.`,
  /** The names of the nodes; the first is S1. */
  nodes: (nodes: readonly string[]): string => nodes.map((node, i) => `${server(i + 1)} = ${node}`).join(', '),
  back: 'Back to the previous run',
  report: 'Back to the report',
  ends: 'The recording ends here.',
  noLink: 'A link cannot hold a recording. To share it, send the file.',
  reading: (name: string | null): string => `Reading ${name ?? 'the text'}`,
  mistakesTitle: 'What went wrong',
  mistake: mistakeSentence,
  /** Opens a scenario in which the same happens. */
  example: logReportTexts.page.example,
  realBug: logReportTexts.page.realBug,
  protocol: logReportTexts.page.protocol,
  nobodyLed: logReportTexts.open({ type: 'noLeader' }),
  remarksTitle: 'What it leaves out',
  remarks: {
    receivedUnsent: (f: RecordingCaveatTextParams): string =>
      `A message was received or lost, but never sent before: ${times(f)}${since(f)}.`,
    receivedTwice: (f: RecordingCaveatTextParams): string =>
      `A message was received more often than it was sent: ${times(f)}${since(f)}.`,
    fateUnknown: (f: RecordingCaveatTextParams): string =>
      `The fate of a message, ${times(f)}: it is shown as lost on the way.`,
    timeGoesBack: (f: RecordingCaveatTextParams): string =>
      `Time goes back, ${times(f)}${since(f)}: the lines keep their order.`,
    kindUnknown: (f: RecordingCaveatTextParams): string =>
      `Lines of an unknown kind were skipped: ${times(f)}${since(f)}.`,
    actsCrashed: (f: RecordingCaveatTextParams): string => `A server acts after it crashed: ${times(f)}${since(f)}.`,
    noCommands: (_: RecordingCaveatTextParams): string => 'What entries contain: logs are compared by term only.',
    noDisk: (_: RecordingCaveatTextParams): string => 'What is on disk: everything is assumed to survive a crash.',
    noMessages: (_: RecordingCaveatTextParams): string => 'Messages: none are shown.',
    noApplied: (_: RecordingCaveatTextParams): string => 'What is applied: State Machine Safety cannot be checked.',
    noTimers: (_: RecordingCaveatTextParams): string => 'Election timers: none are shown.',
    entriesGuessed: (_: RecordingCaveatTextParams): string =>
      'Logs: only the last entry is mentioned, now and then; those before it are unknown.',
  },
  /** The error in one sentence. */
  problem: ({ line, field, expected: what, found }: ProblemFacts): string => {
    const where = line === 0 ? 'the file' : `line ${line}${field === null ? '' : `, field ${field}`}`;
    return `${where} should be ${expected(what)}; ${found === '' ? 'it is missing' : found === '""' ? 'it is empty' : `it is ${found}`}`;
  },
  noLog: (name: string, what: UnreadableFileCause): string => logReportTexts.refusal(name, what),
  notOpened: (name: string | null, problem: ProblemFacts | 'tooLong' | 'unreadable'): string => {
    const what = name ?? 'The text';
    if (problem === 'tooLong') return `${what} was not opened: recordings can have at most 64 MB.`;
    if (problem === 'unreadable') return `${what} was not opened: it cannot be read.`;
    if (problem.found.startsWith('"protocol-trace/'))
      return `${what} was not opened: it records another protocol than Raft, and not in Raftarium.`;
    return `${what} was not opened: ${recordingImportTexts.problem(problem)}.`;
  },
};
