import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseRunLinkError } from '../engine/share/link-errors';
import { runFromText } from '../engine/share/parse-run-text';
import { createRaftRun } from '../engine/sim';
import { arbitraryRun } from '../testing/arbitrary/arbitrary-run';
import { zh } from '../testing/wording';

function noticeFor(run: unknown): string | null {
  const found = runFromText(JSON.stringify(run));
  return found.ok ? null : zh.notices.notOpened({ name: null, part: 'run', error: parseRunLinkError(found.error) });
}

/** Every copy of a value in which one part is replaced. */
const withOneReplaced = (value: unknown, other: unknown): unknown[] => [
  other,
  ...Object.entries(typeof value === 'object' ? (value ?? {}) : {}).flatMap(([key, part]) =>
    withOneReplaced(part, other).map((changed) => Object.assign(structuredClone(value as object), { [key]: changed })),
  ),
];

test('a Chinese error names the field and what’s wrong with it', () => {
  const run = createRaftRun(1);
  expect(noticeFor({ ...run, seed: 0.5 })).toContain('seed 必须是整数');
  expect(noticeFor({ ...run, actions: [{ at: 1, action: { type: 'crash', server: 6 } }] })).toContain(
    '第 1 个操作的 server 必须在 1 到 5 之间',
  );
});

test('whichever field of a run is wrong, the Chinese error has a reason and no English phrase', async () => {
  const wrong = fc.constantFrom<unknown>(undefined, null, -1, 0.5, 1e15, '7', '', [], [3, 3], {}, { extra: 1 });
  await fc.assert(
    fc.property(arbitraryRun(), wrong, (run, value) => {
      for (const broken of withOneReplaced({ ...run, actions: run.actions.slice(0, 3) }, value).slice(1))
        expect(noticeFor(broken) ?? '').not.toMatch(/[a-z]+ [a-z]+|action \d|不合规/);
    }),
    { numRuns: 20 },
  );
});
