import { afterEach, expect, test, vi } from 'vitest';
import { en, startingWith } from '../testing/wording';
import { definesUserProtocol, fuzzProtocolFile } from './fuzz-user-protocol';

afterEach(() => vi.restoreAllMocks());

/** The exit code and what was printed. */
async function hunt(source: string): Promise<readonly [number, string]> {
  const said: string[] = [];
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => said.push(String(text)) > 0);
  return [await fuzzProtocolFile(source, 1, 4), said.join('')];
}

const COUNT = `function start(me) { me.count = 0; wait(10); }
function timeout(me) { me.count++; wait(10); }
`;

test('the exit code says whether a protocol keeps its promises', async () => {
  expect(definesUserProtocol(COUNT)).toBe(true);
  expect(definesUserProtocol('function grantVote(me) { const start = 1; return true; }')).toBe(false);
  expect(await hunt(`${COUNT}const promises = { 'They count': ({ me }) => me.count >= 0 };`)).toEqual([
    0,
    expect.stringMatching(startingWith(en.userProtocol.right(4, 1, 0))),
  ]);
  const [code, text] = await hunt(`${COUNT}const promises = { 'They stop at 3': ({ me }) => me.count <= 3 };`);
  expect(code).toBe(1);
  expect(text.replace(/S\d/, 'S#').replace(/http.*/s, 'LINK')).toMatchInlineSnapshot(`
    "This promise is broken: They stop at 3.
      No failures were needed. S# broke it with me.count = 4.
      LINK"
  `);
  expect((await hunt(COUNT))[0]).toBe(2);
  expect(await hunt('function timeout( {')).toEqual([1, `${en.userFunction.errors.syntax(1)}\n`]);
});
