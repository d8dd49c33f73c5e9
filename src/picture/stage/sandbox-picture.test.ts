/** Tests the picture of a run as the sandbox draws it. */
import { range } from 'd3';
import { expect, test } from 'vitest';
import { compileScenario } from '../../engine/scenario-text';
import { createRaftRun, defaultRunConfig, MILLISECOND } from '../../engine/sim';
import { truncatedEntriesOf } from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import type { Size } from '../primitives/geometry';
import { NOOP_SIGN } from '../table/cell-words';
import { describeMarks } from './describe-marks';
import { stagePicture } from './stage-picture';
import type { StageMoment, StageView } from './stage-view';

const texts = loadAllTextsSync('en').stage;
const view: StageView = { arrangement: 'ring', expectsClient: true, look: 'sandbox' };

const marksOf = (moment: StageMoment) => stagePicture(moment, null, { size: { width: 390, height: 424 }, texts }).marks;

function loaded(seed: number, loss = 0) {
  const config = defaultRunConfig(5);
  const clients = { ...config.clients, count: 2, interval: 60 * MILLISECOND };
  return createTrace(createRaftRun(seed, { ...config, clients, network: { ...config.network, loss } }));
}

test('under load, every row of a phone shows the same key', () => {
  const trace = loaded(3);
  const keys = range(1500, 3000, 17).map((at) => {
    const values = marksOf({ trace, time: at * MILLISECOND, view }).filter(({ key }) => key.startsWith('value '));
    expect(values).toHaveLength(5);
    return [...new Set(values.map(({ key }) => key.split(' ')[2]))].join();
  });
  expect([...new Set(keys)].sort()).toEqual(['x', 'y', 'z']);
});

test('the second copy of a write is marked as a retry, and no other entry is', () => {
  let retries = 0;
  for (const trace of [1, 2, 3].map((seed) => loaded(seed, 300_000))) {
    for (const time of range(1000, 9000, 200).map((at) => at * MILLISECOND)) {
      const { servers } = frameAt(trace, time);
      for (const mark of marksOf({ trace, time, view })) {
        if (mark.type !== 'entry' || mark.cell === undefined || mark.label === '') continue;
        const [id, index] = mark.cell.split(' ').map(Number);
        const requests: string[] = [];
        for (let entry = servers[id - 1].log; entry.previous !== null; entry = entry.previous) {
          const { command } = entry;
          if (entry.index <= index)
            requests.push(command.type === 'client' ? `${command.client} ${command.serial}` : `${entry.index}`);
        }
        const isRetry = requests.includes(requests[0], 1);
        expect(mark.label.includes(texts.verdicts.retry('')[1])).toBe(isRetry);
        retries += Number(isRetry);
      }
    }
  }
  expect(retries).toBeGreaterThan(0);
});

test('on a projector, the entry being replicated keeps its word before one that only a crashed server has', () => {
  const compiled = compileScenario(
    'S1: 1:x←tea 2:x←milk 4:x←cake\nS2: 1:x←tea 3:x←jam\nS3: 1:x←tea 3:x←jam\nS4: 1:x←tea\nS5: 1:x←tea 3:x←jam\ncrash S1',
  );
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const { run, end: time } = compiled.value;
  const moment: StageMoment = { trace: createTrace(run), time, view: { arrangement: 'ring', look: 'projector' } };
  const { marks } = stagePicture(moment, null, { size: { width: 620, height: 245 }, texts });
  expect(marks.find((mark) => mark.type === 'entry' && mark.cell === '5 2')).toMatchObject({ label: 'x←jam' });
});

test.each(['en', 'zh-CN'] as const)(
  'on a projector, a deletion leaves the surviving write readable (%s)',
  (language) => {
    const { stage } = loadAllTextsSync(language);
    for (const value of ['3', 'cake'])
      for (const earlier of [0, 6]) {
        const compiled = compileScenario(
          `servers 5\nelect S2\n${'write x=1 at S2\n'.repeat(earlier)}isolate S2\nwrite x=8 at S2\nelect S5\nwrite x=${value} at S5\nheal\nwait 300 ms`,
        );
        if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
        const { run, end: time } = compiled.value;
        const trace = createTrace(run);
        const { index } = frameAt(trace, time).servers[1].log;
        const deletedAt = transitionsBetween(trace, 0, time).find(truncatedEntriesOf)?.at;
        const moment: StageMoment = { trace, time, view: { arrangement: 'ring', look: 'projector', deletedAt } };
        // The narrower stage is the one beside a panel.
        for (const width of [628, 294]) {
          const { marks } = stagePicture(moment, null, { size: { width, height: 257 }, texts: stage });
          const survivors = marks.flatMap((mark) =>
            mark.type === 'entry' && mark.cell?.endsWith(` ${index}`) ? mark.label : [],
          );
          expect(survivors, `${width} px, ${earlier} earlier writes`).toEqual(Array(5).fill(`x←${value}`));
          const deletion = marks.filter(({ key }) => key.includes('deleted'));
          const words = deletion.map((mark) =>
            mark.type === 'text' ? mark.text : mark.type === 'entry' && mark.opacity ? mark.label : '',
          );
          expect(words.join()).toContain('x←8');
        }
      }
  },
);

