import fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioErrorTexts } from '../../i18n/en/scenario-text/scenario-errors';
import { runsOf } from '../../testing/seeded-sample';
import { compileScenario } from '.';

const anyServer = fc.record({
  log: fc.constantFrom('1', '1 1', '1 2'),
  fate: fc.constantFrom('', '', 'crash', 'isolate', 'pause'),
  isAsked: fc.constantFrom(true, true, false),
});

test('a candidate that follows the advice in “can’t win” does win', () => {
  let advised = 0;
  const property = fc.property(fc.array(anyServer, { minLength: 4, maxLength: 4 }), (others) => {
    const setup = [
      'S1: 1 1',
      ...others.map(({ log }, i) => `S${i + 2}: ${log}`),
      ...others.flatMap(({ fate }, i) => (fate ? `${fate} S${i + 2}` : [])),
    ];
    const asked = others.flatMap(({ isAsked }, i) => (isAsked ? `S${i + 2}` : []));
    const election = asked.length > 0 ? `elect S1 by ${asked.join(' ')}` : 'elect S1';
    const first = compileScenario([...setup, election].join('\n'));
    if (first.ok || first.error.type !== 'cannotWin') return;
    const message = scenarioErrorTexts.error(first.error);
    const line = /[Aa]dd “(.+)” before/.exec(message)?.[1];
    const mended = line ? [line, election] : message.includes('Name more') ? ['elect S1'] : null;
    if (mended === null) return;
    advised++;
    expect(compileScenario([...setup, ...mended].join('\n')).ok, message).toBe(true);
  });
  fc.assert(property, { numRuns: runsOf(600) });
  expect(advised).toBeGreaterThan(10);
});
