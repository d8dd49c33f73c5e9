/** A student views a recording of their own Raft. */
import { writeFileSync } from 'node:fs';
import { createRaftRun, defaultRunConfig, MILLISECOND } from '../src/engine/sim';
import { exportTrace } from '../src/engine/trace/export/export-trace';
import { ANY_TEXT, en, facts, inOrder, matching, serverLabel } from '../src/testing/wording';
import {
  displayedTime,
  expect,
  openAt,
  pageState,
  quietRun,
  serverLocator,
  test,
  throttleCpu,
  waitForPaint,
} from './helpers.ts';

/** The first clause of the report's finding about a leader. */
const led = (server: string, term: number) =>
  en.logReport.finding(facts({ type: 'ended', server, term, end: 'open', lasted: facts({}) })).split(';')[0];

test.use({ drawers: ['timeline'] });

/** Three servers; n2 votes for both candidates of term 1. */
const NODES = ['n1', 'n2', 'n3'];
const vote = (id: number, from: string, to: string) => [
  { t: 10, node: from, kind: 'becomeCandidate', state: { currentTerm: 1, votedFor: from, votesGranted: [from] } },
  {
    t: 10,
    node: from,
    kind: 'send',
    msg: { id, type: 'RequestVote', from, to, term: 1, lastLogIndex: 0, lastLogTerm: 0 },
  },
  { t: 10 + id, node: to, kind: 'recv', id, state: { currentTerm: 1, votedFor: from } },
  {
    t: 10 + id,
    node: to,
    kind: 'send',
    msg: { id: id + 1, type: 'RequestVoteResponse', from: to, to: from, term: 1, voteGranted: true, re: id },
  },
  { t: 20 + id, node: from, kind: 'recv', id: id + 1, state: { role: 'leader', votesGranted: [from, to] } },
];
const TWO_LEADERS = [
  { v: 'raft-trace/1', kind: 'header', t: 0, nodes: NODES },
  ...vote(10, 'n1', 'n2'),
  ...vote(50, 'n3', 'n2').map((line) => ({ ...line, t: line.t + 40 })),
  { t: 200, node: 'n2', kind: 'tick' },
]
  .map((line) => JSON.stringify(line))
  .join('\n');

const ETCD = `raft2020/06/21 11:58:53 INFO: 1 is starting a new election at term 1
raft2020/06/21 11:58:53 INFO: 1 became candidate at term 2
raft2020/06/21 11:58:53 INFO: 1 [logterm: 1, index: 3] sent MsgVote request to 2 at term 2
raft2020/06/21 11:58:53 INFO: 2 [logterm: 1, index: 3, vote: 0] cast MsgVote for 1 [logterm: 1, index: 3] at term 2
raft2020/06/21 11:58:53 INFO: 1 received MsgVoteResp from 2 at term 2
raft2020/06/21 11:58:53 INFO: 1 became leader at term 2`;

/** A trace of nine busy servers over 11 seconds, which takes several megabytes. */
function longTrace(): string {
  const config = defaultRunConfig(9);
  const clients = { ...config.clients, count: 9, interval: 4 * MILLISECOND };
  const lines: string[] = [];
  exportTrace(createRaftRun(5, { ...config, clients }), 11_000_000, (line) => lines.push(line));
  return lines.join('\n');
}