test('a verdict leaves the picture, but not its description', () => {
  const compiled = compileScenario('S1: 1\nS2: 1 1\nS3: 1 1\nS1 times out');
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const trace = createTrace(compiled.value.run);
  const verdictsIn = (moment: StageMoment) => marksOf(moment).filter(({ key }) => key.startsWith('verdict'));
  const told = range(0, compiled.value.end, MILLISECOND)
    .map((time) => ({ trace, time, view: { ...view, look: 'pane' as const } }))
    .filter((moment) => verdictsIn(moment).length > 0);
  expect(told).not.toEqual([]);
  for (const moment of told) {
    expect(verdictsIn({ ...moment, view })).toEqual([]);
    expect(describeMarks({ ...moment, view }, { texts })).toEqual(describeMarks(moment, { texts }));
  }
});

test('the running server is framed, and its message sits between it and the sender', () => {
  const marks = marksOf({ trace: loaded(3), time: 0, view: { ...view, running: { server: 2, from: 5 } } });
  const at = (key: string) => marks.find((mark) => mark.key === key)!;
  const apart = (one: string, other: string) => Math.hypot(at(one).x - at(other).x, at(one).y - at(other).y);
  expect(apart('running', 'server 2')).toBe(0);
  expect(at('running message')).toMatchObject({ lines: ['m'] });
  expect(apart('running message', 'server 2')).toBeLessThan(apart('running message', 'server 5'));
  expect(apart('running message', 'server 5')).toBeLessThan(apart('server 2', 'server 5'));
});

const cellsOf = (trace: Trace, time: number, size: Size) =>
  stagePicture({ trace, time, view }, null, { size, texts }).marks.flatMap((mark) =>
    mark.type === 'entry' && mark.cell !== undefined ? mark : [],
  );

const [PHONE, LAPTOP] = [
  { width: 390, height: 424 },
  { width: 1300, height: 480 },
];

test.each([
  [PHONE, 'beside', 'T1'],
  [LAPTOP, 'above', texts.chip(1)],
])('at %o, a no-op has a sign, with its term %s it', (size, place, text) => {
  const cells = cellsOf(createTrace(createRaftRun(3, defaultRunConfig(5))), 600 * MILLISECOND, size);
  expect(cells).toMatchObject(Array(5).fill({ label: NOOP_SIGN, ownTerm: { text, place } }));
});

test.each([PHONE, LAPTOP])('at %o, every cell or bar with room shows its own term as the log grows', (size) => {
  const trace = loaded(3, 300_000);
  const cells = range(500, 9000, 500).flatMap((at) => cellsOf(trace, at * MILLISECOND, size));
  const roomy = cells.filter(({ width }) => width >= 20);
  expect(roomy.some(({ count = 1 }) => count > 1)).toBe(true);
  for (const { ownTerm, term, tab } of roomy)
    expect([ownTerm?.text.replace(/\D/g, ''), tab]).toEqual([`${term}`, undefined]);
});

test('with room for only one, a cell keeps its term, unless the reader typed its word', () => {
  const wordsOf = (value: string) => {
    const log = range(8)
      .map(() => `1:x←${value}`)
      .join(' ');
    const compiled = compileScenario(
      range(1, 6)
        .map((id) => `S${id}: ${log}`)
        .join('\n'),
    );
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
    const moment = { trace: createTrace(compiled.value.run), time: 0, view: { ...view, without: ['keys'] } } as const;
    return marksOf({ ...moment, view: { ...moment.view, expectsClient: false } }).find((mark) => mark.type === 'entry');
  };
  expect(wordsOf('7')).toMatchObject({ label: '', ownTerm: { place: 'alone' } });
  expect(wordsOf('a')).toMatchObject({ label: 'a' });
});

test('beside the sequence diagram on a laptop, the logs shrink so that the ring gets its share', () => {
  const layoutAt = (width: number) =>
    stagePicture({ trace: loaded(1), time: 900 * MILLISECOND, view }, null, { size: { width, height: 516 }, texts })
      .layout;
  const { seats, r, logs } = layoutAt(720);
  const xs = seats.map(({ x }) => x);
  expect(Math.max(...xs) - Math.min(...xs) + 2 * r).toBeGreaterThan(logs!.width);
  expect(logs!.column).toBeLessThan(layoutAt(1300).logs!.column);
});
