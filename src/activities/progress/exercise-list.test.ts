import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CHALLENGES, PROTOCOL_CHALLENGE_TOPICS } from '../../content/challenges/catalog';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { exerciseKeysOf, PRACTICE_RULES, WHOLE_RAFT } from '../../content/practice-rules';
import { PUZZLES } from '../../content/puzzles';
import { resolveScenarioByName } from '../../content/scenario-registry';
import { STEP_IDS } from '../../content/step-ids';
import { RULE_SWITCHES } from '../../engine/raft';
import { parseRoute } from '../../store/route';
import { en } from '../../testing/wording';
import { USER_FUNCTION_IDS } from '../../user-code/rules';
import { loadExerciseList } from './exercise-list';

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
  expect(shown.map(({ kind, id }) => `${kind}/${id}`).sort()).toEqual(all.sort());
  expect(Object.keys(en.practice.groups)).toEqual(groups);
  const ruled = RULES.flatMap(exerciseKeysOf).filter((key) => !/^(turn|written)\//.test(key));
  expect(ruled.sort()).toEqual(all.filter((key) => ruled.includes(key)));
});

test('a switch that has no story opens a run with that switch off', () => {
  const runs = listed.filter(({ address }) => address.startsWith('#scenario='));
  expect(runs).toHaveLength(20);
  for (const { id, address } of runs)
    expect(resolveScenarioByName(address.split('=')[1])?.run.config.options.off).toContain(id);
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
