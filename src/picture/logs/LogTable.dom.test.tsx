import { act } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { withRecordedAction } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { nonRaftProtocolTexts } from '../../i18n/en/protocols/protocols';
import { stepsOfChapter } from '../../testing/pictures/chapter-films';
import { enableReactAct } from '../../testing/react-act';
import { runOfScenario, testRun } from '../../testing/runs/simulator-test-helpers';
import { createStrictRoot } from '../../testing/strict-root';
import { ANY, ANY_TEXT, en, exactly, facts, startingWith, zh } from '../../testing/wording';
import { termColorClassName } from '../primitives/canvas-styles';
import { staticFrameSource } from '../stage/stage-types';
import { protocolPageTexts } from '../texts/protocol-page-texts';
import { Timeline } from '../timeline/Timeline';
import { LogTable, type LogTableProps } from './LogTable';

enableReactAct();

const trace: Trace = createTrace(
  testRun({ seed: 4, clients: { count: 1, interval: 30_000 }, actions: [[1, { type: 'expireTimer', server: 1 }]] }),
);
const frame: Frame = frameAt(trace, 900_000);
let end = () => {};

function show(element: React.ReactNode, language: 'en' | 'zh-CN' = 'en'): HTMLElement {
  const box = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(box);
  act(() => root.render(<TextsProvider value={loadAllTextsSync(language)}>{element}</TextsProvider>));
  end = () => {
    act(() => root.unmount());
    box.remove();
  };
  return box;
}

afterEach(() => end());

function at(run: Trace['run'], time: number) {
  const trace = createTrace(run);
  return { trace, frame: frameAt(trace, time) };
}

const logTable = (more: Partial<LogTableProps> = {}) => (
  <LogTable frame={frame} trace={trace} selected={null} width={388} height={330} {...more} />
);

test('is a table whose cells describe their content', () => {
  const box = show(logTable());
  expect(box.querySelectorAll('tbody tr').length).toBe(5);
  const names = [...box.querySelectorAll('tbody td')].map((cell) => cell.getAttribute('aria-label'));
  const committed = en.tables.log.cell(facts({ term: 1, command: ANY_TEXT, committed: true, durable: true }));
  expect(names).toContainEqual(expect.stringMatching(exactly(committed)));
  const rows = [...box.querySelectorAll('tbody th')].map((name) => name.getAttribute('aria-label'));
  expect(rows[0]).toMatch(exactly(en.tables.log.row(1, 'leader', ANY, ANY)));
  expect(rows[1]).toMatch(
    exactly(en.tables.log.row(2, 'follower', ANY, ANY) + ANY_TEXT + en.tables.log.progress(ANY, ANY)),
  );
});

test('an entry is dashed only until it is committed, also if its leader crashes before anybody hears of it', () => {
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '1' }, to: 1 } as const;
  const run = testRun({
    seed: 4,
    actions: [
      [1, { type: 'expireTimer', server: 1 }],
      [200, write],
    ],
  });
  const calm = createTrace(run);
  let commit = 200_000;
  while (frameAt(calm, commit).servers[0].commitIndex < 2) commit += 1000;
  const crashed = createTrace(withRecordedAction(run, commit, { type: 'crash', server: 1 }));
  const looks = (time: number) => {
    const cells = show(logTable({ frame: frameAt(crashed, time), trace: crashed })).querySelectorAll(
      '[title^="entry 2,"]',
    );
    const found = new Set([...cells].map(({ className }) => /is-(open|unaware)/.exec(className)?.[1]));
    end();
    return [...found];
  };
  expect(looks(commit - 2000)).toEqual(['open']);
  expect(looks(commit + 1000)).toEqual(['unaware']);
});

test('with a rule off, a follower’s wrong commitIndex does not make an entry look committed', async () => {
  const { run, time } = (await stepsOfChapter('tour-2')).find(({ id }) => id === 'appended') ?? expect.fail();
  const shown = at(run, time);
  expect(shown.frame.servers[0].commitIndex).toBe(2);
  const cells = show(logTable(shown)).querySelectorAll('[title^="entry 2,"]');
  expect([...cells].map((cell) => cell.classList.contains('is-open'))).toEqual([true, false, false]);
});

test('another protocol speaks neither of roles and terms nor of a commit index', () => {
  const { stage, tables } = protocolPageTexts(loadAllTextsSync('en'), nonRaftProtocolTexts, 'paxos');
  expect(tables.log.row(2, 'candidate', 3, 1)).toBe('S2');
  const cell = { index: 1, term: 25, command: 'x=5', note: '25', committed: false, durable: true };
  expect(tables.log.cell(cell)).toBe('x=5, 25');
  expect(tables.log.cell({ ...cell, committed: true })).toBe(`x=5, 25, ${nonRaftProtocolTexts.legend.committed}`);
  const does = stage.says({ state: 'promised', numbers: [25] });
  expect(stage.describe(2, does, 25, [stage.isolated])).toMatchInlineSnapshot(`"S2, promised 25, isolated"`);
});

