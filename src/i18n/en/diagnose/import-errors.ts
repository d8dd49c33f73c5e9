/** Texts for importing recordings from other Raft implementations, including the errors. */

import { MAX_JSON_DEPTH } from '../../../engine/utils';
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
  | { readonly type: 'something' | 'shallow' }
  | { readonly type: 'oneOf' | 'node'; readonly values: readonly string[] }
  | { readonly type: 'names'; readonly low: number; readonly high: number }
  | { readonly type: 'asMany'; readonly as: string; readonly count: number }
  | { readonly type: 'within'; readonly low: number; readonly high: number }
  | { readonly type: 'days'; readonly days: number }
  | { readonly type: 'own'; readonly node: string }
  | { readonly type: 'shorter'; readonly most: number }
  | { readonly type: 'smaller'; readonly megabytes: number };

/** How often something occurs in a recording, and the first line where it does, or 0 if there's no such line. */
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
  shallow: `JSON that is nested at most ${MAX_JSON_DEPTH} levels deep`,
  json: 'one JSON object',
  header: 'the header, {"v":"raft-trace/1","kind":"header",…}',
  version: '"raft-trace/1"',
  newId: 'a unique message ID',
  something: 'at least one event',
};

function expected(one: ExpectedValueTextParams): string {
  switch (one.type) {
    case 'integer':
      return `a whole number from ${one.low} to ${one.high}`;
    case 'oneOf':
      return `one of ${one.values.join(', ')}`;
    case 'node':
      return `a node listed in the header (${one.values.join(', ')})`;
    case 'names':
      return `${one.low} to ${one.high} unique names`;
    case 'asMany':
      return `${one.count} items long, the same as ${one.as}`;
    case 'within':
      return `an index from ${one.low} to ${one.high}`;
    case 'days':
      return `a time at most ${one.days} days after the first line`;
    case 'own':
      return `this line’s node, ${one.node}`;
    case 'smaller':
      return `at most ${one.megabytes} MB`;
    case 'shorter':
      return `at most ${one.most} characters`;
    default:
      return EXPECTED[one.type];
  }
}

const times = ({ count }: RecordingCaveatTextParams): string => (count === 1 ? 'once' : `${count} times`);
const since = ({ line }: RecordingCaveatTextParams): string => (line === 0 ? '' : `, first on line ${line}`);

export const recordingImportTexts = {
  title: 'Recording',
  badge: (name: string | null): string => `Recording: ${name ?? 'pasted text'}`,
  intro: (format: 'trace' | 'logs', name: string | null, lines: number): string =>
    format === 'logs'
      ? `This view is reconstructed from ${name ?? 'the pasted text'} and shows only what the logs reveal. You can watch it but not change it. A server marked “?” logged nothing at this point, so it may be down.`
      : `${name ?? 'The pasted text'} is a ${lines}-line recording in the raft-trace/1 format. You can watch it but not change it.`,
  /** Lists which recorded node each server stands for, starting with S1. */
  nodes: (nodes: readonly string[]): string => nodes.map((node, i) => `${server(i + 1)} = ${node}`).join(', '),
  back: 'Back to the previous run',
  report: 'Back to the report',
  ends: 'The recording ends here.',
  noLink: 'A recording doesn’t fit in a link. To share it, send the file.',
  reading: (name: string | null): string => `Reading ${name ?? 'the text'}`,
  mistakesTitle: 'What went wrong',
  mistake: mistakeSentence,
  /** Links to a scenario in which the same thing happens. */
  example: logReportTexts.page.example,
  realBug: logReportTexts.page.realBug,
  protocol: logReportTexts.page.protocol,
  nobodyLed: logReportTexts.open({ type: 'noLeader' }),
  remarksTitle: 'Limitations of this recording',
  remarks: {
    receivedUnsent: (f: RecordingCaveatTextParams): string =>
      `A message was received or lost without being sent first (${times(f)}${since(f)}).`,
    receivedTwice: (f: RecordingCaveatTextParams): string =>
      `A message was received more times than it was sent (${times(f)}${since(f)}).`,
    fateUnknown: (f: RecordingCaveatTextParams): string =>
      `A message has no recorded outcome (${times(f)}), so it isn’t shown arriving.`,
    timeGoesBack: (f: RecordingCaveatTextParams): string =>
      `Time goes backward (${times(f)}${since(f)}). The lines are kept in file order.`,
    kindUnknown: (f: RecordingCaveatTextParams): string =>
      `A line of an unknown kind was skipped (${times(f)}${since(f)}).`,
    actsCrashed: (f: RecordingCaveatTextParams): string =>
      `A server acts after it has crashed (${times(f)}${since(f)}).`,
    noCommands: (_: RecordingCaveatTextParams): string =>
      'Commands weren’t recorded, so logs are compared by term only.',
    noDisk: (_: RecordingCaveatTextParams): string =>
      'Disk writes weren’t recorded, so everything is assumed to survive a crash.',
    noMessages: (_: RecordingCaveatTextParams): string => 'Messages weren’t recorded, so none are shown.',
    noApplied: (_: RecordingCaveatTextParams): string =>
      'Applied entries weren’t recorded, so State Machine Safety can’t be checked.',
    noTimers: (_: RecordingCaveatTextParams): string => 'Election timers weren’t recorded, so none are shown.',
    entriesGuessed: (_: RecordingCaveatTextParams): string =>
      'The logs only occasionally mention the last entry, so the other entries are unknown.',
  },
  /** The error as a clause, without a capital letter or a final period. */
  problem: ({ line, field, expected: what, found }: ProblemFacts): string => {
    const where = line === 0 ? 'the file' : `line ${line}${field === null ? '' : `, field ${field}`}`;
    return `${where} should be ${expected(what)}, but ${found === '' ? 'it is missing' : found === '""' ? 'it is empty' : `it is ${found}`}`;
  },
  noLog: (name: string, what: UnreadableFileCause): string => logReportTexts.refusal(name, what),
  notOpened: (name: string | null, problem: ProblemFacts | 'tooLong' | 'unreadable'): string => {
    const what = name ?? 'the pasted text';
    if (problem === 'tooLong') return `Couldn’t open ${what}: recordings are limited to 64 MB.`;
    if (problem === 'unreadable') return `Couldn’t read ${what}.`;
    if (problem.found.startsWith('"protocol-trace/'))
      return `Couldn’t open ${what}: recordings of protocols other than Raft must come from Raftarium.`;
    return `Couldn’t open ${what}: ${recordingImportTexts.problem(problem)}.`;
  },
};
