import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { arbitraryRun } from '../../testing/arbitrary/arbitrary-run';
import { protocolKitOf } from '../protocols/kit-registry';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Run,
  simulateRaftRun,
  type Transition,
  withRecordedAction,
} from '../sim';
import { BREAKPOINT_FIELDS } from './breakpoint-fields';
import {
  BREAKPOINT_COMPARISONS,
  BREAKPOINT_MESSAGE_FATES,
  BREAKPOINT_OUTCOMES,
  BREAKPOINT_ROLES,
  type Breakpoint,
  breakpointAppliesTo,
  firstBreakpointHit,
  MAX_BREAKPOINTS,
  matchBreakpoint,
  parseBreakpoints,
} from './breakpoints';
import { clusterAt, createTrace, transitionsBetween } from './trace-operations';

const MS = MILLISECOND;
const config = defaultRunConfig();

/**
 * A run with elections, writes, and a leader that's cut off during a write and has its log truncated when it returns.
 */
function eventful(): Run {
  const run = createRaftRun(4127, { ...config, clients: { ...config.clients, interval: 60 * MS } });
  const leader = simulateRaftRun(run, 420 * MS).hosts.find(({ server }) => server.role === 'leader')?.id ?? 1;
  const operation = { type: 'put', key: 'x', value: '9' } as const;
  const actions: readonly [number, Action][] = [
    [420, { type: 'isolate', server: leader }],
    [425, { type: 'clientRequest', client: 1, operation, to: leader }],
    [1400, { type: 'rejoin', server: leader }],
  ];
  return actions.reduce((before, [at, action]) => withRecordedAction(before, at * MS, action), run);
}

const trace = createTrace(eventful());
const all = transitionsBetween(trace, 0, 2500 * MS);
const fired = (rule: Breakpoint): Transition[] =>
  all.filter((transition) => matchBreakpoint(rule, transition) !== null);

const arbitraryRule: fc.Arbitrary<Breakpoint> = fc.oneof(
  fc.constantFrom<Breakpoint>({ type: 'leader' }, { type: 'commit' }, { type: 'truncation' }, { type: 'violation' }),
  fc.record({ type: fc.constant('termAbove' as const), term: fc.nat(50) }),
  fc.record({ type: fc.constant('role' as const), server: fc.nat(9), role: fc.constantFrom(...BREAKPOINT_ROLES) }),
  fc.record({
    type: fc.constant('number' as const),
    server: fc.nat(9),
    what: fc.constantFrom(...BREAKPOINT_FIELDS),
    comparison: fc.constantFrom(...BREAKPOINT_COMPARISONS),
    value: fc.nat(20),
  }),
  fc.record({
    type: fc.constant('message' as const),
    server: fc.nat(9),
    fate: fc.constantFrom(...BREAKPOINT_MESSAGE_FATES),
    message: fc.constantFrom('any', 'RequestVote', 'Promise'),
  }),
  fc.record({
    type: fc.constant('client' as const),
    client: fc.nat(9),
    outcome: fc.constantFrom(...BREAKPOINT_OUTCOMES),
  }),
);

