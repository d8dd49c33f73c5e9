import { expect, test } from 'vitest';
import { parseScenario } from '../../engine/scenario-text';
import { withFigureLine } from '../../engine/scenario-text/figure-line';
import { DEFAULT_FIGURE_OPTIONS, type FigureOptions } from '../../engine/scenario-text/parse/figure-options';
import { FIGURE_CODE_KINDS, figureCode, newerLinesIn } from './figure-code';

test('options become one line below the title, which reads as the same options', () => {
  const options: FigureOptions = { arrangement: 'ring', play: 'loop', sandbox: true, without: ['timers', 'terms'] };
  const text = withFigureLine('# A\nservers 3\nfigure still', options);
  expect(text).toBe('# A\nfigure ring, loop, sandbox, without timers terms\nservers 3');
  expect(parseScenario(text)).toMatchObject({ value: { figure: options } });
  expect(withFigureLine(text, DEFAULT_FIGURE_OPTIONS)).toBe('# A\nservers 3');
});

test.each(['ring', 'rows'] as const)('a live figure keeps the layout %s', (arrangement) => {
  const figure: FigureOptions = { ...DEFAULT_FIGURE_OPTIONS, play: 'live', arrangement };
  expect(parseScenario(withFigureLine('servers 5', figure))).toMatchObject({ value: { figure } });
});

test('no text breaks out of its code', () => {
  const parts = {
    text: '> </pre> & ``` $x \\',
    base: 'https://example.org/',
    language: 'en',
    sandbox: false,
    height: 300,
  };
  expect(figureCode('HTML / Markdown', parts)).toContain('>\n> &lt;/pre> &amp; ``` $x \\\n</pre>');
  expect(figureCode('React', parts)).toContain('{`\n> </pre> & \\`\\`\\` \\$x \\\\\n`}');
});

test('braces in a scenario are hidden from template languages', () => {
  const parts = { text: '> {{ x }} {% y %}', base: '', language: 'en', sandbox: false, height: 300 };
  for (const kind of ['Jekyll', 'Hugo', 'Eleventy', 'Hexo'] as const)
    expect(figureCode(kind, parts)).toContain('\n> &#123;&#123; x }} &#123;% y %}\n');
  expect(figureCode('VitePress', parts)).toContain('<pre class="raft" v-pre ');
  expect(figureCode('Docusaurus', parts)).toContain('>{`\n> {{ x }} {% y %}\n`}</pre>');
});

test('the scenario starts with the notice, once, and keeps its title', () => {
  const parts = { base: '', language: 'en', sandbox: false, height: 300, notice: 'No script.' };
  const scenarioIn = (text: string) => /">\n(.*)\n<\/pre>/s.exec(figureCode('MkDocs', { ...parts, text }))?.[1] ?? '';
  const pasted = scenarioIn('# A\nservers 3');
  expect([pasted, scenarioIn(pasted)]).toEqual(Array(2).fill('// No script.\n# A\nservers 3'));
  expect(parseScenario(pasted)).toMatchObject({ value: { title: 'A' } });
  const marked = scenarioIn('// raft\n// Mine.\nservers 3');
  expect([marked, scenarioIn(marked)]).toEqual(Array(2).fill('// raft\n// No script.\nservers 3'));
});

test.each(FIGURE_CODE_KINDS)('the code for %s has no notes', (kind) => {
  const text = 'servers 3\n> One\nnote secret';
  expect(figureCode(kind, { text, base: '/', language: 'en', sandbox: false, height: 300 })).toMatch(
    /^(?!.*secret).*One/s,
  );
});

test('the code spells out symbols that another encoding would garble, but not letters', () => {
  const text = 'servers 3\n> 写入。\nwrite x←1';
  const code = figureCode('HTML / Markdown', { text, base: '', language: 'en', sandbox: false, height: 400 });
  expect(code).toContain('> 写入。\nwrite x&#8592;1');
});

test('the lines that need a newer figure.js are named, in either language', () => {
  expect(newerLinesIn('servers 3\n> A poster, not sent.\nelect S1\nnote point at S1')).toEqual([]);
  expect(newerLinesIn('servers 3\n隐藏 箭头\n> A.\n向 S1 写入 x←1，暂不发送\n指向 S1\n封面')).toEqual([
    'point at',
    'not sent',
    'arrows',
  ]);
});
