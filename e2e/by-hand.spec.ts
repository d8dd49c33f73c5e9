/** Directing a cluster by hand, wherever it appears. */
import type { Locator } from '@playwright/test';
import { encodeRun } from '../src/engine/share/run-link';
import { ANY, describeServer, en, startingWith } from '../src/testing/wording';
import { beginDrag, centerOf, drag, swipe } from './drag.ts';
import {
  descriptionOf,
  emulateReducedMotion,
  entriesOf,
  expect,
  openAt,
  openPage,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
} from './helpers.ts';

const { byHand, transport } = en.app;

for (const hasTouch of [false, true])
  test.describe(hasTouch ? 'on a phone @slow' : 'on a laptop', () => {
    test.use({ hasTouch, ...(hasTouch && { viewport: { width: 390, height: 664 } }) });

    test('Figure 8 takes at most 20 gestures', async ({ page }) => {
      await openPage(page, '#play');
      await expect(page.getByText(byHand.hint)).toBeVisible();
      const first = await serverIdOf(serversInState(page, 'leader'));
      const [s1, s2, s3, s4, s5] = [0, 1, 2, 3, 4].map((i) => ((first + i - 1) % 5) + 1);
      for (const id of [s2, s3, s4, s5]) await expect.poll(() => entriesOf(page, id)).toHaveLength(1);
      let gestures = 0;
      const button = (name: string) => page.getByRole('button', { name, exact: true });
      const press = async (target: Locator) => {
        gestures++;
        await (hasTouch ? target.tap() : target.click());
      };
      const talk = async (from: number, to: number, words: string) => {
        gestures++;
        await (hasTouch ? swipe : drag)(page, from, to, words);
      };
      const restart = async (id: number) => {
        await press(serverLocator(page, id));
        await press(page.locator('.selection-card').getByRole('button', { name: en.commands.crash.states![1] }));
      };
      const lastEntries = () => Promise.all([s1, s2, s3, s5].map(async (id) => (await entriesOf(page, id)).at(-1)));
      const [tea, milk] = en.stage.moves.words.map((word) => `x←${word}`);

      const { width, height } = (await button(byHand.write(s1)).boundingBox()) ?? { width: 0, height: 0 };
      expect(Math.round(Math.min(width, height))).toBeGreaterThanOrEqual(hasTouch ? 44 : 24);
      await press(button(byHand.write(s1)));
      await expect(button(transport.play)).toBeVisible();
      await talk(s1, s2, byHand.send(s2));
      await press(button(en.move.crash(s1)));
      await talk(s5, s3, byHand.stand(s3, 2));
      await talk(s5, s4, byHand.ask(s4));
      await press(button(byHand.write(s5)));
      await press(button(en.move.crash(s5)));
      await restart(s1);
      await talk(s1, s3, en.board.warnings.won(s5, 2));
      await talk(s1, s3, byHand.stand(s3, 3));
      await talk(s1, s2, byHand.ask(s2));
      await talk(s1, s3, byHand.send(s3));
      await expect.poll(lastEntries).toEqual([tea, tea, tea, milk]);
      await press(button(en.move.crash(s1)));
      await restart(s5);
      await talk(s5, s2, byHand.stand(s2, 3));
      await talk(s5, s2, byHand.stand(s2, 4));
      await talk(s5, s3, byHand.ask(s3));
      await talk(s5, s2, byHand.send(s2));
      await expect.poll(lastEntries).toEqual([tea, milk, milk, milk]);
      await expect(button(transport.play)).toBeVisible();
      await expect(page.getByText(byHand.hint)).toBeHidden();
      const { moves } = en.playback.ticks;
      const ticks = page.getByRole('toolbar', { name: en.tables.timeline.moments }).getByRole('button');
      await expect(ticks.first()).toHaveAccessibleName(new RegExp(en.playback.ticks.request(tea, `S${s1}`)));
      await expect(ticks.last()).toHaveAccessibleName(new RegExp(moves.send(`S${s5}`, `S${s2}`)));
      expect(gestures).toBeLessThanOrEqual(20);
    });
  });

