import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createCanvas, loadImage } from '@napi-rs/canvas';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { serializeAnyRun } from '../engine/protocols/serialize-any-run';
import { createRaftRun, defaultRunConfig } from '../engine/sim';
import { DRAFTS } from '../i18n/draft-texts';
import { en, zh } from '../testing/wording';
import { main } from './raftarium';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raftarium-draw-'));
  writeFileSync(join(folder, 'a.raft'), 'servers 3\n> One.\nS1 times out');
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

async function drawWith(...flags: string[]): Promise<readonly [number, string]> {
  const said: string[] = [];
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((part) => said.push(String(part)) > 0);
  return [await main(['draw', join(folder, 'a.raft'), ...flags]), said.join('')];
}

test('draw prints a picture, or writes one for each step', async () => {
  expect(await drawWith()).toEqual([0, expect.stringMatching(/^<svg .*<\/svg>\n$/s)]);
  await drawWith('--step', 'each', '--out', join(folder, 'slide.svg'));
  expect(readdirSync(folder).sort()).toEqual(['a.raft', 'slide-0.svg', 'slide-1.svg']);
});

test('--step each removes the slides of a longer version, unless they were edited', async () => {
  const draw = () => drawWith('--step', 'each', '--out', join(folder, 'slide.svg'));
  writeFileSync(join(folder, 'a.raft'), 'servers 3\n> 1\nelect S1\n> 2\ncrash S2\n> 3\ncrash S3\n> 4\nrestart S3');
  await draw();
  await drawWith('--out', join(folder, 'slide-2024.svg'));
  const edited = join(folder, 'slide-3.svg');
  writeFileSync(edited, readFileSync(edited, 'utf8').replace('<svg ', '<svg id="mine" '));
  writeFileSync(join(folder, 'a.raft'), 'servers 3\n> 1\nelect S1');
  expect(await draw()).toEqual([0, expect.stringMatching(/removed .*slide-2.*\n.*kept .*slide-3.*\n.*removed .*-4/)]);
  expect(readdirSync(folder).sort()).toEqual(['a.raft', 'slide-0.svg', 'slide-1.svg', 'slide-2024.svg', 'slide-3.svg']);
});

test('draw says that it can’t write to a folder that doesn’t exist', async () => {
  const out = join(folder, 'none', 'a.svg');
  expect(await drawWith('--out', out)).toEqual([2, `draw: cannot write ${out}: no such file or directory\n`]);
});

test('a PNG has twice the pixels of the SVG, and its light look', async () => {
  const [, svg] = await drawWith();
  await drawWith('--step', 'each', '--out', join(folder, 'slide.png'));
  await drawWith('--out', join(folder, 'a.png'));
  expect(readdirSync(folder).sort()).toEqual(['a.png', 'a.raft', 'slide-0.png', 'slide-1.png']);
  const image = await loadImage(readFileSync(join(folder, 'a.png')));
  expect(svg).toContain(`width="${image.width / 2}" height="${image.height / 2}"`);
  const context = createCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  const pixels = Buffer.from(context.getImageData(0, 0, image.width, image.height).data.buffer);
  expect([...context.getImageData(8, 8, 1, 1).data]).toEqual([255, 255, 255, 255]);
  expect(pixels.includes(Buffer.from('025ec4ff', 'hex'))).toBe(true);
});

test('draw refuses in one line', async () => {
  for (const flags of [
    ['--step', '2'],
    ['--step', 'each'],
    ['--out', 'a.jpg'],
    ['--out', join(folder, 'no/a.svg')],
  ])
    expect(await drawWith(...flags)).toEqual([2, expect.stringMatching(/^draw: .*\n$/)]);
});

