import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CHALLENGES, PROTOCOL_CHALLENGE_TOPICS } from '../../content/challenges/catalog';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { exerciseKeysOf, PRACTICE_RULES, WHOLE_RAFT } from '../../content/practice-rules';
import { PUZZLES } from '../../content/puzzles';
import { resolveScenarioByName } from '../../content/scenario-registry';
import { STEP_IDS } from '../../content/step-ids';
import { failureKeyOf } from '../../content/tours/catalog';
import { RULE_SWITCHES } from '../../engine/raft';
import { EXERCISE_KINDS, parseRoute } from '../../store/route';
import { giveEachTestADevice } from '../../testing/teaching/reader-device';
import { en } from '../../testing/wording';
import { USER_FUNCTION_IDS } from '../../user-code/rules';
import { addressOf, loadExerciseList, loadPath } from './exercise-list';

giveEachTestADevice();

const listed = await loadExerciseList('en');
const RULES = [...PRACTICE_RULES, WHOLE_RAFT];

const keys = (kind: string, ids: readonly string[]) => ids.map((id) => `${kind}/${id}`);
const idsOf = (all: readonly { readonly id: string }[]) => all.map(({ id }) => id);

test('every exercise is listed exactly once, in a group that the page shows', () => {
  const all = [
    ...keys('story', RULE_SWITCHES),
    ...keys('challenge', idsOf(CHALLENGES)),
    ...keys('level', LEVEL_IDS),
    ...keys('puzzle', idsOf(PUZZLES)),
    ...keys('code', [...USER_FUNCTION_IDS, 'own']),
  ];
  const groups = [...idsOf(RULES), ...PROTOCOL_CHALLENGE_TOPICS];
  const shown = groups.flatMap((id) => listed.filter(({ group }) => group === id));
  expect(shown.map(({ key }) => key).sort()).toEqual(all.sort());
  expect(Object.keys(en.practice.groups)).toEqual(groups);
  const ruled = RULES.flatMap(exerciseKeysOf).filter((key) => !/^(turn|written)\//.test(key));
  expect(ruled.sort()).toEqual(all.filter((key) => ruled.includes(key)));
});

test('a switch that has no story is an example, which opens paused with that switch off', () => {
  const runs = listed.filter(({ address }) => address.startsWith('#scenario='));
  expect(runs).toHaveLength(20);
  for (const { id, kind, address } of runs) {
    const fields = new URLSearchParams(address.slice(1));
    expect([kind, fields.get('t')]).toEqual(['example', '0']);
    expect(parseRoute(address)).toEqual({ page: 'play', back: { example: id } });
    expect(resolveScenarioByName(fields.get('scenario') ?? '')?.run.config.options.off).toContain(id);
  }
});

test.each(Object.keys(en.practice.groups))('each exercise under %s leads to the next', async (rule) => {
  const { addressAfter } = await loadPath('en', rule);
  const path = listed.filter(({ group }) => group === rule);
  const addresses = path.map((one) => addressOf(one, rule));
  expect(['', ...path.map(({ key }) => key)].map(addressAfter)).toEqual([...addresses, undefined]);
  for (const [i, { kind, key }] of path.entries()) {
    const route = parseRoute(addresses[i]);
    if (kind !== 'example') expect(route).toMatchObject({ from: `rule-${rule}` });
    if (route?.page === 'story') expect(failureKeyOf(route.chapter)).toBe(key);
  }
});

test('a kind of exercise has the same name in Practice, in search, and on its own page', () => {
  const { kinds } = en.practice;
  for (const kind of EXERCISE_KINDS) expect(en.search.kinds[kind]).toBe(kinds[kind][0]);
  expect(en.challenges.number(1, 2)).toContain(kinds.challenge[0]);
  expect(en.levels.place(1, 2)).toContain(kinds.level[0]);
  expect([en.board.title, en.pages.write]).toEqual([kinds.puzzle[0], kinds.code[0]]);
});

/** What the guides say about each URL that doesn't name its page by its first word. */
const DESCRIBED: Readonly<Record<string, object>> = {
  '#algorithm': { page: 'play' },
  '#practice&kind=story': { page: 'practice', kind: 'story' },
  '#practice&kind=puzzle': { page: 'practice', kind: 'puzzle' },
  '#practice&kind=challenge': { page: 'practice', kind: 'challenge' },
  '#practice&kind=challenge&v=7': { page: 'practice', kind: 'challenge', variant: 7 },
};

const GUIDES = ['README.md', ...readdirSync('docs/guides').map((name) => `docs/guides/${name}`)];
const URLS = GUIDES.flatMap((file) => readFileSync(file, 'utf8').match(/(?<=`)#[a-z][^` ]*(?=`)/g) ?? []);

test.each([...new Set([...URLS, ...Object.keys(DESCRIBED)])])('%s opens what the guides say', (url) => {
  const [, name, value] = /^#(\w+)(?:=([\w-]+))?/.exec(url) ?? [];
  const page = { protocol: 'play', run: 'play', scenario: 'play', question: 'questions' }[name] ?? name;
  const route = parseRoute(url);
  expect(URLS).toContain(url);
  expect(route).toMatchObject(DESCRIBED[url] ?? { page });
  if (['puzzle', 'server', 'write', 'challenge'].includes(name))
    expect(listed.map(({ address }) => address)).toContain(`#${name}=${value}`);
  if (route?.page === 'story' && route.stepId !== null) expect(STEP_IDS[value].split(' ')).toContain(route.stepId);
});
