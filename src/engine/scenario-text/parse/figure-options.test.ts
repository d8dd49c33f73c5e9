import { expect, test } from 'vitest';
import { parseScenario } from './parse-lesson';

test('the options of a figure may stand anywhere, and add up', () => {
  expect(
    parseScenario('figure ring, without timers and terms, loop, speed 1.5\nservers 3\nelect S1\nfigure: sandbox'),
  ).toMatchObject({
    value: { figure: { arrangement: 'ring', play: 'loop', sandbox: true, speed: 1.5, without: ['timers', 'terms'] } },
  });
});

test.each([
  ['figure live', 'ring'],
  ['插图 实时', 'ring'],
  ['figure live, rows', 'rows'],
  ['figure rows\nfigure live', 'rows'],
])('%j is a live cluster arranged as %s', (lines, arrangement) => {
  expect(parseScenario(`servers 5\n${lines}`)).toMatchObject({ value: { figure: { play: 'live', arrangement } } });
});

test.each([
  ['rign', 'ring'],
  ['without timer', 'without timers'],
  ['timers', 'without timers'],
  ['constructor', 'rows, ring, steps, loop, still, live, sandbox, speed, without'],
  ['speed', 'speed 0.25 … speed 4'],
  ['speed 0', 'speed 0.25 … speed 4'],
  ['speed 5, ring', 'speed 0.25 … speed 4'],
])('"figure %s" is refused with a hint', (list, hint) => {
  expect(parseScenario(`servers 3\nfigure ${list}`)).toMatchObject({ error: { line: 2, type: 'unknownOption', hint } });
});
