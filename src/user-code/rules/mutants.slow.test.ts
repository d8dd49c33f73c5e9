/** The fuzzer's clusters are varied enough to catch the small changes that make a correct function wrong. */
import { parser } from '@lezer/javascript';
import { describe, expect, test } from 'vitest';
import { REFERENCE_USER_FUNCTIONS } from '../../testing/references/reference-user-functions';
import { FUZZ_RUN_DURATION, nthFuzzRun } from './demo-and-fuzz-runs';
import { UserCodeException } from './errors';
import { simulateUserFunction } from './run-user-function';
import { USER_FUNCTION_IDS, type UserFunctionId } from './user-functions';

const COMPARISONS = ['<', '<=', '>', '>=', '===', '!=='];
const OPERATORS = [COMPARISONS, ['&&', '||'], ['+', '-'], ['/', '*']];
/** Pairs of fields that are easily mistaken for each other. */
const FIELDS = [
  ['me.currentTerm', 'me.lastLogTerm'],
  ['me.lastLogIndex', 'me.commitIndex'],
  ['request.term', 'request.lastLogTerm'],
  ['request.term', 'request.prevLogTerm'],
  ['me.id', 'request.from'],
];

const othersOf = (groups: readonly (readonly string[])[], text: string) =>
  groups.flatMap((group) => (group.includes(text) ? group.filter((other) => other !== text) : []));

/** Copies of the source with one small change each, such as a different operator, constant, or field. */
function mutantsOf(source: string): readonly string[] {
  const mutants = new Set<string>();
  parser.parse(source).iterate({
    enter: ({ name, from, to, node }) => {
      const text = source.slice(from, to);
      const isCondition =
        name === 'BinaryExpression' && (node.getChild('CompareOp') ?? node.getChild('LogicOp')) !== null;
      const changes = [
        ...(name.endsWith('Op') ? othersOf(OPERATORS, text) : []),
        ...(name === 'MemberExpression' ? [...othersOf(FIELDS, text), `(${text} + 1)`, `(${text} - 1)`] : []),
        ...(name === 'Number' ? [-1, -0.5, 0.5, 1].map((step) => `(${Number(text) + step})`) : []),
        ...(name === 'BooleanLiteral' ? [String(text !== 'true')] : []),
        ...(name === 'null' ? ['undefined', '0'] : []),
        ...(name === 'String' ? ["'currentTerm'", "'log'"].filter((other) => other !== text) : []),
        ...(isCondition ? ['true', 'false', `!(${text})`] : []),
      ];
      for (const change of changes) mutants.add(source.slice(0, from) + change + source.slice(to));
    },
  });
  return [...mutants];
}

const upTo = (last: number, first = 0) => Array.from({ length: last - first + 1 }, (_, i) => first + i);

/** All logs of up to three entries, as terms from index 0. */
const logsUpTo = (term: number, log = [0]): readonly number[][] => [
  log,
  ...(log.length > 3
    ? []
    : upTo(term, Math.max(1, log[log.length - 1])).flatMap((next) => logsUpTo(term, [...log, next]))),
];

/** States of S1 in a cluster of three, for each term up to 3, each short log, and each commit index. */
const STATES = upTo(3, 1).flatMap((currentTerm) =>
  logsUpTo(currentTerm).flatMap((log) =>
    upTo(log.length - 1).map((commitIndex) => ({
      id: 1,
      servers: [1, 2, 3],
      votedFor: null,
      currentTerm,
      log,
      commitIndex,
      lastLogIndex: log.length - 1,
      lastLogTerm: log[log.length - 1],
    })),
  ),
);

/**
 * The requests that a term's leader can send. A server adopts a newer term before it decides, so no request has a
 * higher term than the server's.
 */
const requestsIn = (term: number) =>
  logsUpTo(term).flatMap((log) =>
    upTo(log.length - 1).flatMap((prevLogIndex) =>
      upTo(log.length - 1, prevLogIndex).map((last) => ({
        from: 2,
        term,
        prevLogIndex,
        prevLogTerm: log[prevLogIndex],
        entries: upTo(last, prevLogIndex + 1).map((index) => ({ index, term: log[index] })),
      })),
    ),
  );

