/**
 * Above the engine, code asks the protocol kit what a protocol can do. Apart from the exceptions below, only `raft`
 * folders ask whether the protocol is Raft.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const SRC = join(import.meta.dirname, '../..');

const RAFT_ID = String.raw`(?:'raft'|DEFAULT_PROTOCOL|RAFT_KIT(?:\.id)?)`;

/** A comparison with Raft's id, or a check that a run names no protocol, which means the same. */
const BRANCH = new RegExp(
  String.raw`(?:[!=]==|\bcase)\s+${RAFT_ID}|${RAFT_ID}\s+[!=]==|\brun\.protocol\s+[!=]==\s+undefined`,
  'g',
);

/** The exact number of times that each of these files checks whether the protocol is Raft. */
const EXCEPTIONS = {
  // Links, scenario names and slide footers leave out the default protocol. Most are made before a kit is loaded.
  'content/load-scenario.ts': 1,
  'presenting/SlideFooter.tsx': 1,
  'store/route.ts': 1,
  'store/address/parse-address.ts': 1,
  'store/address/serialize-address.ts': 2,
  'store/store-internals.ts': 1,
  'site/embed-builder/embed-draft.ts': 1,
  // Raft's servers have fields of their own in the inspector, and in the state that an embed reports.
  'embed/frame/api/command-handler.ts': 1,
  'views/inspector/ServerInspector.tsx': 1,
};

const countBranches = (source: string): number => source.match(BRANCH)?.length ?? 0;

test.each([
  ["if (kit.id === 'raft') {", 1],
  ['DEFAULT_PROTOCOL !== protocol', 1],
  ['case RAFT_KIT.id:', 1],
  ['run.protocol === undefined', 1],
  ['named ?? DEFAULT_PROTOCOL', 0],
  ['kit.needsLeader === true', 0],
])('the rule counts the branches in %s', (source, count) => {
  expect(countBranches(source)).toBe(count);
});

test('outside the engine and raft folders, only the listed files branch on Raft', () => {
  const found = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !/^(engine|testing)\/|\/raft\//.test(file))
    .map((file) => [file, countBranches(readFileSync(join(SRC, file), 'utf8'))] as const)
    .filter(([, count]) => count > 0);
  expect(Object.fromEntries(found)).toEqual(EXCEPTIONS);
});
