import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { draw, drawSequenceDiagram, drawSteps } from './draw';
import { FIGURE_MARKS } from './engine/scenario-text';
import { ANY, en, matching, zh } from './testing/wording';

const TEXT = '# A write\nservers 3\n> S1 wins.\nS1 times out\n> It **writes**.\nwrite x←1 at S1';

const wordsIn = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text);
const sizeOf = (svg: string) => (/width="(\d+)" height="(\d+)"/.exec(svg) ?? []).slice(1).map(Number);

test('a picture shows the last step or the chosen one, and neither title nor sentence', () => {
  expect(wordsIn(draw(TEXT))).toEqual(expect.arrayContaining([en.stage.role.leader, 'x←1']));
  expect(wordsIn(draw(TEXT)).join()).not.toMatch(/A write|writes|seed/i);
  expect(wordsIn(draw(TEXT, { step: 0 }))).not.toContain(en.stage.role.leader);
  expect(wordsIn(draw(TEXT, { step: 1, language: 'zh' }))).toContain(zh.startup.stage.role.leader);
});

test('all steps stand below each other with their sentences, or in files of one size', () => {
  expect(wordsIn(draw(TEXT, { step: 'all' }))).toEqual(expect.arrayContaining(['S1 wins.', 'It writes.']));
  const each = drawSteps(TEXT);
  expect(each.map(({ step }) => step)).toEqual([0, 1, 2]);
  expect(new Set(each.map(({ svg }) => sizeOf(svg).join())).size).toBe(1);
});

test('a small cluster gives a small picture', () => {
  expect(sizeOf(draw('S1: 1 / S2: 1 / S3: 1'))[0]).toBeLessThan(680 / 2);
});

