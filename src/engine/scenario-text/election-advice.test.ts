import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioErrorTexts } from '../../i18n/en/scenario-text/scenario-errors';
import { runsOf } from '../../testing/seeded-sample';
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