test('what a server has promised has a column of its own, and an entry has the color of its number', () => {
  const link =
    'BAJbMSw1LHt9LFtbMTk2MDAwLHsidHlwZSI6InNldENsaWVudHMiLCJpbnRlcnZhbCI6MTAwMDAwfV0sWzE5NzAwMDAseyJ0eXBlIjoiY3Jhc2giLCJzZXJ2ZXIiOjR9XV1dmsU';
  const run = decodeAnyRun(link);
  if (!run.ok) throw new Error('The link is damaged.');
  const table = logTable(at(run.value, 3_433_000));
  const words = protocolPageTexts(loadAllTextsSync('en'), nonRaftProtocolTexts, 'paxos');
  const box = show(<TextsProvider value={words}>{table}</TextsProvider>);
  const rows = [...box.querySelectorAll<HTMLElement>('tbody tr')];
  const pledges = rows.map((row) => row.querySelector<HTMLElement>('.log-pledge'));
  expect(pledges.map((pledge) => pledge?.textContent)).toEqual(['23', '23', '23', '14', '23']);
  expect([...box.querySelectorAll('thead th')][1].textContent).toBe('promised');
  for (const row of rows) expect(row.children[1].className).toBe('log-pledge');
  // The log of the crashed S4 ends before the columns that are shown.
  expect(rows[3].querySelector('.log-gap')?.textContent).toBe('…15');
  expect(rows[2].querySelector('.is-open')?.classList).toContain(termColorClassName(23));
  expect(rows[2].querySelector('.log-cell:not(.is-open)')?.classList).toContain(termColorClassName(23));
});