test('draw makes a sequence diagram of a range of steps', async () => {
  writeFileSync(join(folder, 'a.raft'), 'servers 3\n> One.\nelect S1\n> Two.\ncrash S2\n> Three.\ncrash S3');
  const [, text] = await drawWith('--as', 'mermaid', '--from', '2', '--step', '2');
  expect(text).toContain('Note over S2: crashes');
  expect(text).not.toMatch(/RequestVote|S3: crashes/);
  expect(await drawWith('--as', 'sequence', '--lang', 'zh')).toEqual([0, expect.stringContaining('>宕机</text>')]);
  expect(await drawWith('--as', 'sequence', '--from', '3', '--step', '2')).toEqual([
    2,
    expect.stringContaining('after'),
  ]);
});

test('draw reads a link or a saved run', async () => {
  const save = (text: string) => writeFileSync(join(folder, 'a.raft'), text);
  const { options } = defaultRunConfig();
  const broken = createRaftRun(1, { ...defaultRunConfig(3), options: { ...options, off: ['voteTwice'] } });
  save(serializeAnyRun({ ...broken, actions: [{ at: 1, action: { type: 'setOptions', options } }] }));
  expect(await drawWith('--as', 'mermaid')).toEqual([0, expect.stringMatching(/Turned off in this run.*RequestVote/s)]);
  expect((await drawWith('--as', 'mermaid', '--for', '10'))[1]).not.toContain('RequestVote');
  expect(await drawWith()).toEqual([0, expect.stringMatching(/^<svg .*One vote per term/s)]);
  expect(await drawWith('--step', '1')).toEqual([2, expect.stringContaining('--for')]);
  save('https://example.com/#protocol=paxos&scenario=duel&t=100');
  expect(await drawWith('--as', 'sequence')).toEqual([0, expect.stringContaining('starts ballot')]);
  save('#run=AAAA');
  expect(await drawWith()).toEqual([2, expect.stringMatching(/^draw: .*a\.raft: .*\n$/)]);
});

test.each([
  ['', 'is empty'],
  ['// Saved on Monday.\n{"version":1}', 'has a comment'],
  ['servers 3\nS9 times out', 'Line 2'],
  ['servers 3', '--for works only'],
])('draw --for names what is wrong with %j', async (text, cause) => {
  writeFileSync(join(folder, 'a.raft'), text);
  expect(await drawWith('--for', '100')).toEqual([2, expect.stringContaining(cause)]);
});

test.each([
  ['a.svg', 'a.svg', []],
  ['a.svg', 'a.svg', ['--as', 'sequence']],
  ['a.png', 'a.png', []],
  ['a.mmd', 'a.mmd', ['--as', 'mermaid']],
  ['slide.svg', 'slide-1.svg', ['--step', 'each']],
])('--out %s replaces the user’s %s, or its own after an edit, only with --force (%j)', async (out, name, flags) => {
  const draw = () => drawWith('--out', join(folder, out), ...flags);
  const own = '<svg xmlns="http://www.w3.org/2000/svg"></svg>';
  writeFileSync(join(folder, name), own);
  expect(await draw()).toEqual([2, expect.stringContaining(name)]);
  expect(readdirSync(folder)).toHaveLength(2);
  expect(readFileSync(join(folder, name), 'utf8')).toBe(own);
  rmSync(join(folder, name));
  expect((await draw())[0]).toBe(0);
  writeFileSync(join(folder, 'a.raft'), 'servers 5\n> Fünf.\nS2 times out');
  expect([(await draw())[0], (await draw())[0]]).toEqual([0, 0]);
  const edited = readFileSync(join(folder, name));
  edited[edited.length >> 1] ^= 1;
  writeFileSync(join(folder, name), edited);
  expect(await draw()).toEqual([2, expect.stringContaining(name)]);
  expect(readFileSync(join(folder, name)).equals(edited)).toBe(true);
  expect((await drawWith('--out', join(folder, out), '--force', ...flags))[0]).toBe(0);
  expect((await draw())[0]).toBe(0);
});

