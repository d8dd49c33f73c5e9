/** Writing one of a server's functions: the editor, the test on a thousand clusters, and the code's isolation. */
import type { Page } from '@playwright/test';
import { userFunctionAddress } from '../src/activities/code-editor/user-function-link';
import { ANY, en, facts, matching, turnOf } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, serversInState, test } from './helpers.ts';

const outcome = (page: Page) => page.locator('.write__outcome');

/** Replaces the editor's contents. */
async function write(page: Page, source: string): Promise<void> {
  await page.getByRole('textbox', { name: en.userFunction.editor }).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

const run = (page: Page) => page.locator('.write__column').getByRole('button', { name: en.userFunction.play }).click();
const find = (page: Page) => page.getByRole('button', { name: en.userFunction.hunt }).click();

test('the first try elects two leaders, and its run stays open until the function is right', async ({ page }) => {
  await page.goto('./#write');
  await page.getByRole('link', { name: matching(en.userFunction.exercises.grantVote.title) }).click();
  await expect(page.getByRole('textbox', { name: en.userFunction.editor })).toContainText('return request.term');
  expect(await accessibilityViolations(page)).toEqual([]);
  await find(page);
  await expect(outcome(page)).toContainText(
    matching(en.safety.properties.electionSafety.broken(facts({}), [ANY, ANY])),
    { timeout: 60_000 },
  );
  await expect(outcome(page)).toContainText(en.userFunction.exercises.grantVote.reasons.refuseSecondVote);
  await expect(outcome(page).getByText(en.userFunction.call.returnedByRaft)).toBeInViewport();
  await expect(serversInState(page, 'leader')).toHaveCount(2, { timeout: 30_000 });

  await write(
    page,
    `function grantVote(me, request) {
  if (request.term < me.currentTerm) return false;
  if (me.votedFor !== null && me.votedFor !== request.from) return false;
  if (request.lastLogTerm !== me.lastLogTerm) return request.lastLogTerm > me.lastLogTerm;
  return request.lastLogIndex >= me.lastLogIndex;
}`,
  );
  await find(page);
  await expect(outcome(page)).toContainText(matching(en.userFunction.right(ANY, ANY)), { timeout: 60_000 });
  await expect(serversInState(page, 'leader')).toHaveCount(1, { timeout: 30_000 });
  await expect(page.getByText(matching(en.safety.properties.electionSafety.broken(facts({}), [ANY, ANY])))).toHaveCount(
    0,
  );
});

test('what does not end is stopped, with its line if that is known, and what was written is kept', async ({ page }) => {
  await page.goto('./#write=countVotes');
  await write(page, 'const countVotes = () => /^(a+)+$/.test("a".repeat(40) + "b");');
  await find(page);
  await expect(outcome(page)).toContainText(en.userFunction.errors.stuck(), { timeout: 30_000 });
  await write(page, 'function countVotes(me) {\n  while (true) {}\n}');
  await find(page);
  await expect(outcome(page)).toHaveText(en.userFunction.errors.endless(2), { timeout: 30_000 });
  await page.reload();
  await expect(page.getByRole('textbox', { name: en.userFunction.editor })).toContainText('while (true)');
});

test('the code reaches neither storage nor network', async ({ page, baseURL, faults }) => {
  const blocked: (string | undefined)[] = [];
  page.on('requestfailed', (request) => {
    if (request.url().endsWith('?leak')) blocked.push(request.failure()?.errorText);
  });
  await page.goto('./#write=grantVote');
  await write(
    page,
    `function grantVote() {
  const call = new XMLHttpRequest();
  try { indexedDB.open('x'); return 'storage'; } catch {}
  try { importScripts('${baseURL}?leak'); return 'scripts'; } catch {}
  try { call.open('GET', '${baseURL}?leak', false); call.send(); return 'network'; } catch {}
  return 'nothing';
}`,
  );
  await find(page);
  await expect(outcome(page)).toContainText(en.userFunction.errors.boolean('"nothing"'), {
    timeout: 30_000,
  });
  // The Content Security Policy blocks these requests before anything is sent.
  expect(new Set(blocked)).toEqual(new Set(['csp']));
  faults.length = 0;
});

test('a frame that cannot be loaded is named as the cause', async ({ page, faults }) => {
  await page.route('**/own-code.html', (route) => route.abort());
  await page.goto('./#write=persist');
  await expect(outcome(page)).toContainText(en.userFunction.errors.unloaded(), { timeout: 30_000 });
  await page.unroute('**/own-code.html');
  await run(page);
  await expect(outcome(page)).toContainText(en.userFunction.playing, { timeout: 30_000 });
  faults.length = 0;
});

test('the answer about a bug stays folded until the reader has decided', async ({ page }) => {
  await page.goto('./#question=bug-stale-vote');
  const no = page.getByRole('button', { name: turnOf('bugs/stale-vote-rule').right, exact: true });
  await expect(no).toBeVisible();
  await expect(page.locator('.question__answer')).toBeHidden();
  await no.click();
  await expect(page.locator('.question__answer')).toBeVisible();
});

test('code from a link is shown, and waits for a click', async ({ page }) => {
  await page.goto('./#question=witness');
  await expect(serversInState(page, 'crashed')).toHaveCount(1);
  await page.goto(`./${userFunctionAddress('grantVote', 'const grantVote = () => false; // 投票')}`);
  await expect(page.getByRole('textbox', { name: en.userFunction.editor })).toContainText('投票');
  await expect(page.getByText(en.userFunction.fromLink)).toBeVisible();
  await expect(outcome(page)).toBeEmpty();
  await expect(serversInState(page, 'follower')).toHaveCount(5);
  await run(page);
  await expect(outcome(page)).toContainText(en.userFunction.playing, { timeout: 30_000 });
  await write(page, '// mine');
  await expect(outcome(page)).toBeEmpty();
  await page.reload();
  await expect(page.getByRole('textbox', { name: en.userFunction.editor })).toHaveText('// mine');
});

test('an embed begins with the code of its author, and finds the mistake after a click', async ({ page }) => {
  const source = 'const grantVote = () => true;';
  const code = new URLSearchParams(userFunctionAddress('grantVote', source)).get('code');
  await page.goto(`./embed.html?challenge=write-grant-vote&code=${code}`);
  await expect(page.getByRole('textbox', { name: en.userFunction.editor })).toHaveValue(source);
  expect(await accessibilityViolations(page)).toEqual([]);
  await find(page);
  await expect(outcome(page)).toContainText(
    matching(en.safety.properties.electionSafety.broken(facts({}), [ANY, ANY])),
    { timeout: 60_000 },
  );
});

test('on a small laptop the stage has room for all logs', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#write=commitEntries');
  await expect(outcome(page)).toContainText(en.userFunction.playing, { timeout: 30_000 });
  expect((await page.locator('#stage').boundingBox())?.height).toBeGreaterThan(330);
  await expect(page.locator('#stage [data-server="5"]')).toBeInViewport({ ratio: 1 });
});