test('long logs have only as many cells as columns, and keys scroll them', () => {
  const box = show(logTable());
  const count = box.querySelectorAll('thead th').length - 1;
  expect(box.querySelectorAll('tbody td').length).toBe(5 * count);
  const first = () => box.querySelector('thead th:nth-child(2)')?.textContent;
  expect(first()).toBe('⋯');
  const press = (key: string) =>
    act(() => box.querySelector('.logs-table')?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
  press('Home');
  expect(first()).toBe('1');
  expect(box.textContent).toContain(en.tables.log.latest);
  press('End');
  expect(first()).toBe('⋯');
  expect(box.textContent).not.toContain(en.tables.log.latest);
});

test('what is left out appears when it is clicked, but not when a drag ends there', () => {
  const box = show(logTable());
  const table = box.querySelector('.logs-table') as HTMLElement;
  // happy-dom computes no layout, so every element is at position 0.
  const point = (type: string, clientX: number) =>
    act(() => table.dispatchEvent(new PointerEvent(type, { clientX, button: 0, bubbles: true })));
  const shown = () => box.querySelector('.log-columns')?.textContent;
  act(() => table.dispatchEvent(new KeyboardEvent('keydown', { key: 'Home', bubbles: true })));
  expect(shown()).toMatch(exactly(`${en.tables.log.serverColumn}123${ANY_TEXT}⋯`));
  point('pointerdown', 8);
  point('pointerup', 0);
  expect(shown()).toMatch(startingWith(`${en.tables.log.serverColumn}123`));
  point('pointerdown', 0);
  point('pointerup', 0);
  expect(shown()).toMatch(startingWith(`${en.tables.log.serverColumn}⋯`));
});

test('servers can be selected, in Chinese too', () => {
  const onSelect = vi.fn();
  const box = show(logTable({ onSelect }), 'zh-CN');
  act(() => box.querySelectorAll<HTMLElement>('.log-server')[2].click());
  expect(onSelect).toHaveBeenCalledWith(3);
  expect(box.textContent).toContain(zh.tables.log.title);
  expect(box.textContent).not.toMatch(/according to|no-op/);
});

/** The cells in a row of a scenario's log table. */
function cellsOf(id: string, ms: number, row: number): (string | null)[] {
  const box = show(logTable(at(runOfScenario(id), ms * 1000)));
  const cells = box.querySelectorAll('tbody tr')[row - 1].querySelectorAll('td');
  return [...cells].map((cell) => `${cell.ariaLabel ?? cell.getAttribute('aria-label')} | ${cell.textContent}`);
}

test('words look alike, whatever their length and the room', () => {
  const put = (at: number, key: string, value: string) =>
    [at, { type: 'clientRequest', client: 1, operation: { type: 'put', key, value }, to: null }] as const;
  const run = testRun({
    seed: 4,
    actions: [
      [1, { type: 'expireTimer', server: 1 }],
      put(100, 'x', 'tea'),
      put(130, 'x', 'bread'),
      put(160, 'x', '7'),
    ],
  });
  const box = show(logTable(at(run, 400_000)));
  const [first] = box.querySelectorAll('tbody tr');
  expect([...first.querySelectorAll('.entry__command')].map((cell) => cell.textContent)).toEqual([
    en.tables.log.noop,
    'bread',
    'tea',
    'x←7',
  ]);
});

test('a snapshot is one block over the entries that it replaced', () => {
  const cells = cellsOf('install-snapshot', 800, 3);
  expect(cells[0]).toMatchInlineSnapshot(`"snapshot through entry 6, from term 1 | T1snapshot to 6"`);
  expect(cells[1]).toMatchInlineSnapshot(`"entry 7, term 1, x←9, committed | T1x←9"`);
});

test('configuration entries show who was added or removed', () => {
  const added = cellsOf('add-server', 460, 2);
  expect(added.find((cell) => cell?.endsWith('| +S4'))).toMatchInlineSnapshot(
    `"entry 4, term 1, members S1, S2, S3, and S4, committed | +S4"`,
  );
  end();
  const removed = cellsOf('remove-leader', 300, 2);
  expect(removed.find((cell) => cell?.includes('| −S1'))).toMatchInlineSnapshot(
    `"entry 3, term 1, members S2, S3, and S4, committed | −S1"`,
  );
  end();
  const joint = cellsOf('joint-consensus', 248, 1);
  expect(joint.find((cell) => cell?.includes(en.tables.log.members([1, 2, 3], [3, 4, 5])))).toContain('123/345');
});

test('the scrubber is a slider with the time as its value, and keys move it', () => {
  const onSeek = vi.fn();
  const box = show(
    <Timeline trace={trace} source={staticFrameSource(frame)} rate={0.05} onSeek={onSeek} height={256} />,
  );
  const slider = box.querySelector('[role=slider]');
  expect(slider?.getAttribute('aria-valuetext')).toBe(en.tables.timeline.now(900_000, 1, 1));
  const press = (key: string) => act(() => slider?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
  press('ArrowLeft');
  press('Home');
  press('PageUp');
  // The window is 1,234.8 ms long. An arrow moves by a hundredth of that, and Page Up by a quarter.
  expect(onSeek.mock.calls).toEqual([[887_652], [0], [1_208_700]]);
});

test('a cell with room for one word drops the key of a long value, not its end', () => {
  const operation = { type: 'put', key: 'x', value: 'plums' } as const;
  const run = withRecordedAction(emptyRun('zab', 1, 5), 400_000, {
    type: 'clientRequest',
    client: 1,
    operation,
    to: null,
  });
  const box = show(
    <TextsProvider value={protocolPageTexts(loadAllTextsSync('en'), nonRaftProtocolTexts, 'zab')}>
      {logTable({ ...at(run, 1_500_000), width: 240, height: 160, compact: true })}
    </TextsProvider>,
  );
  expect(box.querySelector('.log-cell')?.textContent).toBe('plums');
});

test.each([
  ['2000', '李雷', '2000←李雷'],
  ['x', 'appendectomy', 'appendectomy'],
])('empty columns make room for %s ← %s', (key, value, shown) => {
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key, value }, to: 1 } as const;
  const run = testRun({
    seed: 4,
    clients: { count: 1, interval: 0 },
    actions: [
      [1, { type: 'expireTimer', server: 1 }],
      [100, write],
    ],
  });
  const box = show(logTable(at(run, 900_000)));
  expect([...box.querySelectorAll('.log-cell')].at(-1)?.textContent).toBe(shown);
});

test('a run of entries names its term once', () => {
  const box = show(logTable({ ...at(runOfScenario('figure-7'), 0), width: 900 }));
  const tabs = box.querySelectorAll('tbody tr')[4].querySelectorAll('.entry__term');
  expect([...tabs].map((tab) => tab.textContent)).toEqual(['T1', 'T4', 'T5', 'T6', 'T7']);
});

test('a cut is a line between rows', () => {
  const cut = withRecordedAction(trace.run, 800_000, { type: 'isolate', server: 5 });
  const shown = at(cut, 900_000);
  const box = show(logTable(shown));
  expect(box.querySelectorAll('.stage-line.is-cut')).toHaveLength(1);
});

test('overwritten entries are struck out, and fade while it plays', () => {
  const { trace: repaired } = at(runOfScenario('figure-7'), 0);
  const isDeleting = (time: number) => frameAt(repaired, time).eventHighlights.some(({ type }) => type === 'truncate');
  let time = 0;
  while (!isDeleting(time)) time += 5000;
  const opacity = (more: Partial<LogTableProps>) => {
    const box = show(logTable({ trace: repaired, frame: frameAt(repaired, time + 10_000), width: 900, ...more }));
    const found = box.querySelector('.entry.is-deleted')?.parentElement?.getAttribute('opacity');
    end();
    return found;
  };
  expect(Number(opacity({}))).toBeLessThan(1);
  expect(opacity({ decision: null })).toBeNull();
});
