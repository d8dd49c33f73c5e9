import type { Page } from '@playwright/test';
import { runFromJson, runToJson } from '../src/engine/share/run-json';
import { encodeRun } from '../src/engine/share/run-link';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run, SECOND } from '../src/engine/sim';
import { exportTrace } from '../src/engine/trace/export/export-trace';
import { checkTrace } from '../src/testing/checker/trace-checker.ts';
import { describeServer, en, inOrder, inState, matching, zh } from '../src/testing/wording';
import { delayRequests } from './chunks.ts';
import {
  displayedTime,
  downloaded,
  expect,
  linkTo,
  openAt,
  pageState,
  presetSettings,
  quietRun,
  runPaletteCommand,
  serverLocator,
  test,
  throttleCpu,
  timeInAddress,
  waitForPaint,
} from './helpers.ts';

type Fault = NonNullable<Parameters<typeof en.notices.notOpened>[0]['error']>['code'];
const notOpened = (name: string | null, code: Fault, detail = '', position?: { line: number; column: number }) =>
  en.notices.notOpened({ name, part: null, error: { code, detail, position } });

test.use({ drawers: ['timeline'] });

/** The encoded run in the page's URL. */
const runText = (page: Page) => /#run=([\w-]+)/.exec(page.url())?.[1];

/** Many clients that write as fast as possible: exporting a minute takes seconds. */
function busyRun(): Run {
  const config = defaultRunConfig(9);
  const clients = { ...config.clients, count: 9, interval: 2 * MILLISECOND };
  return createRaftRun(5, { ...config, clients, network: { ...config.network, latency: { min: 500, max: 1000 } } });
}

/** Drops a file on the page. Given a number, the page generates a file with that many spaces. */
async function dropFile(page: Page, name: string, text: string | number): Promise<void> {
  const data = await page.evaluateHandle(
    ({ name, text }) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([typeof text === 'string' ? text : ' '.repeat(text)], name));
      return transfer;
    },
    { name, text },
  );
  // Repeat dragover as a browser would, because the listener is only added after the first render.
  await expect(async () => {
    await page.dispatchEvent('main', 'dragover', { dataTransfer: data });
    await expect(page.getByText(en.app.drop)).toBeVisible({ timeout: 300 });
  }).toPass();
  await page.dispatchEvent('main', 'drop', { dataTransfer: data });
  await expect(page.getByText(en.app.drop)).toHaveCount(0);
}

test('a saved run opens again unchanged; undo restores the previous one', async ({ page }) => {
  await openAt(page, quietRun(3, 5, 200), 900);
  await page.keyboard.press('4');
  await page.keyboard.press('c');
  await page.keyboard.press('Escape');
  await runPaletteCommand(page, en.commands.share.label);
  const { name, text } = await downloaded(page, () =>
    page.getByRole('button', { name: en.commands.saveRun.label }).click(),
  );
  expect(name).toMatch(/^raftarium-seed-3\.[\d.]+ms\.run\.json$/);
  const saved = runFromJson(text);
  expect(saved.ok && encodeRun(saved.value)).toBe(runText(page));
  await expect(page.getByRole('status').filter({ hasText: en.notices.saved({ name }) })).toBeVisible();

  await openAt(page, quietRun(8, 3), 500);
  await waitForPaint(page);
  const before = await pageState(page);
  await page.keyboard.press('Shift+O');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: en.panels.open.choose }).click(),
  ]);
  await chooser.setFiles({ name: 'saved.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  await expect(page.getByRole('status').filter({ hasText: en.notices.opened({ name: 'saved.json' }) })).toBeVisible();
  await expect(page.getByRole('dialog', { name: en.panels.panels.open })).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(5);
  expect(runText(page)).toBe(saved.ok && encodeRun(saved.value));

  await page.getByRole('status').getByRole('button', { name: en.commands.undo.label }).click();
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(3);
  await waitForPaint(page);
  expect(await pageState(page)).toBe(before);
});

