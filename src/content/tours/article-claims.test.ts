/** Checks the claims in the captions of the article's own scenes against the cluster's state. */
import { expect, test } from 'vitest';
import { findViolations } from '../../engine/invariants';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { type Claim, factsAt, tourText, withChineseWords } from '../../testing/teaching/tour-helpers';

const JOINT = '123+12345';

const CLAIMS: Record<string, Claim> = {
  overtakes: { words: 'milk tea / milk tea / milk', commits: '2 1 0', flying: 'after 1/1' },
  'keeps-word': { words: 'milk tea / milk tea / milk', flying: 'AppendEntriesResponse' },
  shorter: { roles: 'f2 l2 f2', terms: '111 12 12', commits: '1 2 2' },
  'longest-loses': { roles: 'c3 down f3', votes: '1 2 -', words: 'milk jam cake / milk tea / milk tea' },
  'not-counted': { roles: 'l3 f3 down', terms: '11 11 12', values: '- milk -', answers: '? / ?' },
  'rival-returns': { roles: 'down f3 c3', votes: '1 1 3' },
  'rival-wins': { roles: 'down f4 l4', votes: '1 3 3' },
  'nothing-promised': { words: 'milk tea / milk jam / milk jam', answers: '? / ?', broken: '' },
  'early-reply': { words: 'milk tea / milk tea / milk', flying: 'AppendEntriesResponse' },
  'early-commit': { commits: '2 1 1' },
  'write-lost': { roles: 'down l2 f2', words: 'milk tea / milk / milk', answers: 'tea', broken: 'leaderCompleteness' },
  'no-reply-yet': { words: 'milk tea / milk tea / milk', commits: '1 1 1', flying: '' },
  'late-commit': { commits: '2 1 1' },
  'write-kept': { roles: 'down l2 f2', words: 'milk tea / milk tea / milk', answers: 'tea', broken: '' },
  'same-serial': { answers: '? / tea milk' },
  skipped: { terms: '111 111 111', commits: '3 3 3', values: 'milk milk milk', answers: 'tea / tea milk' },
  'direct-commits': { members: '123 123 12345 12345 12345', commits: '1 1 2 1 1' },
  'direct-elects': { roles: 'f2 l2 l1 f1 f1' },
  'both-commit': { terms: '12 12 11 11 11', commits: '1 2 2 1 1' },
  'joint-waits': { members: `123 123 ${JOINT} ${JOINT} ${JOINT}`, commits: '1 1 1 1 1', flying: '' },
  'joint-elects': { roles: 'f2 l2 l1 f1 f1' },
  'one-commits': { terms: '12 12 11 11 11', commits: '1 2 1 1 1', broken: '' },
  'old-three': { members: '123 123 123' },
  learners: { terms: '1 1 1 1 1', members: '123 123 123 - -' },
  'joint-entry': { members: `123 123 ${JOINT} - -`, commits: '1 1 1 1 1' },
  'joint-commits': { members: `${JOINT} ${JOINT} 12345 ${JOINT} ${JOINT}`, commits: '1 1 2 1 1' },
  'new-five': { members: '12345 12345 12345 12345 12345', commits: '2 2 3 2 2' },
  'bad-link': { roles: 'l1 f1 f1', words: 'milk tea / milk tea / milk' },
  'term-spreads': { roles: 'l1 f2 c2', votes: '1 - 3' },
  deposed: { roles: 'f2 f2 c2' },
  'asks-first': { roles: 'l1 f1 p1', flying: '' },
  undisturbed: { roles: 'l1 f1 p1', commits: '2 2 1' },
  loyal: { roles: 'l1 f1 f1 f1 down' },
  deadlock: { roles: 'l1 f1 p1 p1 down' },
  'gives-up': { roles: 'f1 f1 f1 f1 down' },
  replaced: { roles: 'f2 l2 f2 f2 down' },
};

const [english, chinese] = ['en', 'zh'].map((language) => lessonOrThrow(tourText('article', language)));
const steps = english.scenes.flatMap(({ run, steps }) => steps.map((step) => ({ ...step, run })));
const stepNamed = (id: string) => steps.filter(({ name }) => name === id)[0];

test.each(Object.entries(CLAIMS))('%s', (id, claim) => {
  const { run, at } = stepNamed(id);
  expect(factsAt(run, at)).toMatchObject(claim);
});

test('without CheckQuorum, the deadlock outlasts its scene', () => {
  const { run, at } = stepNamed('deadlock');
  expect(factsAt(run, at + 10_000_000).roles).toBe('l1 f1 p1 p1 down');
});

test('no scene breaks a promise unless a rule is off', () => {
  const raft = english.scenes.filter(({ run }) => run.config.options.off.length === 0);
  expect(raft.flatMap(({ run, end }) => findViolations(run, end))).toEqual([]);
});

test('both languages have the same runs and steps', () => {
  const outlineOf = ({ scenes }: typeof english) =>
    JSON.stringify(
      scenes.map(({ run, steps }) => [
        // The sites' names are translated.
        { ...run.config, sites: run.config.sites?.map(({ servers }) => servers) },
        run.actions,
        steps.map(({ name, at, view, subject }) => [name, at, view, subject]),
      ]),
    );
  expect(outlineOf(chinese)).toBe(withChineseWords(outlineOf(english)));
});