describe('a breakpoint', () => {
  test('on a leader stops where a server becomes one', () => {
    const found = fired({ type: 'leader' });
    expect(found.length).toBeGreaterThan(1);
    for (const { at, server } of found) {
      const roleAt = (time: number) => clusterAt(trace, time).hosts[(server ?? 0) - 1].server.role;
      expect(roleAt(at - 1)).not.toBe('leader');
      expect(roleAt(at)).toBe('leader');
    }
  });

  test('on a commit stops where a leader commits', () => {
    const found = fired({ type: 'commit' });
    expect(found.length).toBeGreaterThan(3);
    for (const { at, server } of found) {
      const commitAt = (time: number) => clusterAt(trace, time).hosts[(server ?? 0) - 1].server.commitIndex;
      expect(commitAt(at)).toBeGreaterThan(commitAt(at - 1));
    }
  });

  test('on a truncation stops where a log loses entries', () => {
    expect(fired({ type: 'truncation' }).length).toBeGreaterThan(0);
  });

  test('on a term above a number stops where a server starts it, not where others learn of it', () => {
    const found = fired({ type: 'termAbove', term: 1 });
    expect(found.map(({ after }) => after?.currentTerm)).toContain(2);
    for (const { kind } of found) expect(kind).not.toBe('deliver');
    const highest = Math.max(...all.map(({ after }) => after?.currentTerm ?? 0));
    expect(fired({ type: 'termAbove', term: highest })).toEqual([]);
  });

  test('on a number stops exactly where the comparison becomes true', () => {
    for (const what of BREAKPOINT_FIELDS) {
      const rule: Breakpoint = { type: 'number', server: 3, what, comparison: 'atLeast', value: 2 };
      const [first] = fired(rule);
      const numberAt = (time: number) => {
        const { server } = clusterAt(trace, time).hosts[2];
        return what === 'term' ? server.currentTerm : what === 'logLength' ? server.log.index : server.commitIndex;
      };
      expect(numberAt(first.at - 1)).toBeLessThan(2);
      expect(numberAt(first.at)).toBeGreaterThanOrEqual(2);
    }
  });

  test('on a message stops where it is sent, received or lost', () => {
    for (const fate of BREAKPOINT_MESSAGE_FATES) {
      for (const transition of fired({ type: 'message', server: 0, fate, message: 'RequestVote' })) {
        const facts = matchBreakpoint({ type: 'message', server: 0, fate, message: 'RequestVote' }, transition);
        expect(facts?.message).toBe('RequestVote');
        if (fate === 'received') expect(transition.kind).toBe('deliver');
      }
    }
    expect(fired({ type: 'message', server: 0, fate: 'dropped', message: 'any' }).length).toBeGreaterThan(0);
  });

  test('on a client stops where it gets its answer', () => {
    const found = fired({ type: 'client', client: 1, outcome: 'ok' });
    expect(found.length).toBeGreaterThan(3);
    for (const { client } of found) expect(client).toBe(1);
    expect(fired({ type: 'client', client: 2, outcome: 'any' })).toEqual([]);
  });

  test('is the earliest one, whatever the order of the rules', () => {
    const rules: Breakpoint[] = [{ type: 'commit' }, { type: 'leader' }];
    const found = firstBreakpointHit(trace, rules, 0, 2500 * MS);
    expect(found?.rule.type).toBe('leader');
    expect(firstBreakpointHit(trace, rules.toReversed(), 0, 2500 * MS)?.at).toBe(found?.at);
  });
});

test('of any rule in any run can be described, and no rule throws', async () => {
  await fc.assert(
    fc.property(arbitraryRun(), arbitraryRule, (run, rule) => {
      firstBreakpointHit(createTrace(run), [rule], 0, 400 * MS);
    }),
    { numRuns: 30 },
  );
});

describe('saved rules', () => {
  test('are restored unchanged', async () => {
    await fc.assert(
      fc.property(fc.array(arbitraryRule, { maxLength: MAX_BREAKPOINTS }), (rules) => {
        expect(parseBreakpoints(JSON.parse(JSON.stringify(rules)))).toEqual(rules);
      }),
    );
  });

  test('are dropped if they are invalid or too many', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (kept) => {
        expect(parseBreakpoints(kept).length).toBeLessThanOrEqual(MAX_BREAKPOINTS);
      }),
    );
    expect(
      parseBreakpoints([
        { type: 'role', server: 77, role: 'leader' },
        { type: 'role', server: 1, role: 'king' },
      ]),
    ).toEqual([]);
    expect(parseBreakpoints(new Array(50).fill({ type: 'leader' })).length).toBe(MAX_BREAKPOINTS);
  });
});

test('a rule rests in a protocol that does not have what it is about', () => {
  const rules: Breakpoint[] = [
    { type: 'commit' },
    { type: 'leader' },
    { type: 'termAbove', term: 3 },
    { type: 'message', server: 0, fate: 'sent', message: 'AppendEntries' },
  ];
  const possible = (protocol: string) => rules.map((rule) => breakpointAppliesTo(rule, protocolKitOf({ protocol })));
  expect(possible('raft')).toEqual([true, true, true, true]);
  expect(possible('paxos')).toEqual([true, true, true, false]);
  expect(possible('two-phase-commit')).toEqual([true, false, false, false]);
});
