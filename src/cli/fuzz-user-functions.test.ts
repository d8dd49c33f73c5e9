import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { en } from '../testing/wording';
import { main } from './hunt';

const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

/** The exit code and what was printed. */
async function hunt(source: string): Promise<readonly [number, string]> {
  const said: string[] = [];
  const say = (text: unknown) => said.push(String(text)) > 0;
  vi.spyOn(process.stdout, 'write').mockImplementation(say);
  vi.spyOn(process.stderr, 'write').mockImplementation(say);
  const path = join(folder, 'RULE.JS');
  writeFileSync(path, source);
  return [await main([path, '--runs', '5']), said.join('')];
}

test('the help lists the rules of each protocol', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  await main(['--help']);
  expect(write.mock.calls[0][0]).toMatch(/raft:\n +voteTwice, .*termAndLength.*paxos:\n[^:]*keepPromise/s);
});

test('each function of a file is judged, and a wrong one ends with 1 and a link to the run', async () => {
  const [code, text] = await hunt(`
    function grantVote(me, request) { return request.term >= me.currentTerm; }
    const countVotes = (me) => me.votes.length > me.servers.length / 2;`);
  expect(code).toBe(1);
  const [violation, reason, link] = text.split('\n');
  expect(violation).toMatch(/^grantVote: S\d and S\d both led term \d+\.$/);
  expect(reason.replace(/\d+/g, '#')).toMatchInlineSnapshot(
    `"  S# voted for S# in term #, then for S#. Once a server has voted in a term, it turns down every other candidate."`,
  );
  expect(link).toMatch(/^ {2}http.+#run=/);
  const { unread, returned, returnedByRaft } = en.userFunction.call;
  const [, afterUnread] = text.split(`${unread}:\n`);
  expect(afterUnread).toMatch(/^ {4}me\.votedFor: \d\n/);
  expect(afterUnread).toContain(`\n  ${returned}: true\n  ${returnedByRaft}: false\n`);
  expect(text).toMatch(/\ncountVotes: Right\. In 5 clusters/);
});

test('a right function ends with 0, and a file without any with 2', async () => {
  expect((await hunt('const countVotes = (me) => me.votes.length > me.servers.length / 2;'))[0]).toBe(0);
  expect(await hunt('const other = 1;')).toEqual([2, expect.stringContaining('none of the functions grantVote')]);
});

test.each(['grantVote', 'receive'])('a syntax error in %s is told once, and ends with 2', async (name) => {
  const [code, text] = await hunt(`function ${name}(me) {\n  return me.);\n}`);
  expect([code, text.match(/RULE\.JS:2: syntax error/g)?.length]).toEqual([2, 1]);
});
