import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { draw, drawSequenceDiagram, type SequenceOptions } from '../draw';
import { compileScenario } from '../engine/scenario-text';
import { figureTextsIn } from '../i18n/figure-texts';
import { planSequence, sequenceAt } from '../picture/sequence/build-sequence';
import { SequenceReader } from '../picture/sequence/sequence-reader';
import { expectGoldenFile } from '../testing/golden';
import { diagramOfLink } from '../testing/pictures/diagram-helpers';
import { findFalseRows } from '../testing/pictures/find-false-rows';
import { PHONE_WIDTH } from './draw-sequence';
import { storyOfRun } from './lesson-sequence';

const textOf = (lines: string) => lines.replaceAll(' / ', '\n');

/** The sentences that a screen reader gets. */
const described = (lines: string, options?: SequenceOptions) =>
  /<desc>(.*)<\/desc>/s
    .exec(drawSequenceDiagram(textOf(lines), options))![1]
    .replaceAll('\u00a0', ' ')
    .split('\n');

const mermaid = (lines: string, from?: number) =>
  drawSequenceDiagram(textOf(lines), { from, format: 'mermaid' }).replaceAll('<br/>', ' ');

const SNAPSHOT =
  'servers 3 / elect S1 / crash S3 / write 5 entries at S1 / snapshot S1 / > S3 is far behind. / focus S1 S3 / > It comes back / restart S3 / S1 sends heartbeats / > Is that all?';

test('a story starts with the state so far, and each caption stands above its step', () => {
  expect(described(SNAPSHOT, { from: 1 })).toEqual([
    'S1 is the leader in term 1. S3 is down. S1 has entries up to #5 (term 1). S3 has no entries. S1 has a snapshot up to #5.',
    'Caption: S3 is far behind.',
    'Caption: It comes back.',
    'S3 restarts.',
    'S1 sends “InstallSnapshot #5” to S3.',
    'S3 installs a snapshot up to #5.',
    'S3 sends “ok” to S1.',
    'Caption: Is that all?',
  ]);
  expect(mermaid(SNAPSHOT, 1)).toContain('Note over S1,S3: It comes back\n  Note over S3: restarts');
  expect(described(SNAPSHOT, { from: 2, step: 2, language: 'zh' }).slice(1, 3)).toEqual([
    '说明：It comes back。',
    'S3 重启。',
  ]);
});

test('without a first step, the setup is drawn too', () => expect(mermaid(SNAPSHOT)).toContain('RequestVote'));

test('a cluster of one server has no others to leave out', () => {
  expect(mermaid('servers 1 / elect S1 / write x=1 at S1')).not.toContain('not shown');
});

test('focus leaves out the other servers, and keeps the messages from them that matter', () => {
  const text = mermaid('servers 3 / > S1 wins. / focus S1 / S1 times out');
  expect(text.match(/participant .*/g)).toEqual(['participant S1']);
  expect(text).toMatch(/Note over S1: receives “yes” from S\d\n {2}Note over S1: becomes leader/);
  expect(text).toContain('2 other servers not shown');
});

test('changes to the network stay below their own captions', () =>
  expect(described('servers 3 / > Split. / isolate S1 / > Whole. / heal')).toEqual([
    'Caption: Split.',
    'A partition separates S1 from S2 and S3.',
    'Caption: Whole.',
    'The network heals.',
  ]));

test('a message that was sent before the range has a label where it ends', () => {
  const lines = 'servers 3 / elect S1 / hold S1 to S3 / write y←7 at S1, only to S3 / > It ends.';
  for (const end of ['release S1 to S3', 'drop S1 to S3'])
    expect(drawSequenceDiagram(textOf(`${lines} / ${end}`), { from: 1, width: 2000 })).toMatch(
      />AppendEntries #1\sy←7 \(from S1\)<\/text>/,
    );
});

test('a message that a caption interrupts arrives, and is labeled once', () => {
  const lines =
    'S1: 1 1 3 3 / S2: 1 1 3 3 / S3: 1 1 2 2 2 / > A / S1 times out, until S1 leads / > B / go on until S3 answers / > C / go on until S3 answers / > D / go on';
  const svg = drawSequenceDiagram(textOf(lines), { width: 2000 }).replace(/<desc>.*<\/desc>/s, '');
  for (const text of [svg, mermaid(lines)]) expect(text.match(/is from term 2, not 3/g)).toHaveLength(2);
  expect(svg.match(/heartbeat, after/g)).toHaveLength(1);
  expect(mermaid(lines)).not.toMatch(/sends|sent earlier/);
  expect(svg).not.toContain('arrives later');
  const { trace, sequence } = diagramOfLink(textOf(lines));
  const reader = new SequenceReader(trace, sequence.texts, undefined, storyOfRun(trace.run));
  const captioned = sequenceAt(planSequence(reader, sequence.until), sequence.until);
  expect(captioned.rows.filter(({ band }) => band?.kind === 'caption')).toHaveLength(4);
  expect(findFalseRows(captioned, trace)).toEqual([]);
});

