import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { BOOKMARKS_LINK_VERSION } from './link-format-v2';
import { COMPACT_LINK_VERSION } from './link-format-v3';
import { SCENARIO_LINK_VERSION } from './link-format-v6';
import { runFromJson } from './run-json';
import { decodeRun } from './run-link';
import { fromBase64Url } from './text-encoding';

interface Published {
  readonly about: string;
  readonly version: number;
  readonly link: string;
  readonly run: unknown;
}

/**
 * Published links with the JSON of their runs, as written by the release that made them. Never change or remove a line
 * of `links.jsonl`.
 */
const PUBLISHED: readonly Published[] = readFileSync('src/testing/golden/links.jsonl', 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

describe('published links keep opening as the original runs', () => {
  test.each(PUBLISHED)('version $version: $about', ({ link, run }) => {
    const found = decodeRun(link);
    expect(found).toEqual(runFromJson(JSON.stringify(run)));
    expect(found.ok).toBe(true);
  });

  test.each([
    ['older', (version: number) => version < COMPACT_LINK_VERSION],
    ['current', (version: number) => version === COMPACT_LINK_VERSION],
  ])('every type of action is included in the %s links', (_, isMeant) => {
    const found = PUBLISHED.filter(({ version }) => isMeant(version)).map(({ link }) => decodeRun(link));
    const types = found.flatMap((run) => (run.ok ? run.value.actions.map(({ action }) => action.type) : []));
    expect(new Set(types).size).toBe(39);
  });

  test('every version of the format is included', () => {
    expect(new Set(PUBLISHED.map(({ version }) => version))).toEqual(
      new Set([1, BOOKMARKS_LINK_VERSION, COMPACT_LINK_VERSION, SCENARIO_LINK_VERSION]),
    );
    for (const { link, version } of PUBLISHED) expect(fromBase64Url(link)?.[0]).toBe(version);
  });
});
