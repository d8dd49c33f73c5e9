import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { createLecture, encodeLecture, lectureToJson } from '../src/engine/share/lecture-file';
import { ANY, captionOf, en, matching, turnOf } from '../src/testing/wording';
import { chunkNamed } from './chunks';
import { test } from './class-fixture.ts';

test('an empty list of lectures in class says why it may be empty @slow', async ({ page, classServer: { forYou } }) => {
  await page.goto(forYou);
  await page.getByRole('link', { name: en.classPoll.desk.lectures }).click();
  await expect(page.getByText(en.lectureEditor.emptyInClass(new URL(forYou).host))).toBeVisible();
  await expect(page.getByRole('button', { name: en.lectureEditor.open })).toBeVisible();
});

test('a lecture asks the class, and a phone plays a server of the cluster on the projector', async ({
  browser,
  classServer: { forPhones, forYou, stop },
}) => {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  const projector = await context.newPage();
  await projector.goto(forYou);
  await expect(projector.getByText(en.classPoll.desk.phones(0))).toBeVisible();
  // A lecture that's opened later still finds the class.
  const steps = encodeLecture(createLecture('', [{ type: 'challenge', challenge: 'near-tie', variant: 1 }]));
  await projector.goto(new URL(`#lecture=named&steps=${steps}`, forYou).href);
  await projector.reload();
  await expect(projector.getByRole('button', { name: en.classPoll.ask })).toBeVisible();
  const phone = await browser.newPage({ serviceWorkers: 'block' });
  const desk = await context.newPage();
  await desk.goto(forYou);
  await phone.goto(forPhones);
  await expect(desk.getByText(en.classPoll.desk.phones(1))).toBeVisible();
  await desk.close();
  // A phone recovers from a lost request on its own.
  const dropped = phone.waitForEvent('requestfailed', (request) => chunkNamed('elections').test(request.url()));
  await phone.route(chunkNamed('elections'), (route) => route.abort(), { times: 1 });
  await projector.keyboard.press('PageDown');
  await dropped;
  await phone.getByRole('button', { name: '2', exact: true }).click();
  await expect(projector.getByText(en.classPoll.answered(1, 1))).toBeVisible();
  // A phone remembers its answer after a reload.
  await phone.reload();
  await expect(phone.getByText(en.classPoll.sent)).toBeVisible();
  // The presenter's remote reveals the poll results first and then the answer.
  await projector.keyboard.press('PageDown');
  await expect(projector.locator('.class-poll__bars')).toBeVisible();
  await expect(projector.locator('.class-poll__bars .is-right')).toHaveCount(0);
  await projector.keyboard.press('PageDown');
  await expect(projector.locator('.class-poll__bars .is-right').first()).toBeVisible();
  // The text of an instructor's own question appears on the phones and in the exported answers.
  const text = 'S1: 1 / S2: 2 / S3: 2\n? Can S1 win?\n- [ ] Sure\n- [x] Never\n> Both refuse.\nS1 times out';
  const own = encodeLecture(createLecture('', [{ type: 'scenario', text }]));
  await projector.goto(new URL(`#lecture=named&steps=${own}`, forYou).href);
  await expect(projector.getByText('Can S1 win?').first()).toBeVisible();
  await projector.getByRole('button', { name: en.classPoll.ask }).click();
  await expect(phone.getByRole('heading', { name: 'Can S1 win?' })).toBeVisible();
  await expect(phone.locator('.class__stage [data-server]')).toHaveCount(3);
  await phone.getByRole('button', { name: 'B. Never' }).click();
  await expect(projector.getByText(en.classPoll.answered(1, 1))).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(projector.locator('.class-poll__bars')).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(phone.getByText(en.stepQuestion.right)).toBeVisible();
  await expect(phone.locator('.class__stage').getByText(en.stage.chip(3)).first()).toBeVisible();
  await projector.goto(forYou);
  const download = projector.waitForEvent('download');
  await projector.getByRole('button', { name: en.classPoll.desk.save }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('Can S1 win?,1,1,,B. Never,yes');
  // Phones follow the lecture, whatever the protocol.
  await projector.goto(new URL('#lecture=paxos&cue=end', forYou).href);
  await expect(phone.getByRole('button', { name: matching(en.protocolStage.states.leading([ANY])) })).toBeVisible();
  // A tour's prediction becomes a poll, shown below the projector's picture and caption.
  await projector.goto(new URL('#lecture=tour&cue=lacks', forYou).href);
  await expect(phone.locator('.class__sentence')).toContainText(captionOf('tour/lacks'));
  await projector.getByRole('button', { name: en.classPoll.ask }).click();
  await expect(phone.getByRole('heading', { name: turnOf('tour/lacks').question })).toBeVisible();
  await projector.goto(forYou);
  await projector.getByRole('link', { name: en.classPoll.groups.begin }).click();
  await expect(projector.getByRole('button', { name: en.classPoll.groups.start, exact: true })).toBeVisible();
  await projector.reload();
  await phone.getByRole('button', { name: 'S4', exact: true }).click();
  await expect(projector.getByText(en.common.labeled('S4', en.classPoll.groups.size(1)))).toBeVisible();
  await projector.getByRole('button', { name: en.classPoll.groups.start, exact: true }).click();
  await expect(phone.getByRole('heading', { name: en.levels.ask.standForElection })).toBeVisible();
  await phone.getByRole('button', { name: en.levels.answers.standForElection[0] }).click();
  // The other servers follow Raft, so the next question asks S4 whether it has enough votes.
  await expect(projector.getByText(en.classPoll.groups.earlier(4, true))).toBeVisible();
  // While a question is open, neither an earlier answer nor the explanation gives it away.
  await expect(projector.locator('.server__last, .why__sentence')).toHaveCount(0);
  await phone.getByRole('button', { name: en.levels.answers.countVotes[0] }).click();
  await expect(
    projector.getByText(
      matching(en.classPoll.groups.did(4, en.levels.answers.countVotes[0]), en.classPoll.groups.earlier(4, false)),
    ),
  ).toBeVisible();
  stop();
  for (const page of [projector, phone])
    await expect(page.getByText(matching(en.classPoll.lost, en.classPoll.outages.away))).toBeVisible();
  await phone.close();
  await context.close();
});

test('both windows show another tab’s edit after the projector reloads @slow', async ({
  page,
  context,
  classServer: { forYou },
}) => {
  const errors: Error[] = [];
  context.on('weberror', (event) => errors.push(event.error()));
  await page.goto(forYou);
  await page.getByRole('link', { name: en.classPoll.desk.lectures }).click();
  const steps = ['One', 'Two', 'Three'].map((title) => ({ type: 'text', title }) as const);
  const buffer = Buffer.from(lectureToJson(createLecture('', steps)));
  const file = { name: 'mine.lecture.json', mimeType: 'application/json', buffer };
  await page.locator('.lectures input[accept*=raft]').setInputFiles(file);
  await page.getByRole('link', { name: en.lectureEditor.present, exact: true }).click();
  await expect(page.locator('.text-slide h2')).toHaveText('One');
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expect(presenter.getByText(en.lecture.presenter.inStep)).toBeVisible();
  const editor = await context.newPage();
  await editor.goto(page.url().replace(/#lecture=saved&id=([^&]*).*/, '#teach=$1'));
  const remove = editor.getByRole('button', { name: en.lectureEditor.removeStep(2), exact: true });
  await remove.first().click();
  await page.reload();
  // A window adds the time to its URL once it has loaded the edited lecture.
  for (const window of [page, presenter]) await expect(window).toHaveURL(/&t=0&with=[^&]+-turn/);
  await expect(presenter.getByText(en.lecture.presenter.inStep)).toBeVisible();
  await presenter.keyboard.press('PageDown');
  for (const window of [page, presenter]) await expect(window.locator('.text-slide h2').first()).toHaveText('Three');
  expect(errors).toEqual([]);
});

// A browser opens only six connections to a host.
test('the tabs of a lecturer share one connection', { tag: '@slow' }, async ({
  browser,
  classServer: { forPhones, forYou },
}) => {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  const tabs = [];
  for (let i = 0; i < 8; i++) {
    tabs.push(await context.newPage());
    await tabs[i].goto(forYou);
    await expect(tabs[i].getByText(en.classPoll.desk.phones(0))).toBeVisible();
  }
  const phone = await browser.newPage({ serviceWorkers: 'block' });
  await phone.goto(forPhones);
  for (const tab of tabs) await expect(tab.getByText(en.classPoll.desk.phones(1))).toBeVisible();
  await phone.close();
  await context.close();
});

test('a role-play keeps its votes and its run across reloads and Back', { tag: '@slow' }, async ({
  browser,
  page,
  classServer: { forPhones, forYou },
}) => {
  const { groups, answered } = en.classPoll;
  await page.goto(forYou);
  await page.getByRole('link', { name: groups.begin }).click();
  const phones = await Promise.all([1, 2].map(() => browser.newPage({ serviceWorkers: 'block' })));
  for (const phone of phones) {
    await phone.goto(forPhones);
    await phone.getByRole('button', { name: 'S4', exact: true }).click();
  }
  await page.getByRole('button', { name: groups.start, exact: true }).click();
  const vote = (i: number) => phones[i].getByRole('button', { name: en.levels.answers.standForElection[0] }).click();
  await vote(0);
  await expect(page.getByText(answered(1, 2))).toBeVisible();
  const clock = await page.locator('.time__now').innerText();
  await page.reload();
  await expect(page.getByText(answered(1, 2))).toBeVisible();
  await expect(page.locator('.time__now')).toHaveText(clock, { useInnerText: true });
  await phones[1].reload();
  await vote(1);
  await expect(page.getByText(groups.earlier(4, true))).toBeVisible();
  const question = await page.locator('.challenge__ask').innerText();
  await page.goBack();
  await expect(page.getByRole('link', { name: groups.begin })).toBeVisible();
  await page.goForward();
  await expect(page.locator('.challenge__ask')).toHaveText(question);
  for (const phone of phones) await phone.close();
});