test('the messages that `elect` drops to stop in time aren’t drawn', () =>
  expect(mermaid('S1: 1 1 / S2: / S3: / elect S1')).not.toMatch(/lost|heartbeat/));

test('a phone gets every letter of a caption, at no less than 12 px', () => {
  const word = 'w'.repeat(90);
  const svg = drawSequenceDiagram(textOf(`servers 5 / > ${word} / S1 times out`), { width: PHONE_WIDTH });
  expect(svg.match(/(?<=>)w+(?=<\/text>)/g)?.join('')).toBe(word);
  expect(Math.min(...[...svg.matchAll(/font-size="([\d.]+)/g)].map(([, size]) => Number(size)))).toBe(12);
});

test('a question doesn’t keep a diagram from naming the rule that is off', () =>
  expect(mermaid('without one-vote-per-term / servers 3 / S1 times out / ? Safe? / - [x] No / - [ ] Yes')).toContain(
    'One vote per term',
  ));

test('a run keeps the captions of the steps that it still follows', () => {
  const compiled = compileScenario(textOf('servers 3 / > One. / S1 times out / > Two. / crash S1'));
  if (!compiled.ok) throw new Error('The scenario has an error.');
  const { run } = compiled.value;
  const captionsOf = (actions: typeof run.actions) => storyOfRun({ ...run, actions })?.captions.map(({ text }) => text);
  expect(captionsOf(run.actions)).toEqual(['One.', 'Two.']);
  expect(captionsOf([run.actions[0], { ...run.actions[1], action: { type: 'crash', server: 2 } }])).toEqual(['One.']);
});

test('the README shows today’s diagram', () => {
  const text = `servers 5
    elect S1
    > A partition leaves the leader in the minority, where it can’t commit a write.
    cut S1 S2 | S3 S4 S5
    write x←8 at S1
    > The majority elects a new leader, which can.
    S5 times out
    write x←3 at S5
    > When the network heals, the old leader steps down and deletes its entry.
    heal
    S5 sends heartbeats`;
  expectGoldenFile(
    resolve(import.meta.dirname, '../../docs/sequence.svg'),
    drawSequenceDiagram(text, { from: 1, width: 760 }),
  );
});

test('a story that survives without fsync says that it was lucky', () => {
  const isLucky = (lines: string) =>
    draw(`without fsync-before-reply\nservers 3\nelect S1\nwrite x=1\n${lines}`, { width: 2000 }).includes('is lucky');
  expect(isLucky('wait 100 ms\ncrash all\nrestart all\nelect S2')).toBe(true);
  expect(isLucky('crash S2\nrestart S2')).toBe(true);
  expect(isLucky('crash all\nrestart all\nelect S1')).toBe(false);
  expect(isLucky('crash all\nrestart all\nelect S2')).toBe(false);
  expect(isLucky('wait 100 ms\ncrash all\n? Is it lost?\n- [ ] Yes\n- [x] No')).toBe(false);
});

test('an impossible start is mentioned once, and not before a question, until safety breaks', () => {
  const notesIn = (lines: string) =>
    draw(`S1: 1 4 4 |\nS2: 1 4 4\nS3: 1 5\n${lines}`, { step: 'all', width: 2000 }).match(
      /(?<=>)This run starts[^<]*/g,
    );
  const [quiet, loud] = [false, true].map(figureTextsIn('en').stage.impossibleStart);
  expect(notesIn('> One.\ncrash S1\n> Two.\nS3 times out')).toEqual([quiet, loud]);
  expect(notesIn('? Can this happen?\n- [ ] Yes\n- [x] No')).toBeNull();
});

test('messages that a line says were not sent are left out, and lost ones are drawn', () => {
  const losses = (lines: string) =>
    described(`servers 3 / elect S1 / ${lines}`, { from: 1 }).filter((one) => /lost/.test(one));
  expect(losses('> Go. / write x=1 at S1, only to S2')).toHaveLength(1);
  expect(losses('> Go. / write x=1 at S1, sent only to S2')).toEqual([]);
  expect(losses('> Go. / write x=1 at S1, not sent')).toEqual([]);
  expect(losses('isolate S3 / > Go. / S1 sends heartbeats, sent only to S2')).toEqual([]);
});