test('a recording opens at its mistake, plays, cannot be changed, and makes way for the previous run', async ({
  page,
}) => {
  await openAt(page, quietRun(8, 4), 500);
  await waitForPaint(page);
  const before = await pageState(page);
  const address = page.url();
  const give = async (name: string, text: string) => {
    await page.keyboard.press('Shift+O');
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('button', { name: en.panels.open.choose }).click(),
    ]);
    await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  };

  await give('mine.jsonl', TWO_LEADERS.replace('"role":"leader"', '"role":"boss"'));
  await expect(page.getByText(inOrder('mine.jsonl', '6', 'state.role'))).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');

  await give('mine.jsonl', TWO_LEADERS);
  await expect(page.getByText(en.recordingImport.badge('mine.jsonl'))).toBeVisible();
  await expect(page.getByText(en.safety.properties.electionSafety.broken(facts({ term: 1 }), [1, 3]))).toBeVisible();
  await expect(page.getByRole('region', { name: en.recordingImport.mistakesTitle })).toContainText(
    en.mistakeSentence(facts({ type: 'votedTwice', server: 'S2', first: 'S1', second: 'S3', term: 1 })),
  );
  expect(await displayedTime(page)).toBe(100);
  await page.getByRole('button', { name: en.safety.open }).click();
  await expect(
    page.getByRole('button', { name: matching(`20 ms ${en.safety.proof.voted(facts({ server: 2, other: 1 }))}`) }),
  ).toBeVisible();
  await page
    .getByRole('button', { name: matching(`100 ms ${en.safety.proof.voted(facts({ server: 2, other: 3 }))}`) })
    .click();
  await expect.poll(() => displayedTime(page)).toBe(100);
  await page.keyboard.press('Escape');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(serverLabel(2, 'follower'));
  await expect(page.getByRole('button', { name: en.app.header.copy })).toBeDisabled();
  await expect(page.getByRole('button', { name: en.move.partition })).toHaveCount(0);
  await page.keyboard.press('2');
  await page.keyboard.press('c');
  await expect(page.getByText(en.actionRefusal.recorded(facts({})))).toBeVisible();
  await page.keyboard.press('End');
  await expect.poll(() => displayedTime(page)).toBe(200);
  await page.keyboard.press('ArrowRight');
  await expect(page.getByText(en.recordingImport.ends)).toBeVisible();
  await page.keyboard.press('Home');
  await page.keyboard.press('5');
  await page.getByRole('button', { name: en.app.transport.play, exact: true }).click();
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(0);

  await page.getByRole('button', { name: en.recordingImport.back }).click();
  await expect(page.getByText(en.recordingImport.badge('mine.jsonl'))).toHaveCount(0);
  await waitForPaint(page);
  expect(await pageState(page)).toBe(before);
  expect(page.url()).toBe(address);

  await page.keyboard.press('Shift+O');
  await page.getByRole('textbox', { name: en.panels.open.text }).fill(ETCD);
  await page.getByRole('button', { name: en.panels.open.go, exact: true }).click();
  await expect(page.getByRole('dialog', { name: en.logReport.page.title })).toContainText(led('1', 2));
  await page.keyboard.press('Escape');
  await expect(page.getByText(en.recordingImport.badge(null))).toBeVisible();
  await page.keyboard.press('End');
  await expect(serverLocator(page, 1)).toHaveAccessibleName(serverLabel(1, 'leader', 2));
  await page.goBack();
  await expect(page.getByText(en.recordingImport.badge(null))).toHaveCount(0);
  await waitForPaint(page);
  expect(await pageState(page)).toBe(before);
});

test('a long recording shows its progress and can be canceled, and nothing is lost', async ({ page }) => {
  await openAt(page, quietRun(8, 4), 500);
  await waitForPaint(page);
  const before = await pageState(page);
  const text = longTrace();
  expect(text.length).toBeGreaterThan(4_000_000);
  await page.keyboard.press('Shift+O');
  // Use a file on disk, because the throttled page would otherwise have to decode the data that the test passes in.
  const file = test.info().outputPath('long.jsonl');
  writeFileSync(file, text);
  const chooser = page.locator('input[type=file]');
  await throttleCpu(page, 8);
  await chooser.setInputFiles(file);
  const progress = page.getByRole('progressbar', { name: en.recordingImport.reading('long.jsonl') });
  await expect(progress).toBeVisible();
  const first = Number(await progress.getAttribute('value'));
  await expect.poll(async () => Number(await progress.getAttribute('value'))).toBeGreaterThan(first);
  await page.getByRole('button', { name: en.noticeBundle.saving.cancel }).click();
  await expect(progress).toHaveCount(0);
  await throttleCpu(page, 1);
  await page.keyboard.press('Escape');
  await waitForPaint(page);
  expect(await pageState(page)).toBe(before);

  await page.keyboard.press('Shift+O');
  await chooser.setInputFiles(file);
  await expect(page.getByText(en.recordingImport.badge('long.jsonl'))).toBeVisible({ timeout: 60_000 });
  await page.keyboard.press('End');
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(10_000);
});

