import { expect, test } from 'vitest';
import { type Run, SECOND, withMove } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import { drawSequence } from '../../figure/draw-sequence';
import { threeSites } from '../../figure/live-cluster';
import { diagramOf } from '../../testing/pictures/diagram-helpers';
import { findFalseRows } from '../../testing/pictures/find-false-rows';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { sequenceRange } from './build-sequence';
import { mermaidText } from './mermaid-text';

const sceneOf = (lines: string) =>
  lessonOrThrow(`${threeSites(['Virginia', 'Ohio', 'Oregon'])}\nelect S1\n${lines}`).scenes[0];

test.each([
  ['crash Ohio', ['Ohio is down']],
  ['crash S3', []],
  ['crash Oregon', []],
  ['isolate Ohio', ['Partition: Virginia, Oregon | Ohio']],
  ['isolate S3', ['Partition: Virginia, S4, Oregon | S3']],
  ['cut between Virginia and Ohio', ['Link cut: Virginia–Ohio']],
  ['cut between S1 and Ohio', ['Link cut: S1–S3, S1–S4']],
  ['cut between S1 and S2', ['Link cut: S1–S2']],
  ['hold Virginia to Ohio', ['Messages from Virginia to Ohio are held']],
])('“%s” names a site only if it’s true of the whole site', (line, bands) => {
  const { run, end } = sceneOf(line);
  const trace = createTrace(run);
  const sequence = diagramOf(trace, end);
  expect(sequence.rows.flatMap(({ band, fold }) => (band && !fold ? band.text : []))).toEqual(bands);
  expect(findFalseRows(sequence, trace)).toEqual([]);
});

test('a range that starts during an outage names the site', () => {
  const { run, end } = sceneOf('crash Ohio\nwrite x=1 at S1');
  const sequence = diagramOf(createTrace(run), end);
  const { length } = sequence.rows;
  expect(sequenceRange(sequence, length - 1, length).rows[0].band?.text).toContain('term 1. Ohio is down. S1');
});

test('every column is under its site’s name, even a new one, and the name stays text', () => {
  const run = sceneOf('').run as Run;
  const sites = run.config.sites!.map((site, i) => (i === 0 ? { ...site, name: 'A<b>;' } : site));
  const grown = withMove({ ...run, config: { ...run.config, sites } }, SECOND, [{ type: 'addServer', site: 0 }]);
  const sequence = diagramOf(createTrace(grown), SECOND + 1);
  const first = 'box transparent A#60;b#62;#59;';
  expect(mermaidText(sequence).replace(/\n +(participant )?/g, ' ')).toContain(
    `${first} S1 S2 end box transparent Ohio S3 S4 end box transparent Oregon S5 end ${first} S6 end`,
  );
  const { svg } = drawSequence(sequence, { theme: 'light' });
  const names = [...svg.matchAll(/>(A&[^<]*|Ohio|Oregon)<\/text>/g)].map(([, name]) => name.slice(0, 2));
  expect(names.slice(0, 4)).toEqual(['A&', 'Oh', 'Or', 'A&']);
});