test('no section of the share panel arrives after its file buttons and moves them', async ({ page }) => {
  await openAt(page, quietRun(3, 5, 200), 900);
  const firstSight = await page.evaluateHandle((label) => {
    const text = new Promise<string>((resolve) => {
      new MutationObserver(() => {
        const shown = document.querySelector('.panel-body')?.textContent ?? '';
        if (shown.includes(label)) resolve(shown);
      }).observe(document.body, { childList: true, subtree: true });
    });
    return { text };
  }, en.commands.saveRun.label);
  await runPaletteCommand(page, en.commands.share.label);
  await expect(page.getByRole('button', { name: 'SVG' })).toBeVisible();
  await expect(page.getByPlaceholder('raftarium.example.org')).toBeVisible();
  expect(await firstSight.evaluate(({ text }) => text)).toBe(await page.locator('.panel-body').textContent());
});

test('the exported trace equals that of the command line, and passes the checker', async ({ page }) => {
  const run = quietRun(3, 5, 100);
  await openAt(page, run, 2000);
  await page.keyboard.press('Home');
  await expect.poll(() => displayedTime(page)).toBe(0);
  const { name, text } = await downloaded(page, () => runPaletteCommand(page, en.commands.saveTrace.label));
  expect(name).toBe('raftarium-seed-3.trace.jsonl');
  const lines: string[] = [];
  exportTrace(run, 2 * SECOND, (line) => lines.push(line));
  expect(text).toBe(`${lines.join('\n')}\n`);
  expect(lines.length).toBeGreaterThan(300);
  expect(checkTrace(text)).toEqual([]);
});

test('a long export shows its progress and can be canceled, and the page stays responsive', async ({ page }) => {
  await openAt(page, busyRun(), 5000);
  let downloads = 0;
  page.on('download', () => downloads++);
  await throttleCpu(page, 8);
  await runPaletteCommand(page, en.commands.saveTrace.label);
  const progress = page.getByRole('progressbar', { name: en.noticeBundle.saving.trace });
  await expect(progress).toBeVisible();
  const first = Number(await progress.getAttribute('value'));
  await expect.poll(async () => Number(await progress.getAttribute('value'))).toBeGreaterThan(first);
  const before = timeInAddress(page);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => timeInAddress(page)).toBeLessThan(before);
  await page.getByRole('button', { name: en.noticeBundle.saving.cancel }).click();
  await expect(progress).toHaveCount(0);
  await throttleCpu(page, 1);
  await waitForPaint(page);
  expect(downloads).toBe(0);

  const small = await downloaded(page, async () => {
    await page.evaluate(
      (hash) => {
        location.hash = hash;
      },
      linkTo(quietRun(4), 300),
    );
    await expect.poll(() => displayedTime(page)).toBe(300);
    await runPaletteCommand(page, en.commands.saveTrace.label);
  });
  expect(small.name).toBe('raftarium-seed-4.trace.jsonl');
});

const good = runToJson(quietRun());
/** It ends inside a string, so the error points at that string's opening quote. */
const cut = good.slice(0, -9);

const BROKEN: readonly (readonly [name: string, text: string | number, sentence: string | RegExp])[] = [
  ['cut.json', cut, notOpened('cut.json', 'notJson', '', { line: 1, column: cut.lastIndexOf('"') + 1 })],
  ['notes.txt', 'milk, bread', notOpened('notes.txt', 'neither')],
  [
    'far.json',
    good.replace('"seed":3', '"seed":-3'),
    notOpened('far.json', 'invalid', 'seed must be between 0 and 4294967295'),
  ],
  ['next.json', good.replace(/"version":\d+/, '"version":99'), notOpened('next.json', 'newer')],
  [
    'a.trace.jsonl',
    '{"v":"raft-trace/1","kind":"header","nodes":["a","b"]}\n{"t":1,"kind":"recv","node":"c"}',
    inOrder('a.trace.jsonl', '2', 'node', 'a, b', '"c"'),
  ],
  ['huge.json', 24_000_001, notOpened('huge.json', 'tooLong')],
];

