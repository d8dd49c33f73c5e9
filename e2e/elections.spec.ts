import { en, inState, serverLabel } from '../src/testing/wording';
import {
  actOnServer,
  entriesOf,
  expect,
  letSecondsPass,
  logOf,
  openAt,
  openInspector,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  stepUntil,
  termOf,
  test,
  waitForPaint,
  withWrites,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

test('after a leader crashes, another leads in a higher term; the old one restarts as a follower and keeps its log', async ({
  page,
}) => {
  await openAt(page, withWrites(quietRun(), 400, 500), 700);
  const first = await serverIdOf(serversInState(page, 'leader'));
  const term = await termOf(serverLocator(page, first));
  const kept = await entriesOf(page, first);
  expect(kept).toEqual([en.decisionCard.noop, 'x←1', 'x←2']);

  await actOnServer(page, first, en.commands.crash.states![0]);
  await expect(serverLocator(page, first)).toHaveAccessibleName(serverLabel(first, 'crashed', term));
  await expect(serversInState(page, 'leader')).toHaveCount(0);

  await stepUntil(page, async () => (await serversInState(page, 'leader').count()) === 1);
  const second = await serverIdOf(serversInState(page, 'leader'));
  expect(second).not.toBe(first);
  expect(await termOf(serverLocator(page, second))).toBeGreaterThan(term);

  await actOnServer(page, first, en.commands.crash.states![1]);
  await expect(serverLocator(page, first)).toHaveAccessibleName(serverLabel(first, 'follower', term));
  await waitForPaint(page);
  expect(await entriesOf(page, first)).toEqual(kept);
  // A restarted server knows what is committed only after the new leader tells it.
  await page.keyboard.press(String(first));
  await expect(await openInspector(page)).toContainText('commitIndex0');
  for (const entry of await logOf(page, first)) expect(entry).toContain(en.decisionCard.spoken.logs.states.unaware);

  await letSecondsPass(page, 1);
  await expect(serverLocator(page, first)).toHaveAccessibleName(inState('follower'));
  expect(await termOf(serverLocator(page, first))).toBe(await termOf(serverLocator(page, second)));
  expect(await logOf(page, first)).toEqual(await logOf(page, second));
  expect(await entriesOf(page, first)).toEqual([...kept, en.decisionCard.noop]);
});
