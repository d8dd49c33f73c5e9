/**
 * The files in this folder were written by released versions. Add to them when you release something, but never
 * regenerate them. Links of versions 1 to 3 and stored progress have saved examples next to their own tests.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readClassFile } from '../../class-server/class-file';
import { STEP_IDS } from '../../content/step-ids';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { decompressUserCode } from '../../engine/share/compress-text';
import { decodeLecture, lectureFromJson } from '../../engine/share/lecture-file';
import { runFromText } from '../../engine/share/parse-run-text';
import { NON_RAFT_ADDRESS_PATTERN } from '../../store/loading/preload-for-address';
import { parseRoute } from '../../store/route';
import { linkOfTrace } from '../../tools/files/open-file';
import { currentStepId } from '../../upgrade/renamed-steps';
import { unmarked } from '../runs/unmarked';

const pathOf = (name: string) => join(import.meta.dirname, name);
const rowsOf = (name: string) =>
  readFileSync(pathOf(name), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split('\t'));

test.each(rowsOf('runs.txt'))('saved run %# opens whole, as a link and as a file', (link, json) => {
  const run = { ...JSON.parse(json), version: 1 };
  const read = decodeAnyRun(link);
  // Older versions don't store their moves, which are added when they're read.
  const hasMoves = JSON.parse(json).version > 10;
  expect(read.ok && (hasMoves ? read.value : unmarked(read.value))).toEqual(run);
  expect(runFromText(json)).toMatchObject({ ok: true, value: { run } });
  // A page loads another protocol only if it recognizes the link.
  expect(NON_RAFT_ADDRESS_PATTERN.test(`#run=${link}`)).toBe('protocol' in run);
});

test.each(rowsOf('lectures.txt'))('saved lecture %# opens whole, as a link and as a file', (link, json) => {
  const { name, steps: stored } = JSON.parse(json);
  const steps = stored.map((step: object, i: number) => ({ id: String(i + 1), ...step }));
  for (const read of [decodeLecture(link), lectureFromJson(json)])
    expect(read).toEqual({ ok: true, value: { name, steps } });
});

test('a saved trace of another protocol opens its run', () => {
  const link = linkOfTrace(readFileSync(pathOf('protocol-trace.jsonl'), 'utf8'));
  expect(runFromText(link ?? '')).toMatchObject({ ok: true, value: { run: { protocol: 'paxos', seed: 7 } } });
});

test('a saved class opens with its vote', () => {
  const events = expect.arrayContaining([expect.objectContaining({ type: 'vote', ballot: [[1]] })]);
  expect(readClassFile(pathOf('class.jsonl'))).toMatchObject({ ok: true, value: { code: 'code', damage: [], events } });
});

test('a reader’s code comes back out of its link', () => {
  expect(decompressUserCode('SyvNSy7JzM9TSC9KzCsJyy9J1dBUqFYoSi0pLcpTKCkqTbVWqAUA')).toBe(
    'function grantVote() { return true; }',
  );
});

test.each(rowsOf('steps.txt'))('every released step of %s exists or migrates', (story, names) => {
  const current = STEP_IDS[story].split(' ');
  expect(names.split(' ').filter((name) => !current.includes(currentStepId(story, name)))).toEqual([]);
});

const ROUTES = {
  home: '# #home #home&run=AQ',
  learn: '#learn',
  reference: '#reference',
  server: '#server',
  teach: '#teach #teach=1',
  questions: '#questions #question=cap',
  embed: '#embed #embed&story=tour',
  scenarios: '#scenarios',
  example: '#example',
  challenge: '#challenge=figure-8&v=1',
  puzzle: '#puzzle=two-votes&moves=12',
  practice: '#practise #games #failures #levels #challenges #challenges&v=7 #write',
  round: '#practise=puzzle/longest',
  explain: '#explain=tour-2/longest',
  summary: '#summary #summary=glossary',
  class: '#class=code',
  write: '#write=own',
  handout: '#handout=tour',
  sheet: '#sheet',
  course: '#course=weeks',
  quiz: '#quiz=core',
  lab: '#lab #lab=figure-16',
  lecture: '#lecture=45-minutes',
  story: '#story=tour&cue=leader #story=own&run=AQ',
  play: '#play #run=AQ #scenario=figure-8 #protocol=paxos #run=AQ&compare=noPreVote #run=AQ&compare=voteTwice&luck=t2at432.241',
};

test.each(Object.entries(ROUTES))('the released URLs of %s still lead there', (page, hashes) => {
  for (const hash of hashes.split(' ')) expect(parseRoute(hash)?.page, hash).toBe(page);
});

test.each([
  [
    '.',
    () => import('../..'),
    'MILLISECOND SECOND ask createRun draw drawSequenceDiagram drawSteps linkTo readRun readTrace simulate writeTrace',
  ],
  ['./react', () => import('../../embed/react/react'), 'Figure Raftarium'],
  ['./scenario', () => import('../../scenario'), 'toScenario'],
  ['./remark', () => import('../../markdown/remark'), 'default'],
  ['./markdown-it', () => import('../../markdown/markdown-it'), 'default'],
])('the package entry %s keeps its exports', async (_, load, names) => {
  expect(Object.keys(await load())).toEqual(expect.arrayContaining(names.split(' ')));
});

test('the package keeps its entries', () => {
  const { exports } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(Object.keys(exports)).toEqual(
    expect.arrayContaining(['.', './react', './element', './remark', './markdown-it', './figure.js']),
  );
});