test('--out replaces its own drawing after Git has changed the line endings', async () => {
  const out = join(folder, 'a.svg');
  await drawWith('--out', out);
  writeFileSync(out, readFileSync(out, 'utf8').replaceAll('\n', '\r\n'));
  expect((await drawWith('--out', out))[0]).toBe(0);
});

test('--out replaces a PNG whose digest covers its carriage returns', async () => {
  const out = join(folder, 'a.png');
  const image = 'PNG\r\n';
  const digest = createHash('sha256').update(image).digest('hex').slice(0, 8);
  writeFileSync(out, `${image}sizetEXtSoftware\0Raftarium ${digest}csum`);
  expect((await drawWith('--out', out))[0]).toBe(0);
});

test('--as scenario writes a run as a scenario, and replaces no file', async () => {
  const [given, out] = [join(folder, 'a.raft'), join(folder, 'story.raft')];
  expect(await drawWith('--as', 'scenario')).toEqual([2, expect.stringContaining('needs a link or a saved run')]);
  const run = {
    ...createRaftRun(3, defaultRunConfig()),
    actions: [
      { at: 900_000, action: { type: 'crash', server: 2 } },
      { at: 1_500_000, action: { type: 'addServer' } },
    ],
  } as const;
  writeFileSync(given, serializeAnyRun(run));
  expect(await drawWith('--as', 'scenario', '--for', '800')).toEqual([0, expect.not.stringContaining('crash S2')]);
  expect(await drawWith('--as', 'scenario', '--out', out)).toEqual([0, `${DRAFTS.en.ends.membership}\n${out}\n`]);
  expect(readFileSync(out, 'utf8')).toMatch(/^crash S2$/m);
  expect(await drawWith('--as', 'scenario', '--out', out)).toEqual([2, expect.stringContaining('already exists')]);
  expect(await drawWith('--as', 'scenario', '--out', out, '--force', '--lang', 'zh')).toEqual([0, expect.anything()]);
  expect(readFileSync(out, 'utf8')).toContain(DRAFTS.zh.ends.membership);

  writeFileSync(given, serializeAnyRun({ ...run, actions: [], config: { ...run.config, groups: 2 } }));
  expect(await drawWith('--as', 'scenario')).toEqual([2, expect.stringMatching(/one Raft group.*iframe/)]);
  writeFileSync(given, '#protocol=paxos&scenario=duel');
  expect(await drawWith('--as', 'scenario')).toEqual([2, expect.stringMatching(/Only a Raft run.*iframe/)]);
});

test('--as animation draws a range of steps, or a saved run', async () => {
  const animate = (...flags: string[]) => drawWith('--as', 'animation', ...flags);
  writeFileSync(join(folder, 'a.raft'), 'servers 3\n> One.\nelect S1\n> Two.\ncrash S2\n> Three.\ncrash S3');
  const [, svg] = await animate('--from', '2', '--step', '2');
  expect(svg).toMatch(/^<svg .*>Two\.<.*<animate /s);
  expect(svg).not.toMatch(/One\.|Three\./);
  for (const flags of [
    ['--from', '3', '--step', '2'],
    ['--step', 'all'],
    ['--out', join(folder, 'a.png')],
  ])
    expect(await animate(...flags)).toEqual([2, expect.stringMatching(/^draw: .*\n$/)]);
  writeFileSync(join(folder, 'a.raft'), serializeAnyRun(createRaftRun(3, defaultRunConfig(3))));
  expect(await animate()).toEqual([0, expect.stringContaining('<animateTransform ')]);
});

test('an animation plays a later scene from its start, and obeys --lang', async () => {
  writeFileSync(join(folder, 'a.raft'), 'servers 3\n> 一。\ncrash S1\nscene\nservers 5\n> 二。\nS2 times out');
  expect((await drawWith('--as', 'animation'))[1]).toContain(`>${zh.startup.stage.role.candidate}<`);
  expect((await drawWith('--as', 'animation', '--lang', 'en'))[1]).toContain(`>${en.stage.role.candidate}<`);
});
