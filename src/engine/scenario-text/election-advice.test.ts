import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioErrorTexts } from '../../i18n/en/scenario-text/scenario-errors';
import { scenarioErrorTexts as chinese } from '../../i18n/zh/scenario-text/scenario-errors';
import { IS_FULL_TEST, runsOf } from '../../testing/seeded-sample';
import { compileScenario } from '.';

const anyServer = fc.record({
  log: fc.constantFrom('1', '1 1', '1 2'),
  fate: fc.constantFrom('', '', 'crash S', 'pause S'),
  link: fc.constantFrom('', '', '', 'isolate S', 'cut S1 and S', 'cut S1 to S'),
  isAsked: fc.constantFrom(true, true, false),
});

test('a candidate that follows the advice in “can’t win” does win', async () => {
  let advised = 0;
  const property = fc.property(fc.array(anyServer, { minLength: 4, maxLength: 4 }), (others) => {
    const setup = [
      'S1: 1 1',
      ...others.map(({ log }, i) => `S${i + 2}: ${log}`),
      ...others.flatMap(({ fate, link }, i) => [link, fate].flatMap((line) => (line ? `${line}${i + 2}` : []))),
    ];
    const asked = others.flatMap(({ isAsked }, i) => (isAsked ? `S${i + 2}` : []));
    const election = asked.length > 0 ? `elect S1 by ${asked.join(' ')}` : 'elect S1';
    const first = compileScenario([...setup, election].join('\n'));
    if (first.ok) return;
    expect(first.error.type).toBe('cannotWin');
    const message = scenarioErrorTexts.error(first.error);
    const lines = [...message.matchAll(/“((?!by”)[^”]+)”/g)].map(([, line]) => line);
    const mended = lines.length > 0 ? [...lines, election] : message.includes('Name more') ? ['elect S1'] : null;
    if (mended === null) return;
    advised++;
    expect(compileScenario([...setup, ...mended].join('\n')).ok, message).toBe(true);
  });
  await fc.assert(property, { numRuns: runsOf(600) });
  expect(advised).toBeGreaterThan(10);
});

test.each([
  ['S1: 3 3\nS2: 3\nS3: 3\ncrash S2\nisolate S2\nelect S3', /add “restart S2” and “rejoin S2” before/],
  ['servers 5\nelect S1 by S2', /Name more servers after “by”/],
  ['servers 3\ncut S2 to S1\ncut S3 to S1\nelect S1', /Add “heal” before/],
  ['servers 3\nlose 100%\nelect S1', /Too many of its messages are lost/],
])('the advice for %j is %s', (text, advice) => {
  const result = compileScenario(text);
  expect(!result.ok && scenarioErrorTexts.error(result.error)).toMatch(advice);
});

test.each([
  ['servers 2\nelect S2\ncrash S2\nS1 sends heartbeats', /Add “restart S2” and “elect S1” before/],
  ['S1: 1\nS2: 1 2\nS3: 1 2\nS1 sends heartbeats', /do this\. S1 can’t win an election here\. S2 and S3 vote no[^“]*$/],
  ['S1: 1\nS2: 1\nS3: 1\nS1 sends heartbeats', /“elect S1”.*“, leader”/],
  ['S1: 1, leader\nS2: 1\nS3: 1\ncrash S1\ncopy S1 to S2', /Add “restart S1” and “elect S1” before/],
  ['servers 3\nelect S1\ncrash S2\nwrite x=1, only to S3, until S2 hears', /S2 is down\. Change or remove/],
  ['servers 3\nelect S1\ncrash S2 S3\nadd S4', /Let a write reach a majority/],
])('the advice for %j was tried', (text, advice) => {
  const result = compileScenario(text);
  expect(!result.ok && scenarioErrorTexts.error(result.error)).toMatch(advice);
});

test('the lines that an error says to add make its line work, in both languages', async () => {
  const anyOf = (...forms: string[]) =>
    fc
      .tuple(fc.constantFrom(...forms), fc.shuffledSubarray(['S1', 'S2', 'S3'], { minLength: 2 }))
      .map(([form, [one, other]]) => form.replaceAll('@', one).replace('%', other));
  const before = anyOf('crash @', 'pause @', 'isolate @', 'cut @', 'elect @', 'write at @, only to %', '@ times out');
  const last = anyOf(
    '@ sends heartbeats',
    'copy @ to %',
    '@ asks % for its vote',
    'write at @, until % hears',
    'add S4',
  );
  let advised = 0;
  const property = fc.property(fc.array(before, { maxLength: 6 }), last, (lines, line) => {
    const story = lines.reduce(
      (text, one) => (compileScenario(`${text}\n${one}`).ok ? `${text}\n${one}` : text),
      'servers 3',
    );
    const result = compileScenario(`${story}\n${line}`);
    if (result.ok) return;
    const messages = [scenarioErrorTexts.error(result.error), chinese.error(result.error)];
    for (const message of messages) {
      const advice = /[Aa]dd (“.*”) before this line|(?:之前加上|先写)(“.*”)/.exec(message)?.[0];
      if (advice === undefined) continue;
      advised++;
      const added = [...advice.matchAll(/“([^”]+)”/g)].map(([, one]) => one);
      expect(compileScenario([story, ...added, line].join('\n')).ok, `${story}\n${line}\n${message}`).toBe(true);
    }
  });
  await fc.assert(property, { numRuns: IS_FULL_TEST ? 300 : 75 });
  expect(advised).toBeGreaterThan(50);
});