test('a server’s card lists its moves for the keyboard @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openAt(page, quietRun(3, 3), 10);
  await serverLocator(page, 2).press('Enter');
  await page.getByRole('button', { name: byHand.menu }).press('Enter');
  await expect(page.getByRole('menuitem', { name: byHand.stand(1, 1) })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: describeServer(2, 'leader', 1) })).toBeVisible();
  await page.getByRole('button', { name: byHand.write(2) }).press('Enter');
  await expect.poll(() => entriesOf(page, 2)).toEqual([`x←${en.stage.moves.words[0]}`]);
});

test('in another protocol, a drag says so and does nothing @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#protocol=paxos');
  const before = await descriptionOf(page);
  await drag(page, 1, 3, byHand.unsupported);
  await expect(page.getByRole('button', { name: en.commands.undo.label })).toBeDisabled();
  expect(await descriptionOf(page)).toBe(before);
});

test('in an embedded scenario, an exchange stops while the cluster is held @slow', async ({ page }) => {
  await page.goto('embed.html?scenario=split-vote');
  await drag(page, 2, 3, byHand.stand(3, 1));
  await drag(page, 2, 4, byHand.ask(4));
  await page.getByRole('button', { name: byHand.write(2) }).click();
  await expect.poll(() => entriesOf(page, 2)).toEqual([`x←${en.stage.moves.words[0]}`]);
});

test('an embed’s permissions apply to the drag and to + @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  const write = page.getByRole('button', { name: startingWith(byHand.write(ANY)) });
  const run = encodeRun(quietRun(3, 3));
  const open = (allow: string) => page.goto(`embed.html?run=${run}&allow=${allow}&t=1000`);
  await open('client');
  const leader = await serverIdOf(serversInState(page, 'leader'));
  const follower = (leader % 3) + 1;
  await beginDrag(page, leader, follower);
  await expect(write).toBeVisible();
  await expect(page.getByText(byHand.send(follower))).toBeHidden();
  await page.mouse.up();
  await open('message');
  await drag(page, leader, follower, byHand.send(follower));
  await expect(page.getByRole('button', { name: transport.play, exact: true })).toBeVisible();
  await expect(write).toBeHidden();
});

test.describe('with a finger @slow', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  test('an embed leaves a vertical swipe to the page, and a second finger cancels a drag', async ({ page }) => {
    await emulateReducedMotion(page);
    await page.goto(`embed.html?run=${encodeRun(quietRun(3, 3))}&t=10`);
    await page.setContent(`<iframe src="${page.url()}" width="370" height="600"></iframe>${'<br>'.repeat(80)}`);
    const embed = page.frameLocator('iframe');
    const arrow = embed.locator('.board-handles__arrow');
    await embed.locator('[data-server="1"] .hit').tap();
    await embed.locator('.board-handles').waitFor({ state: 'attached' });
    const session = await page.context().newCDPSession(page);
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...points: { x: number; y: number }[]) =>
      session.send('Input.dispatchTouchEvent', { type, touchPoints: points.map((point, id) => ({ ...point, id })) });
    const swipeUp = async (id: number) => {
      const { x, y } = await centerOf(embed, id);
      await touch('touchStart', { x, y });
      for (const dy of [20, 40, 60]) await touch('touchMove', { x, y: y - dy });
      return { x, y: y - 60 };
    };

    const finger = await swipeUp(1);
    await expect(arrow).toBeAttached();
    await touch('touchStart', finger, await centerOf(embed, 3));
    await touch('touchEnd');
    await expect(arrow).not.toBeAttached();
    expect(await page.evaluate(() => scrollY)).toBe(0);

    await swipeUp(2);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
    await expect(arrow).not.toBeAttached();
  });
});
