import type { Page } from '@playwright/test';
import { en, startingWith } from '../src/testing/wording';
import {
  chooseFromMenu,
  displayedTime,
  expect,
  openAt,
  openPage,
  playAtRealSpeed,
  quietRun,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

/** Runs in the page before anything else: counts requested and pending frames and timers. */
function countWork(): void {
  let asked = 0;
  const pending = new Set<string>();
  const { requestAnimationFrame: request, cancelAnimationFrame: cancel } = window;
  const { setTimeout: wait, clearTimeout: clear, setInterval: repeat, clearInterval: stop } = window;
  const note = (id: string) => {
    asked++;
    pending.add(id);
  };
  window.requestAnimationFrame = (callback) => {
    const id = request.call(window, (now) => {
      pending.delete(`frame ${id}`);
      callback(now);
    });
    note(`frame ${id}`);
    return id;
  };
  window.cancelAnimationFrame = (id) => {
    pending.delete(`frame ${id}`);
    cancel.call(window, id);
  };
  window.setTimeout = ((callback: () => void, delay?: number) => {
    const done = () => {
      pending.delete(`timer ${id}`);
      callback();
    };
    const id = wait.call(window, done, delay) as unknown as number;
    note(`timer ${id}`);
    return id;
  }) as unknown as typeof wait;
  window.clearTimeout = (id) => {
    pending.delete(`timer ${id}`);
    clear.call(window, id);
  };
  window.setInterval = ((...args: Parameters<typeof repeat>) => {
    const id = repeat.apply(window, args);
    note(`repeated ${id}`);
    return id;
  }) as typeof repeat;
  window.clearInterval = (id) => {
    pending.delete(`repeated ${id}`);
    stop.call(window, id);
  };
  Object.assign(window, {
    work: { asked: () => asked, pending: () => [...pending] },
    /** Waits without being counted. */
    idle: (milliseconds: number) => new Promise((done) => wait.call(window, done, milliseconds)),
  });
}

/** Expects the page to go idle after loading: no frames or timers are pending, and none are requested for this long. */
async function expectRest(page: Page, milliseconds = 300): Promise<void> {
  const newWork = async () => {
    const before = await page.evaluate<number>('work.asked()');
    await page.evaluate(`idle(${milliseconds})`);
    const pending = await page.evaluate<string[]>('work.pending()');
    return pending.length + (await page.evaluate<number>('work.asked()')) - before;
  };
  await expect.poll(newWork).toBe(0);
  const moving = await page.evaluate(
    () => document.getAnimations().filter((one) => one.playState === 'running').length,
  );
  expect(moving).toBe(0);
}

test('while paused nothing runs: no frame, no timer, no animation', async ({ page }) => {
  await page.addInitScript(countWork);
  await openAt(page, quietRun(3, 5, 100), 1500);
  await expectRest(page);
  await page.keyboard.press('Space');
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(1510);
  await page.keyboard.press('4');
  await page.keyboard.press('c');
  await page.keyboard.press('Space');
  await expectRest(page);
});

test('nothing runs in a hidden tab either, and playback continues when it is visible again', async ({ page }) => {
  await page.addInitScript(countWork);
  await page.addInitScript(() => {
    const state = { hidden: false };
    Object.defineProperty(document, 'hidden', { get: () => state.hidden });
    Object.defineProperty(document, 'visibilityState', { get: () => (state.hidden ? 'hidden' : 'visible') });
    Object.assign(window, {
      hide: (hidden: boolean) => {
        state.hidden = hidden;
        document.dispatchEvent(new Event('visibilitychange'));
      },
    });
  });
  await openPage(page, '#seed=3&servers=5');
  await playAtRealSpeed(page);
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(10);
  await page.evaluate('hide(true)');
  const stopped = await displayedTime(page);
  await expectRest(page, 1000);
  expect(await displayedTime(page)).toBe(stopped);
  const seen = await page.evaluate<number>(`(async () => {
    const start = performance.now();
    hide(false);
    await idle(500);
    hide(true);
    return performance.now() - start;
  })()`);
  const resumed = await displayedTime(page);
  expect(resumed).toBeGreaterThan(stopped);
  // Playback does not catch up on the second in which the page was hidden.
  expect(resumed).toBeLessThan(stopped + seen + 200);
});

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('nothing plays by itself, and playback moves from event to event', async ({ page }) => {
    await page.addInitScript(countWork);
    await openPage(page, '#seed=3&servers=5');
    const notice = page.getByRole('status').filter({ hasText: en.notices.offerPlay() });
    await expect(notice).toBeVisible();
    await expectRest(page);
    expect(await displayedTime(page)).toBe(0);

    await chooseFromMenu(page, startingWith(en.app.transport.speed), '1/20');
    await page.evaluate(watchMarks);
    await notice.getByRole('button', { name: en.notices.play }).click();
    await expect.poll(() => displayedTime(page)).toBeGreaterThan(280);
    const { places, times } = await page.evaluate(() => window.marks());
    // A message only moves when an event happens, and an election has about twenty events.
    expect(places.length).toBeGreaterThan(3);
    expect(Math.max(...places)).toBeLessThan(12);
    // The clock jumps from event to event instead of advancing a little in each frame.
    const leaps = times.slice(1).map((time, i) => time - times[i]);
    expect(Math.max(...leaps)).toBeGreaterThan(5);
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
  });
});

