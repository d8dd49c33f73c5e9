/** The diagram gives the fact that decided an outcome. */
import { expect, test } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { type Action, defaultRunConfig, SECOND } from '../../engine/sim';
import { rulesOffUntil } from '../../engine/trace/rules-off';
import { createTrace } from '../../engine/trace/trace-operations';
import { diagramOf, diagramOfLink } from '../../testing/pictures/diagram-helpers';
import { findFalseRows } from '../../testing/pictures/find-false-rows';
import { arrowsSentIn, isShortStub } from './arrange-rows';
import { describeRow } from './row-texts';

function wordsOf({ sequence, trace }: ReturnType<typeof diagramOfLink>): string {
  expect(findFalseRows(sequence, trace)).toEqual([]);
  return sequence.rows.map((row) => describeRow(row, sequence).replaceAll('\u00a0', ' ')).join('\n');
}

const told = (lines: string) => wordsOf(diagramOfLink(lines.replaceAll(' / ', '\n')));

const LEADER = 'servers 3 / elect S1';

test.each([
  ['S1: 1 23 / S2: 1 23 / S3: 1 17 17 17 / S3 times out', 'no: my log ends in term 23, yours in term 17'],
  ['S1: 1 1 1 / S2: 1 1 1 / S3: 1 / S3 times out', 'no: my log ends at #3, yours at #1'],
  ['without last-term-comparison / S1: 1 2 2 / S2: 1 2 2 / S3: 1 / S3 times out', 'no: my log ends at #3, yours at #1'],
  ['with pre-vote / S1: 1 2 / S2: 1 2 / S3: 1, term 2 / S3 times out', 'no: my log ends in term 2, yours in term 1'],
  [`with pre-vote / ${LEADER} / S3 times out`, 'no: there may still be a leader'],
  [`with sticky-leader / ${LEADER} / S3 times out`, 'S2 ignores the request'],
  ['S1: 1 3 3, leader / S2: 1 2 / S3: 1 3 3 / S1 sends heartbeats', 'no: I don’t have #3'],
  ['S1: 1 3 3, leader / S2: 1 2 / S3: 1 3 3 / S1 sends heartbeats', 'no: my #2 is from term 2, not 3'],
  ['S1: 1 3 3, leader / S2: 1 2 / S3: 1 3 3 / S1 sends heartbeats', '“heartbeat, after #3 (term 3)”'],
  ['S1: 1 3 3, leader / S2: 1 2 / S3: 1 3 3 / S1 sends heartbeats', '“AppendEntries #2, #3, after #1 (term 1)”'],
  ['S1: 3, leader / S2: 2 / S3: 3 / S1 sends heartbeats', '“AppendEntries #1, from the start of the log”'],
  ['S1: 3, leader / S2: 2 / S3: 3 / S1 sends heartbeats', 'S2 deletes #1 and stores the new #1.'],
  ['S1: 1 1 / S2: 1 1 / S3: 1 / S3 times out', 'S3 got only 1 of 3 votes.'],
  [`${LEADER} / isolate S3 / write x=1 at S1 / heal / S1 sends heartbeats`, 'S3 learns that #1 is committed.'],
  [`${LEADER} / write x++ at S1, answer lost / retry at S1`, 'S1 applies x++ only once, because #2 is a retry of #1.'],
  [`without deduplication / ${LEADER} / write x++ at S1, answer lost / retry at S1`, 'S1 applies x++ again'],
  [
    `without persistent-vote / ${LEADER} / crash S2 / restart S2`,
    'S2 restarts and has forgotten its vote for S1, which',
  ],
  [`without persistent-term / ${LEADER} / crash S2 / restart S2`, 'S2 restarts and has forgotten term 1, which'],
  [`${LEADER} / crash S2 / restart S2`, 'S2 restarts.'],
  [`with follower-reads / ${LEADER} / write 2 entries at S1 / read x at S2`, '“read index 2”'],
  [`${LEADER} / write 2 entries at S1`, 'The client sends “write” to S1.'],
  [`${LEADER} / write x=1 at S1 / S1 sends heartbeats`, 'S2 learns that #1 is committed.'],
  [`${LEADER} / write x=1 at S1 / read x at S1`, 'S1 has heard from a majority, so it answers the read.'],
  [`${LEADER} / write x=1 / add S4, until sent / crash S4 / remove S4`, 'S1 cancels the membership change without'],
  [`${LEADER} / read x at S1`, 'S1 can’t answer the read until it commits an entry from term 1.'],
  [`${LEADER} / write x=1 at S1 / isolate S1 / read x at S1`, 'but reaches only 1 of 3 servers'],
  [`${LEADER} / write x=1 at S1 / remove S1`, 'S1 commits #2 configuration {S2 S3}.\nS1 steps down, because'],
  [`${LEADER} / loss S1 to S2 20%`, 'The network loses 20% of messages from S1 to S2.'],
  [`${LEADER} / delay S1 S3 90 ms`, 'Messages between S1 and S3 take 90 ms.'],
  [`${LEADER} / hold S1 to S3`, 'Messages from S1 to S3 are held.'],
  [`${LEADER} / cut S1 to S3`, 'The link from S1 to S3 is cut.'],
  [`${LEADER} / priority S2 3`, 'The priorities are now 1 for S1, 3 for S2, and 1 for S3.'],
])('%s says: %s', (lines, point) => expect(told(lines)).toContain(point));