/** Small calls that Raft can make, listed without the simulator. These show which mutants differ from Raft. */
const CALLS: Readonly<Record<UserFunctionId, () => readonly (readonly object[])[]>> = {
  grantVote: () =>
    STATES.flatMap((me) =>
      [null, 1, 2, 3].flatMap((votedFor) =>
        upTo(me.currentTerm, 1).flatMap((term) =>
          logsUpTo(term - 1).map((log) => [
            { ...me, votedFor },
            { from: 2, term, lastLogIndex: log.length - 1, lastLogTerm: log[log.length - 1] },
          ]),
        ),
      ),
    ),
  standForElection: () => STATES.map((me) => [me]),
  // A candidate becomes the leader as soon as it has a majority, so it never has more votes than that.
  countVotes: () =>
    upTo(9, 3).flatMap((size) =>
      upTo(Math.floor(size / 2) + 1, 1).map((votes) => [{ servers: upTo(size, 1), votes: upTo(votes, 1) }]),
    ),
  acceptEntries: () =>
    STATES.flatMap((me) => upTo(me.currentTerm, 1).flatMap((term) => requestsIn(term).map((request) => [me, request]))),
  // Only accepted entries get here. By Log Matching, logs that differ at one index don't agree at any later one.
  keepEntries: () =>
    STATES.flatMap((me) =>
      requestsIn(me.currentTerm)
        .filter(({ prevLogIndex, prevLogTerm, entries }) => {
          const conflict = entries.findIndex(({ index, term }) => index <= me.lastLogIndex && me.log[index] !== term);
          const agreesAgain =
            conflict >= 0 && entries.slice(conflict).some(({ index, term }) => me.log[index] === term);
          const isCommitted = conflict >= 0 && entries[conflict].index <= me.commitIndex;
          return entries.length > 0 && me.log[prevLogIndex] === prevLogTerm && !agreesAgain && !isCommitted;
        })
        .map((request) => [me, request]),
    ),
  // Any entry from its own term that a leader has committed is on a majority.
  commitEntries: () =>
    STATES.flatMap((me) =>
      upTo(9, 3).flatMap((size) =>
        upTo(size, 2).flatMap((ahead) =>
          upTo(me.lastLogIndex, 1).flatMap((high) =>
            upTo(high).flatMap((low) => {
              const matchIndex = [0, me.lastLogIndex, ...upTo(size, 2).map((id) => (id <= ahead ? high : low))];
              const copies = matchIndex.filter((index) => index >= me.commitIndex).length;
              const isPossible = me.log[me.commitIndex] < me.currentTerm || copies > size / 2;
              return isPossible ? [[{ ...me, servers: upTo(size, 1), matchIndex }]] : [];
            }),
          ),
        ),
      ),
    ),
  persist: () => [[{}]],
  takeSnapshot: () => STATES.filter(({ commitIndex }) => commitIndex > 0).map((me) => [me]),
};

/**
 * Runs source code without the product's guards. A loop that counts `index` down throws an error instead of running
 * forever.
 */
function answersOf(id: UserFunctionId, source: string): (call: readonly object[]) => string {
  const bounded = source.replace('index--) {', 'index--) { if (index < -9) throw new Error();');
  const written = new Function(`${bounded}; return ${id}`)();
  return (call) => {
    try {
      return JSON.stringify(written(...call));
    } catch {
      return 'throws';
    }
  };
}

/** The number of clusters that the page tries. */
const CLUSTERS = 1000;

function isCaught(id: UserFunctionId, source: string): boolean {
  try {
    return upTo(CLUSTERS - 1).some(
      (place) =>
        simulateUserFunction(nthFuzzRun(id, 1, place), FUZZ_RUN_DURATION, { id, source }).differences.length > 0,
    );
  } catch (error) {
    if (error instanceof UserCodeException) return true;
    throw error;
  }
}

describe.each(USER_FUNCTION_IDS)('%s', (id) => {
  test('every mutant that differs from Raft is caught', { timeout: 300_000 }, () => {
    const calls = CALLS[id]();
    const right = calls.map(answersOf(id, REFERENCE_USER_FUNCTIONS[id]));
    const wrong = mutantsOf(REFERENCE_USER_FUNCTIONS[id]).filter((source) => {
      const answer = answersOf(id, source);
      return calls.some((call, i) => answer(call) !== right[i]);
    });
    expect(wrong.length).toBeGreaterThan(2);
    expect(wrong.filter((source) => !isCaught(id, source))).toEqual([]);
  });
});