declare global {
  interface Window {
    marks(): { places: number[]; times: number[] };
  }
}

/** Runs in the page. Counts the positions at which each message is drawn, and records the times shown. */
function watchMarks(): void {
  const places = new Map<string, Set<string>>();
  const times: number[] = [];
  const look = () => {
    for (const mark of document.querySelectorAll('[data-message]')) {
      const key = mark.getAttribute('data-message') ?? '';
      const place = mark.getAttribute('transform') ?? '';
      places.set(key, (places.get(key) ?? new Set<string>()).add(place));
    }
    const time = Number(document.querySelector('.time__now')?.textContent?.replaceAll(/[^\d]/g, ''));
    if (times.at(-1) !== time) times.push(time);
  };
  new MutationObserver(look).observe(document.body, {
    subtree: true,
    childList: true,
    attributes: true,
    characterData: true,
  });
  window.marks = () => ({ places: [...places.values()].map(({ size }) => size), times });
}

test('nothing large flashes at ten times real time, whatever happens in the cluster', async ({ page }) => {
  const run = quietRun(3);
  const timing = { electionMin: 20_000, electionMax: 40_000, heartbeat: 15_000 };
  const network = { ...run.config.network, loss: 300_000 };
  await openAt(page, { ...run, config: { ...run.config, timing, network } }, 400);
  await playAtRealSpeed(page);
  for (let i = 0; i < 3; i++) await page.keyboard.press(']');
  await expect(page.getByRole('button', { name: startingWith(en.app.transport.speed) })).toHaveText('10×');
  await page.evaluate(watchFills);
  await page.keyboard.press('k');
  await expect.poll(() => displayedTime(page), { timeout: 30_000 }).toBeGreaterThan(15_000);
  await page.keyboard.press('k');
  await waitForPaint(page);
  expect(await page.evaluate(() => window.flashes())).toBeLessThanOrEqual(3);
  await expect(serverLocator(page, 1)).toBeVisible();
});

declare global {
  interface Window {
    flashes(): number;
  }
}

/** Runs in the page: records when the fill or opacity of a server's disc changes. */
function watchFills(): void {
  const changes = new Map<Element, number[]>();
  const looks = new Map<Element, string>();
  const look = () => {
    for (const body of document.querySelectorAll('.server__disc')) {
      const { fill, opacity } = getComputedStyle(body);
      const now = `${fill} ${opacity}`;
      const before = looks.get(body);
      looks.set(body, now);
      if (before === undefined || before === now) continue;
      changes.set(body, [...(changes.get(body) ?? []), performance.now()]);
    }
  };
  new MutationObserver(look).observe(document.body, { subtree: true, childList: true, attributes: true });
  // A flash is a change and its reversal. Returns the maximum within any second.
  window.flashes = () =>
    Math.max(
      0,
      ...[...changes.values()].flatMap((times) =>
        times.map((start) => Math.floor(times.filter((time) => time >= start && time < start + 1000).length / 2)),
      ),
    );
}