test('the page explains how to record, with an example that opens', async ({ page }) => {
  await openAt(page, quietRun(8, 4), 500);
  await page.keyboard.press('Shift+O');
  await page.getByRole('button', { name: en.commands.traceFormat.label }).click();
  await page.getByRole('radio', { name: 'Rust' }).check();
  await expect(page.getByText('use std::fs::File;')).toBeVisible();
  await page.getByRole('button', { name: en.traceFormat.open }).click();
  await expect(page.getByText(en.recordingImport.badge(null))).toBeVisible();
  await page.keyboard.press('End');
  await expect(serverLocator(page, 1)).toHaveAccessibleName(serverLabel(1, 'leader', 1));
});

/** Logs from two Consul servers. The first is the leader and loses contact with a majority. */
const CONSUL = [1, 2].map((own) => {
  const line = (ms: number, text: string) =>
    `${new Date(Date.UTC(2027, 1, 3, 2, 0, 0) + ms).toISOString()} [INFO]  agent.server.raft: ${text}`;
  const peer = (id: number) => `{Suffrage:Voter ID:server-${id} Address:10.0.0.${id}:8300}`;
  const wins = (at: number, term: number) => [
    line(at, `entering candidate state: node="Node at 10.0.0.${own}:8300 [Candidate]" term=${term}`),
    line(at + 20, `election won: term=${term} tally=2`),
    line(at + 20, `entering leader state: leader="Node at 10.0.0.${own}:8300 [Leader]"`),
  ];
  return [
    line(0, `initial configuration: index=1 servers="[${[1, 2, 3].map(peer).join(' ')}]"`),
    ...(own === 1
      ? [...wins(1000, 2), line(61_000, 'failed to contact quorum of nodes, stepping down')]
      : wins(63_000, 3)),
  ].join('\n');
});

test('the logs of a cluster open as a report, with links to lines and to the cluster', async ({ page }) => {
  await openAt(page, quietRun(8, 4), 500);
  await page.keyboard.press('Shift+O');
  const files = CONSUL.map((text, i) => ({
    name: `consul-${i + 1}.log`,
    mimeType: 'text/plain',
    buffer: Buffer.from(text),
  }));
  await page.locator('input[type=file]').setInputFiles(files);
  const report = page.getByRole('dialog', { name: en.logReport.page.title });
  const row = report.getByRole('listitem').filter({ hasText: inOrder(led('server-1', 2), '60 s') });
  await expect(row).toContainText('2027-02-03 02:00:01.020');
  await expect(report).toContainText(en.logReport.page.here);
  await row.getByRole('button', { name: en.logReport.page.proof(2) }).click();
  await expect(row.locator('pre')).toContainText(
    inOrder('consul-1.log', '4 2027-02-03T02:00:01.020Z [INFO]  agent.server.raft: entering leader state'),
  );

  await row.getByRole('button', { name: en.logReport.page.stage }).click();
  await expect(report).toHaveCount(0);
  await expect(page.getByText(matching(en.recordingImport.badge(`consul-1.log${ANY_TEXT}`)))).toBeVisible();
  await expect(serverLocator(page, 1)).toHaveAccessibleName(serverLabel(1, 'follower', 2));
  await page.keyboard.press('ArrowLeft');
  await expect(serverLocator(page, 1)).toHaveAccessibleName(serverLabel(1, 'leader', 2));
  await page.getByRole('button', { name: en.recordingImport.report }).click();
  await expect(report).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: en.recordingImport.back }).click();
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(4);
});

