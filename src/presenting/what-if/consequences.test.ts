import { expect, test } from 'vitest';
import { compileTour } from '../../content/tours/compile-tour';
import { movesOf } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { consequencesOf } from './consequences';

test.each([
  ['is longer but ends in an earlier term', '1 1 1', '1 2', 'timeoutWhileBehind'],
  ['ends in the same term but is shorter', '1 2', '1 2 2', 'timeoutWhileBehind'],
  ['is shorter but ends in a later term', '1 3', '1 1 1', 'timeout'],
])('a candidate whose log %s', (_, own, others, expected) => {
  const [{ run }] = compileTour(`S1: ${own}\nS2: ${others}\nS3: ${others}\n> Go.\nS1 times out`).scenes;
  const timeout = movesOf(run).at(-1)!;
  const told = consequencesOf(run, timeout, { time: timeout.at, write: undefined }).flatMap(({ says }) => says);
  expect(told.find(({ type }) => type.startsWith('timeout'))).toMatchObject({ type: expected, server: 1 });
});

test.each([
  ['a partition', 'cut S1 S2 | S3', true],
  ['a crash', 'crash S3', false],
])('a candidate that could win but for %s isn’t said to be behind', (_, trouble, isCutOff) => {
  const [{ run }] = compileTour(`S1: 1 1\nS2: 1 1 1\nS3: 1\n> Go.\n${trouble}\nS1 times out`).scenes;
  const timeout = movesOf(run).at(-1)!;
  const told = consequencesOf(run, timeout, { time: timeout.at, write: undefined }).flatMap(({ says }) => says);
  expect(told.find(({ type }) => type.startsWith('timeout'))).toMatchObject({
    type: 'timeoutWithoutVoters',
    server: 1,
    isCutOff,
  });
});

test.each([
  ['only a minority', 'crash S3\n', { type: 'unsafe', isRuleOff: false, isWiped: true }],
  ['a majority', '', { type: 'survives' }],
])('a disk wipe leaves a committed write on %s', (_, before, fate) => {
  const [{ run }] = compileTour(`servers 3\n> Go.\nelect S1\n${before}write x=1\ncrash S1 S2\nwipe S2`).scenes;
  const wipe = movesOf(run).at(-1)!;
  const write = frameAt(createTrace(run), wipe.at).servers[0].log;
  const captions = consequencesOf(run, wipe, { time: wipe.at, write }).flatMap(({ says }) => says);
  expect(captions.at(-1)).toMatchObject(fate);
});
