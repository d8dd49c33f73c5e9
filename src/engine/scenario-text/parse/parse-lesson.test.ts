import { expect, test } from 'vitest';
import { clusterFacts, lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { thrownBy } from '../../../testing/thrown-by';
import { decodeRun, encodeRun } from '../../share/run-link';
import { lessonOfRun } from '..';

const LESSON = `# Wahl
language de
label leader "Chef"
word Tee
## Eins
servers 3
hide logs
elect S1
> Schick {word}.
name send
note Erst fragen: https://example.org
invite write
next "Los"
predict Geht das?
- [x] Ja
- [ ] Nein
> S2 hat es.
write x←{word}, from client 2
about S1, entry 1, client

## Zwei
scene
servers 5
> Fünf.
chapter partition`;

test('a lesson has scenes, parts, words, and what its steps say of themselves', () => {
  const { scenes, ...lesson } = lessonOrThrow(LESSON);
  expect(lesson).toMatchObject({ title: 'Wahl', language: 'de', labels: { leader: 'Chef' }, word: 'Tee' });
  expect(scenes.flatMap(({ steps }) => steps)).toMatchObject([
    {
      part: 'Eins',
      name: 'send',
      sentence: { text: 'Schick {word}.' },
      note: 'Erst fragen: https://example.org',
      invites: 'write',
      next: 'Los',
      prediction: { question: { text: 'Geht das?' }, options: [{ correct: true }, { correct: false }] },
    },
    { subject: { servers: [1], client: true, cells: [{ servers: [1], from: 1, to: 1 }] } },
    { part: 'Zwei', chapter: 'partition', line: 24, view: { hidden: [] } },
  ]);
  expect(clusterFacts(scenes[0].run, scenes[0].end).answers).toBe(' / Tee');
});

test('the link of any scene holds a lecture of 200 steps', () => {
  const step = `> ${'A sentence of some length. '.repeat(3)}\nnote ${'Say this. '.repeat(12)}\nabout S1\nwrite at S1\n\n`;
  const { scenes } = lessonOrThrow(`scene\nservers 3\nelect S1\n${step.repeat(10)}`.repeat(20));
  const run = decodeRun(encodeRun(scenes[7].run));
  expect(run.ok && lessonOfRun(run.value)?.scenes.flatMap(({ steps }) => steps)).toHaveLength(200);
});

test('servers may be named like the lines of a lesson', () => {
  const [{ table, title }] = lessonOrThrow('## Old\nnote: 1, leader\nnext 1\nword: 1\nscene: 1').scenes;
  expect([title, ...table.rows.map(({ name }) => name)]).toEqual(['Old', 'note', 'next', 'word', 'scene']);
});

test('an error says what is wrong and where', () => {
  const errorOf = (lines: string) => thrownBy(() => lessonOrThrow(`servers 3\n${lines}`));
  expect(errorOf('label leder "Chef"')).toMatchInlineSnapshot(`"Line 2: “leder” isn’t a valid option. Try leader."`);
  expect(errorOf('language German')).toMatchInlineSnapshot(
    `"Line 2: “language German” isn’t recognized. Write it like “language de”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('name early')).toMatchInlineSnapshot(
    `"Line 2: This line describes a step, but no step has started. Add a caption that starts with “>” above it."`,
  );
  expect(errorOf('> a\nname x\n> b\nname x')).toMatchInlineSnapshot(
    `"Line 4: Two steps are named “x”. Rename one of them."`,
  );
  expect(errorOf('> a\nabout timer')).toMatchInlineSnapshot(`"Line 3: “timer” isn’t a valid option. Try timers."`);
  expect(errorOf('> a\nabout copies')).toMatchInlineSnapshot(
    `"Line 3: “copies” isn’t recognized. Write it like “about S1, entry 2, copies”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('> a\ninvite crash\n> b')).toMatchInlineSnapshot(
    `"Line 2: This step invites the reader to do something that doesn’t happen in the next step. Add that action there, or remove “invite”."`,
  );
  expect(errorOf('> a\npredict b\n- [x] c\n- [ ] d')).toMatchInlineSnapshot(
    `"Line 2: This prediction is never answered. Add a step after it that shows what happens."`,
  );
  expect(errorOf('scene\n> a')).toMatchInlineSnapshot(
    `"Line 2: Start by listing the servers, with rows like “S1: 1 1 2” or the line “servers 5”."`,
  );
  expect(errorOf('elect S1\nwrite, from client 3')).toMatchInlineSnapshot(
    `"Line 3: A scenario can have at most 2 clients. Use a lower client number."`,
  );
  expect(errorOf(`> ${'字'.repeat(20_000)}`)).toMatchInlineSnapshot(
    `"Line 2: A scenario can have at most 60,000 characters, and a Chinese character counts as three. Shorten it or split it into two files."`,
  );
});

test.each([
  ['servers 3\nelect S1\n## Two\nwith no-op\nA: 1\nB: 1\nC:\nD:', [3, 4]],
  ['servers 3\n> Three.\n## Two\n> Five.\nservers 5', [3, 5]],
  ['## One\nA: 1 / B: 1 / C: 1\n## Two\nA: 2 / B: 2 / C: 2', [3, 3]],
  ['servers 3\n> Three.\n## Two\n> Still three.\nelect S1', [3]],
  ['## Left\nA: 1\nB: 1\nC: 1\n## Right\nD: 1\nE: 1\nF: 1', [6]],
])('a part with a cluster of its own begins a scene: %j', (text, sizes) => {
  expect(lessonOrThrow(text).scenes.map(({ table }) => table.rows.length)).toEqual(sizes);
});

test('the picture has only the servers that the text names', () => {
  const seenIn = (text: string) => lessonOrThrow(text).scenes[0].steps[0].view.focus?.servers;
  expect(seenIn('servers 1\nelect S1\nwrite at S1\n> Two.\nadd S2')).toEqual([1, 2]);
  expect(seenIn('servers 1\nelect S1\nwrite at S1\n> Three.\nadd S2 S3')).toBeUndefined();
});