test('a log of ZooKeeper is refused with a way to the page on its protocol', async ({ page }) => {
  await openAt(page, quietRun(8, 4), 500);
  await page.keyboard.press('Shift+O');
  const line = '2027-02-03 01:48:28,853 [myid:1] - INFO  [QuorumPeer[myid=1]:FastLeaderElection@885] - New election.';
  await page.getByRole('textbox', { name: en.panels.open.text }).fill(`${line}\n${line}`);
  await page.getByRole('button', { name: en.panels.open.go, exact: true }).click();
  await expect(page.getByRole('status').filter({ hasText: 'ZooKeeper' })).toBeVisible();
  await page.getByRole('button', { name: en.recordingImport.protocol('Zab') }).click();
  await expect(page).toHaveURL(/#protocol=zab/);
});

test('a log that states only a cause opens as a report', async ({ page }) => {
  await openAt(page, quietRun(8, 4), 500);
  await page.keyboard.press('Shift+O');
  const line = '2027-02-03 01:48:28.853000 E | rafthttp: request cluster ID mismatch (got 1a want 2b)';
  const file = { name: 'kv-1.log', mimeType: 'text/plain', buffer: Buffer.from(`${line}\n${line}\n`) };
  await page.locator('input[type=file]').setInputFiles(file);
  const report = page.getByRole('dialog', { name: en.logReport.page.title });
  const row = report.getByRole('listitem').filter({
    hasText: en.logReport.finding(facts({ type: 'notice', notice: 'otherCluster', server: 'kv-1', times: 2 })),
  });
  await row.getByRole('button', { name: en.logReport.page.proof(2) }).click();
  await expect(row.locator('pre')).toContainText(line);
  await expect(report.getByRole('button', { name: en.logReport.page.stage })).toHaveCount(0);
  await expect(page.getByText(en.recordingImport.badge('kv-1.log'))).toHaveCount(0);
});

test('a pasted panic gets a report that can be reopened, although nothing in it is about Raft', async ({ page }) => {
  await openAt(page, quietRun(8, 4), 500);
  await waitForPaint(page);
  await page.keyboard.press('Shift+O');
  await page.getByRole('textbox', { name: en.panels.open.text }).fill('panic: page 4 already freed');
  await page.getByRole('button', { name: en.panels.open.go, exact: true }).click();
  const report = page.getByRole('dialog', { name: en.logReport.page.title });
  await expect(report).toContainText('page 4 already freed');
  await page.keyboard.press('Escape');
  await expect(report).toBeHidden();
  await page.keyboard.press('Shift+O');
  await page.getByRole('button', { name: en.panels.open.report }).click();
  await expect(report).toContainText('page 4 already freed');
});

for (const companion of ['', 'started'])
  test(`a log opens next to a file that only says “${companion}”`, async ({ page }) => {
    await openAt(page, quietRun(8, 4), 500);
    await waitForPaint(page);
    await page.keyboard.press('Shift+O');
    const files = Object.entries({ 'stdout.log': companion, 'stderr.log': ETCD });
    await page
      .locator('input[type="file"]')
      .setInputFiles(files.map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })));
    await expect(page.getByRole('dialog', { name: en.logReport.page.title })).toContainText(led('1', 2));
  });

test('a quiet stretch of a log doesn’t deny its leader, and a panic isn’t offered as a picture', async ({ page }) => {
  await openAt(page, quietRun(8, 4), 500);
  await waitForPaint(page);
  await page.keyboard.press('Shift+O');
  const log = `${ETCD}\n2020-06-21 12:30:00.000 E | wal: disk full\npanic: bad page`;
  await page.getByRole('textbox', { name: en.panels.open.text }).fill(log);
  await page.getByRole('button', { name: en.panels.open.go, exact: true }).click();
  const row = (hasText: string) => page.getByRole('listitem').filter({ hasText });
  await expect(row('bad page').getByRole('button')).toHaveText([en.logReport.page.proof(1)]);
  await row('disk full').getByRole('button', { name: en.logReport.page.stage }).click();
  await expect(serverLocator(page, 1)).toHaveAccessibleName(serverLabel(1, 'leader', 2));
  await expect(page.locator('.why__sentence')).toHaveText(en.explanation.pane.nothingRecorded);
});