test.each([
  `${LEADER} / write x=1 at S1 / crash S1 / S2 times out / write x=2 at S2`,
  `${LEADER} / write x=1 at S1 / crash all / restart all / S2 times out / write x=2 at S2`,
  'S1: 1 |, down / S2: 1 / S3: 1 / S2 times out / write x=2 at S2',
])('an entry stays committed when the servers that knew it crash: %s', (lines) => {
  const words = told(lines);
  expect(words).not.toContain('can’t commit it yet');
  expect(words).toContain('S2 commits #2 x←2.');
});

test('an answer is stale even if the server with the newer value has crashed', () => {
  const lines = `without leadership-check / ${LEADER} / write x=1 at S1 / isolate S1 / elect S2 / write x=2 at S2`;
  expect(told(`${lines} / crash S2 / read x at S1`)).toContain('“x = 1 (stale: x is already 2)”');
});

test('the options that `elect` and `copy` change for a moment get no band', () =>
  expect(told('with pre-vote / S1: 1 1 / S2: / S3: / elect S1 / copy S1 to S2 up to entry 1')).not.toMatch(
    /option|at most/,
  ));

test('a band names the rule or option that changes, and an export names a rule that is back on', () => {
  const { options } = defaultRunConfig();
  const changes: Action[] = [
    { type: 'setOptions', options: { ...options, off: ['voteTwice'] } },
    { type: 'setOptions', options: { ...options, preVote: true } },
  ];
  const run = { ...emptyRun('raft', 1, 3), actions: changes.map((action, i) => ({ at: 10 * (i + 1), action })) };
  const trace = createTrace(run);
  expect(wordsOf({ trace, sequence: diagramOf(trace, 20) })).toBe(
    'The rule “One vote per term” is turned off.\nThe rule “One vote per term” is turned back on. The option “PreVote” is turned on.',
  );
  expect([9, SECOND].map((time) => rulesOffUntil(run, time))).toEqual([[], ['voteTwice']]);
});

test('every refusal leads to its receiver', () => {
  const { rows } = diagramOfLink('#scenario=split-vote&t=1000').sequence;
  const stubs = rows.flatMap((row) =>
    arrowsSentIn(row.events).flatMap((arrow) =>
      arrow.positive === false && row.stubs?.includes(arrow) ? isShortStub(row, arrow) : [],
    ),
  );
  expect(new Set(stubs)).toEqual(new Set([false]));
});
