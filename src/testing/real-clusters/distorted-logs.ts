/** Distorts logs in the ways that they get damaged on their way into a bug report. */
import * as fc from 'fast-check';
import type { LogDistortion } from './find-false-report-claims';
import type { MemberLog } from './recorded-logs';

type Distort = (logs: readonly MemberLog[]) => readonly MemberLog[];

const MAX_MEMBERS = 4;
const GREP_WORDS = [
  ...['leader', 'candidate', 'follower', 'vote', 'term', 'elect', 'became', 'entering', 'lost', 'heartbeat'],
  ...['quorum', 'raft', 'failed', 'reject', 'peer', 'start', 'signal|shut', 'remov', 'transfer', 'info', 'warn', 'err'],
];

/** Changes each log in a different random way. */
const eachLog = <T>(choice: fc.Arbitrary<T>, change: (lines: readonly string[], chosen: T) => string[]) =>
  fc.array(choice, { minLength: MAX_MEMBERS, maxLength: MAX_MEMBERS }).map(
    (choices): Distort =>
      (logs) =>
        logs.map(({ name, lines }, i) => ({ name, lines: change(lines, choices[i]) })),
  );

const both = (first: fc.Arbitrary<Distort>, second: fc.Arbitrary<Distort>) =>
  fc.tuple(first, second).map(
    ([a, b]): Distort =>
      (logs) =>
        b(a(logs)),
  );

/** A position in a log, in thousandths plus an offset in lines. The first and last lines come up often. */
const position = fc.tuple(fc.oneof(fc.noBias(fc.nat(1000)), fc.constantFrom(0, 1000)), fc.integer({ min: -9, max: 9 }));
const range = fc.tuple(position, position);
const boundsIn = (lines: readonly string[], positions: readonly (readonly [number, number])[]) =>
  positions.map(([part, offset]) => Math.abs(Math.round((lines.length * part) / 1000) + offset)).sort((a, b) => a - b);

const excerpts = eachLog(range, (lines, part) => lines.slice(...boundsIn(lines, part)));

const gaps = eachLog(range, (lines, part) => {
  const [from, to] = boundsIn(lines, part);
  return lines.toSpliced(from, to - from);
});

const repeats = eachLog(range, (lines, part) => {
  const [from, to] = boundsIn(lines, part);
  return [...lines.slice(0, to), ...lines.slice(from)];
});

const someMembers = eachLog(fc.nat(2), (lines, lot) => (lot > 0 ? [...lines] : []));

const grep = fc
  .tuple(fc.subarray(GREP_WORDS, { minLength: 1, maxLength: 4 }), fc.boolean())
  .map(([words, isInverted]): Distort => {
    const pattern = new RegExp(words.join('|'), 'i');
    return (logs) =>
      logs.map(({ name, lines }) => ({ name, lines: lines.filter((line) => pattern.test(line) !== isInverted) }));
  });

const skew = eachLog(fc.oneof(fc.integer({ min: -30, max: 30 }), fc.constantFrom(0, -3600, 28_800)), (lines, seconds) =>
  lines.map((line) =>
    line.replace(/(\d{4}([-/])\d\d.\d\d)([T ])(\d\d:\d\d:\d\d)/, (_, date: string, dash, between, time) => {
      const moved = new Date(Date.parse(`${date.replaceAll('/', '-')}T${time}Z`) + seconds * 1000).toISOString();
      return `${moved.slice(0, 10).replaceAll('-', dash)}${between}${moved.slice(11, 19)}`;
    }),
  ),
);

const oneFile = fc.constant<Distort>((logs) =>
  logs.filter(({ lines }) => lines.length > 0).length < 2
    ? logs
    : [{ name: 'all.log', lines: logs.flatMap(({ lines }) => lines) }],
);

export const DISTORTIONS: readonly (readonly [name: string, fc.Arbitrary<Distort>, LogDistortion])[] = [
  ['excerpts', excerpts, {}],
  ['logs in one file', both(someMembers, oneFile), {}],
  ['excerpts in one file', both(excerpts, oneFile), { isPasted: true }],
  ['logs with repeated parts', repeats, {}],
  ['excerpts with skewed clocks', both(excerpts, skew), { isSkewed: true }],
  ['logs with gaps', both(someMembers, gaps), { lacksLines: true }],
  ['filtered logs', both(someMembers, grep), { lacksLines: true }],
  ['logs with skewed clocks', both(someMembers, skew), { isSkewed: true }],
  ['filtered logs with skewed clocks', both(grep, skew), { lacksLines: true, isSkewed: true }],
];