test('colors are attributes, and only a picture that adapts has a style sheet and a background', () => {
  const [auto, light, dark] = (['auto', 'light', 'dark'] as const).map((theme) => draw(TEXT, { theme }));
  expect(light).toMatch(/<circle [^>]*fill="#025ec4"/);
  expect(dark).toMatch(/<circle [^>]*fill="#5a9cfe"/);
  expect(light + dark).not.toMatch(/<style|class=|<\/desc>\s*<rect/);
  expect(auto).toMatch(/prefers-color-scheme:dark.*:is\(\.fill--term-1-deep\)\{fill:#5a9cfe\}.*<\/style><rect/);
});

test('a simple renderer finds no dark rule that it knows, and words keep their width in any font', () => {
  const svg = draw(TEXT);
  expect(svg).not.toMatch(/[{}]\.[\w-]+\{/);
  expect(svg).toMatch(/font-family="Arial,.*<text [^>]*textLength="[\d.]+"[^>]*>term 1</s);
});

test.each(['src/content/example-post/post.en.md', 'src/content/example-post/post.zh.md'])(
  'every step in %s has all its styles',
  (page) => {
    const texts = [...readFileSync(page, 'utf8').matchAll(/```raft\n([^`]*)```/g)].map(([, text]) => text);
    expect(texts).toHaveLength(5);
    for (const text of texts) {
      const svg = draw(text, { step: 'all' });
      expect(svg).not.toMatch(/var\(|undefined|NaN|\[object/);
      expect(svg).not.toMatch(/<(?:text|rect|circle)(?![^>]* fill=)/);
    }
  },
);

test.each(FIGURE_MARKS)('"without %s" leaves them out', (mark) => {
  const busy = `${TEXT}\nwrite x←2 at S1, only to nobody\nwait 1 ms\nS2 times out, until S1 answers`;
  const stills = (text: string) => [1, 2].map((step) => draw(text, { step })).join();
  expect(stills(`figure without ${mark}\n${busy}`).length).toBeLessThan(stills(busy).length);
});

test('a picture says where a rule that is off has broken Raft', () => {
  const text = 'servers 3\nwithout voteTwice\nS1 times out, only to S2\nS3 times out, until S3 leads';
  expect(wordsIn(draw(text)).join()).toMatch(matching(en.decisionCard.twoLeaders(ANY)));
});

test('names, commands and sentences stay text', () => {
  const svg = draw('# <b>&\n<i>: 1:"<a>"\nB: 1:"<a>"\nC: 1:"<a>"\n> <script> \u0001', { step: 'all' });
  expect(svg).not.toMatch(/<(?:a|b|i|script)>/);
  expect(svg).not.toContain('\u0001');
  expect(wordsIn(svg)).toEqual(expect.arrayContaining(['&#60;a&#62;', '&#60;i&#62;']));
});

test('what cannot be drawn is refused in a sentence', () => {
  expect(() => draw('servers 3\ncrash S7')).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: Line 2: There’s no server named “S7”. This cluster has S1, S2, and S3.]`,
  );
  expect(() => draw(TEXT, { step: 3 })).toThrow(en.figure.noStep('3', 2));
  expect(() => draw(TEXT, { width: Number.NaN })).toThrow(RangeError);
});

test.each(['en', 'zh'] as const)('no server is called by its number if it has a name: %s', (language) => {
  const table = 'A: 1 2, leader\nB: 1\nC: 1, voted for A\n? Who?\n- [x] A\n- [ ] B';
  const lines = [
    'write x←1 at A, until sent',
    'go on until sent',
    'go on',
    'cut A\nB times out, until C answers',
    'go on',
  ];
  const text = [table, ...lines.map((line) => `> Then.\n${line}`)].join('\n');
  for (const figure of ['', '\nfigure ring, without logs']) {
    const words = draw(text + figure, { step: 'all', language }).replace(/<style>.*<\/style>| d="[^"]*"/gs, '');
    expect(words.match(/.{0,30}\bS\d\b/g)).toBeNull();
  }
});

test('a picture keeps its direction on any page, and a Hebrew caption takes its own', () => {
  const [hebrew, english] = ['S3 מנצח בבחירות.', 'S3 wins.'].map((caption) => `servers 3\n> ${caption}\nS3 times out`);
  for (const drawn of [(text: string) => draw(text, { step: 'all' }), (text: string) => drawSequenceDiagram(text)]) {
    expect(drawn(hebrew)).toMatch(/^<svg [^>]*direction="ltr"/);
    expect(drawn(hebrew).match(/direction="rtl".*?>([^<]+)<\/text>/g)).toEqual([expect.stringContaining('S3 מנצח')]);
    expect(drawn(english)).not.toContain('"rtl"');
  }
});

test('a strip leaves out a set-up that has no caption, and the steps keep their numbers', () => {
  const panelsIn = (text: string) => wordsIn(draw(text, { step: 'all' })).filter((word) => word === 'S3').length;
  expect(panelsIn(TEXT)).toBe(2);
  expect(panelsIn('servers 3')).toBe(1);
  expect(drawSteps(TEXT).map(({ step }) => step)).toEqual([0, 1, 2]);
});

test('labels are in the language of the captions, unless another is asked for', () => {
  const leaderIn = (caption: string, language?: 'en') =>
    wordsIn(draw(`servers 3\n> ${caption}\nelect S1\n> ${caption}\nwrite x←1 at S1`, { step: 'all', language }));
  expect(leaderIn('S1 当选。')).toContain(zh.startup.stage.role.leader);
  expect(leaderIn('S1 当选。', 'en')).toContain(en.stage.role.leader);
  expect(leaderIn('S1 が当選する。')).toContain(en.stage.role.leader);
});

test('a term stays clear of the timer’s ring', () => {
  const disc = /<circle r="([\d.]+)"[^>]*><text[^>]*>S2<\/text><text y="([\d.]+)"[^>]*textLength="([\d.]+)"/;
  const [r, y, length] = disc.exec(draw(TEXT))!.slice(1).map(Number);
  const RING = 2.5;
  expect(Math.hypot(length / 2, y)).toBeLessThan(r - RING - 0.5);
});

test('a target that the picture leaves out is reported', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  draw('servers 3\n> One.\nelect S1\npoint at leader\npoint at S2 entry 4\npoint at S1');
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/4.*“leader”/)], [expect.stringMatching(/5.*“S2 entry 4”/)]]);
});