test('a broken file is reported in one sentence, and the open run is kept', async ({ page }) => {
  await openAt(page, quietRun(3, 5, 200), 700);
  await page.keyboard.press('4');
  await page.keyboard.press('c');
  await waitForPaint(page);
  const state = await pageState(page);
  for (const [name, text, sentence] of BROKEN) {
    await test.step(name, async () => {
      await dropFile(page, name, text);
      await expect(page.getByRole('status').filter({ hasText: sentence })).toBeVisible();
      await waitForPaint(page);
      expect(await pageState(page)).toBe(state);
    });
  }
  await page.keyboard.press('Control+z');
  await expect(serverLocator(page, 4)).toHaveAccessibleName(
    matching(describeServer(4, 'follower'), describeServer(4, 'leader'), describeServer(4, 'candidate')),
  );
});

test('what is dropped on any page opens in the sandbox, even if the page is still loading', async ({ page }) => {
  const arrive = await delayRequests(page, /\/assets\/.*\.js$/);
  await page.goto('./#story=leader-election', { waitUntil: 'commit' });
  await page.locator('#root').waitFor({ state: 'attached' });
  const wasLeft = await page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'seven.json'));
      return document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    runToJson(quietRun(5, 7)),
  );
  // The page must cancel the drop event, or the browser would open the file itself.
  expect(wasLeft).toBe(false);
  arrive();
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(7);
});

test('a run opens when dropped, and a link when pasted', async ({ page }) => {
  await openAt(page, quietRun(3), 400);
  await dropFile(page, 'seven.json', runToJson(quietRun(5, 7)));
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(7);
  expect(await displayedTime(page)).toBe(0);

  await page.keyboard.press('Shift+O');
  const field = page.getByRole('textbox', { name: en.panels.open.text });
  await field.fill(`https://example.org/#run=${encodeRun(quietRun(2, 4)).slice(0, -3)}&t=300`);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('status').filter({ hasText: notOpened(null, 'damaged') })).toBeVisible();
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(7);

  // Email clients wrap a long link and put angle brackets around it.
  await field.fill(`<https://example.org/${linkTo(quietRun(2, 4), 300).replace(/(?=.{9}$)/, '\n')}>.`);
  await page.getByRole('button', { name: en.panels.open.go, exact: true }).click();
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(4);
  await expect.poll(() => displayedTime(page)).toBe(300);
  await expect(page.getByRole('dialog')).toHaveCount(0);

  await page.keyboard.press('Shift+O');
  await field.fill('#scenario=two-leaders&t=1400');
  await page.getByRole('button', { name: en.panels.open.go, exact: true }).click();
  await expect(page.getByRole('button', { name: inState('leader') })).toHaveCount(2);
});

test('in Chinese too', async ({ page }) => {
  await presetSettings(page, { language: 'zh-CN' });
  await openAt(page, quietRun(3), 400);
  await page.keyboard.press('Shift+O');
  await page.getByRole('textbox', { name: zh.panels.open.text }).fill('牛奶');
  await page.getByRole('button', { name: zh.panels.open.go, exact: true }).click();
  await expect(
    page
      .getByRole('status')
      .filter({ hasText: zh.notices.notOpened({ name: null, part: null, error: { code: 'neither', detail: '' } }) }),
  ).toBeVisible();
  const { name } = await downloaded(page, async () => {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: zh.search.field }).fill(zh.commands.saveTrace.label);
    await page.keyboard.press('Enter');
  });
  expect(name).toBe('raftarium-seed-3.trace.jsonl');
  await expect(page.getByRole('status').filter({ hasText: zh.notices.saved({ name }) })).toBeVisible();
});
