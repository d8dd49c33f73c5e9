/** Checks the claims in the tours' captions against the cluster's state. */
import { describe, expect, test } from 'vitest';
import { findViolations } from '../../engine/invariants';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { type Claim, factsAt, tourText, withChineseWords } from '../../testing/teaching/tour-helpers';

const all = (log: string, servers = 3) => Array(servers).fill(log).join(' / ');

const CLAIMS: Record<string, Record<string, Claim>> = {
  tour: {
    remembers: { values: 'tea - -' },
    survives: { roles: 'down l1 f1', values: 'tea tea tea' },
    misses: { roles: 'down l1 f1', values: 'tea milk milk' },
    disagree: { roles: 'f1 l1 f1', values: 'tea milk milk' },
    consensus: { values: 'milk milk milk' },
    timer: { roles: 'f0 f0 f0' },
    'own-vote': { roles: 'c1 f0 f0', votes: '1 - -' },
    votes: { roles: 'c1 f1 f1', votes: '1 1 1' },
    leader: { roles: 'l1 f1 f1', flying: 'RequestVoteResponse, after 0/0' },
    calm: { roles: 'l1 f1 f1' },
    unsafe: { words: 'tea / - / -' },
    confirm: { words: all('tea'), commits: '0 0 0' },
    value: { commits: '1 0 0', values: 'tea - -', answers: '?' },
    answer: { answers: 'tea' },
    learns: { values: 'tea tea tea' },
    enough: { words: 'tea milk / tea milk / tea', commits: '2 1 1' },
    machines: { commits: '2 2 1', values: 'milk milk tea' },
    down: { words: 'tea milk / tea milk / tea', roles: 'down f1 f1' },
    split: { roles: 'down c2 c2', votes: '1 2 3', flying: '' },
    refused: { roles: 'down f3 c3', votes: '1 - 3' },
    wins: { roles: 'down l4 f4' },
    'catches-up': { words: all('tea milk') },
    returns: { terms: '11 114 114', commits: '0 3 3' },
    repaired: { words: all('tea milk cake') },
    'two-leaders': { roles: 'f2 l1 f1 f2 l2' },
    stuck: { terms: '- 1 1 - -', commits: '0 0 0 0 0' },
    commits: { terms: '2 1 1 2 2', answers: 'tea / ?' },
    'steps-down': { roles: 'f2 f2 f1 f2 l2' },
    overwritten: { words: all('tea', 5) },
    'three-roles': { roles: 'f2 f2 f2 f2 l2' },
    roles: { roles: 'l4 f4 f4 f4 f4' },
    available: { roles: 'f2 down down f2 l2', commits: '3 0 0 3 3' },
    waits: { roles: 'down down down f2 l2', terms: '222 22 22 2222 2222', commits: '0 0 0 3 3' },
    odds: { roles: 'down down down f2 l2 f2', terms: '222 22 22 2222 2222 2222', commits: '0 0 0 3 3 3', answers: '?' },
    end: { words: all('tea cake jam', 5) },
  },
  'tour-2': {
    index: { words: 'tea / - / -', terms: '1 - -' },
    'state-machine': { commits: '1 0 0', values: 'tea - -' },
    'leader-commit': { commits: '1 1 1', values: 'tea tea tea' },
    successor: { roles: 'down l2 f2', words: 'tea jam / tea / tea' },
    differ: { terms: '11 12 12', commits: '0 2 1' },
    appended: { words: 'tea jam milk / tea cake milk / tea cake milk' },
    'applies-wrong': { values: 'jam cake cake', broken: 'logMatching stateMachineSafety' },
    'prev-log': { flying: 'after 2/2' },
    'same-word': { terms: '11 122 12' },
    chain: { words: 'tea jam / tea cake milk / tea cake milk' },
    'heartbeat-check': { flying: 'after 3/2' },
    'log-matching': { terms: '11 122 122' },
    'next-index': { nextAndMatchOfS1: '4 0' },
    'second-try': { nextAndMatchOfS1: '3 0' },
    'steps-back': { nextAndMatchOfS1: '2 0', flying: 'after 1/1' },
    conflict: { words: all('tea cake milk'), nextAndMatchOfS1: '2 0' },
    'match-index': { nextAndMatchOfS1: '4 3' },
    'lost-copies': { terms: '122 1223 122', roles: 'f4 l4 f3' },
    guess: { terms: '122 1223 122', roles: 'f4 l4 f3', nextAndMatchOfS1: '5 0' },
    piece: { words: 'tea jam / tea cake / tea cake', commits: '0 2 2' },
    capped: { words: 'tea jam / tea cake / tea cake', commits: '1 2 2', values: 'tea cake cake' },
    overtakes: { terms: '11 11 1', answers: 'tea', flying: 'after 1/1' },
    'deletes-word': { words: 'milk tea / milk / milk' },
    'only-conflict': { words: 'milk tea / milk tea / milk', answers: 'tea', flying: '' },
    shorter: { terms: '111 12 12', answers: 'tea' },
    'longest-harm': { roles: 'l3 down f3', terms: '111 12 111' },
    'last-term': { roles: 'c3 down f3', votes: '1 2 -' },
    restriction: { roles: 'f4 down l4', words: all('milk tea') },
    rival: { roles: 'down f2 down', terms: '11 1 12' },
    returns: { roles: 'l3 f3 down', terms: '11 1 12' },
    counted: { roles: 'l3 f3 down', terms: '11 11 12', commits: '2 1 0', values: 'tea milk -' },
    'rival-returns': { roles: 'down f3 c3' },
    'rival-wins': { roles: 'down f4 l4', broken: 'leaderCompleteness' },
    'figure-8': { words: 'milk tea / milk jam / milk jam' },
    'own-term': { terms: '11 11 12', commits: '1 1 0' },
    'with-it': { terms: '113 113 12', commits: '3 1 0' },
    'rival-refused': { roles: 'down f4 c4', votes: '1 - 3' },
    'no-op': { words: 'milk tea noop / milk tea noop / milk jam', commits: '3 1 0' },
    completeness: { terms: '12 12 12 1 1', commits: '2 1 1 1 1', roles: 'l2 f2 f2 f2 f2' },
    'late-copy': { terms: '12 12 12 1 1', flying: '' },
    overlap: { roles: 'l2 f2 f2 c3 f3', votes: '1 1 1 4 4', flying: '' },
    'early-vote': { roles: 'l2 f2 f3 l3 f3', terms: '12 12 1 1 1', commits: '1 1 1 1 1' },
    voter: { terms: '12 12 1 1 1', commits: '1 1 1 1 1', flying: 'AppendEntriesResponse' },
    'other-leader': { roles: 'down f2 f2 f2 f2', terms: '12 12 12 1 1' },
    'still-has': { roles: 'down l3 f3 f3 f3', terms: '12 123 123 1 1' },
    fails: { roles: 'l2 f2 f3 c3 f2', votes: '1 1 - 4 1' },
    'same-last-term': { terms: '122 12 12 1 1' },
    winner: { terms: '122 12 12 122 1' },
    'later-terms': { roles: 'down l3 f3 f3 f3', terms: '12 123 12 1 1' },
    'passed-on': { terms: '12 123 12 123 1' },
    'no-first': { roles: 'l2 f2 f2 c3 f3', terms: '12 12 12 1 1' },
    'through-later': { roles: 'down l3 f3 f3 f3', terms: '12 12 12 1 1' },
    'leader-completeness': { roles: 'down f4 f4 l4 f4', terms: '12 12 12 12 12' },
    'voted-first': { roles: 'down f2 l2', votes: '1 3 3', terms: '11 1 1' },
    'gap-in-proof': { words: 'milk tea / milk / milk jam', terms: '11 1 12' },
    replaced: { roles: 'l1 l2 f2', commits: '0 0 0' },
    'late-commit': { roles: 'l1 l2 f2', commits: '1 0 0' },
    'older-term': { words: 'tea jam / tea / tea' },
    votes: { roles: 'l1 f1 f0', votes: '1 1 -' },
    forgets: { votes: '1 - -' },
    'two-leaders': { roles: 'l1 f1 l1', broken: 'electionSafety' },
    remembers: { roles: 'l1 f1 c1', votes: '1 1 3' },
    'gives-way': { roles: 'l1 f1 f1' },
    'early-yes': { commits: '2 1 1' },
    'log-lost': { roles: 'down l2 f2', words: 'milk tea / milk / milk', broken: 'leaderCompleteness' },
    volatile: { words: all('milk tea'), commits: '2 0 2', values: 'tea - tea' },
    restored: { values: 'tea tea tea' },
  },
  'tour-3': {
    'answer-lost': { commits: '1 0 0', answers: '? / ', flying: '' },
    'other-client': { answers: '? / tea milk' },
    twice: { words: all('tea milk tea'), values: 'tea tea tea' },
    once: { words: all('tea milk tea'), commits: '3 2 2', values: 'milk milk milk', answers: 'tea / milk' },
    'who-leads': { roles: 'down f2 l2', answers: '?' },
    redirect: { terms: '1 1 1', flying: 'ClientResponse' },
    found: { terms: '1 12 12', answers: 'tea' },
    deposed: { roles: 'l2 l1 f2' },
    stale: { answers: 'tea / milk', broken: 'linearizability' },
    silent: { answers: 'tea / ?', flying: '' },
    fresh: { answers: 'tea tea / ?' },
    lags: { roles: 'down l2 f2', commits: '0 1 1', values: '- milk milk', answers: 'tea' },
    'read-own-term': { terms: '11 112 112', commits: '0 3 1', values: '- tea milk' },
    linearizable: { answers: 'tea tea' },
    quick: { roles: 'down f2 l2' },
    'too-short': { roles: 'c2 f1 f1', votes: '1 1 1', flying: 'RequestVote, RequestVoteResponse' },
    'no-leader': { roles: 'c5 c4 c4' },
    longer: { roles: 'l5 f5 f5' },
    price: { roles: 'down f5 f5' },
    outdated: { terms: '111 111 11', values: 'tea tea -' },
    'needs-log': { values: 'tea - -' },
    snapshot: { snapshots: '- 3 -' },
    behind: { snapshots: '3 3 -', terms: '111 111 11' },
    install: { flying: 'InstallSnapshot, after 3/1' },
    installed: { snapshots: '3 3 3', values: 'tea tea tea' },
    'in-force': { members: '123 123 12345 12345 12345', commits: '1 1 1 1 1' },
    switched: { terms: '1 1 11 11 11', commits: '1 1 2 1 1' },
    'old-list': { members: '123 123 12345 12345 12345', roles: 'f2 l2 l1 f1 f1' },
    'two-majorities': { terms: '12 12 11 11 11', commits: '1 2 2 1 1' },
    'catch-up': { words: all('tea', 5), members: '123 123 123 - -' },
    both: { members: '123 123 123+12345 123+12345 123+12345', commits: '1 1 1 1 1', flying: '' },
    'joint-commits': { commits: '1 1 2 1 1' },
    'new-list': { members: '12345 12345 12345 12345 12345', commits: '2 2 3 2 2' },
    'one-server': { members: '12345 12345 1234 12345 12345' },
    'one-at-a-time': { commits: '3 3 4 3 2' },
    'first-change': { members: '1234 1234 12345 12345 12345', commits: '1 1 1 1 1' },
    'second-change': { members: '123 123 12345 12345 12345', commits: '3 1 1 1 1', roles: 'l1 f1 l2 f2 f2' },
    'leaves-early': { roles: 'f1 f1 f1', members: '23 123 123' },
    undone: { members: '123 123 123' },
    again: { roles: 'f2 f2 f2', members: '123 13 123' },
    'leads-on': { roles: 'l1 f1 f1', terms: '11 11 1', commits: '1 1 1', flying: '' },
    'steps-down': { roles: 'f1 f1 f1', commits: '2 1 1', members: '23 23 23' },
    end: { roles: 'down l2 f2', values: '- tea tea' },
  },
};

describe.each(Object.keys(CLAIMS))('%s', (id) => {
  const [english, chinese] = ['en', 'zh'].map((language) => lessonOrThrow(tourText(id, language)));
  const steps = english.scenes.flatMap(({ run, steps }) => steps.map((step) => ({ ...step, run })));

  test.each(Object.entries(CLAIMS[id]))('%s', (stepId, claim) => {
    const [{ run, at }] = steps.filter(({ name }) => name === stepId);
    expect(factsAt(run, at)).toMatchObject(claim);
  });

  test('no scene breaks a promise unless a rule is off', () => {
    const raft = english.scenes.filter(({ run }) => run.config.options.off.length === 0);
    expect(raft.flatMap(({ run, end }) => findViolations(run, end))).toEqual([]);
  });

  test('both languages have the same runs and steps', () => {
    const runsOf = ({ scenes }: typeof english) => JSON.stringify(scenes.map(({ run }) => [run.config, run.actions]));
    expect(runsOf(chinese)).toBe(withChineseWords(runsOf(english)));
    const stepsOf = ({ scenes }: typeof english) =>
      scenes.flatMap(({ steps }) =>
        steps.map(({ name, at, view, subject, invites, part, next, prediction, teaching }) => ({
          name,
          at,
          view,
          subject,
          invites,
          has: [part, next].map(Boolean),
          teaching: [teaching?.section, teaching?.minutes, teaching?.marking?.length],
          right: prediction?.options.map(({ correct }) => correct),
        })),
      );
    const advice = 'If `subject` differs, name the same servers in both captions, or give both steps an `about` line';
    expect(stepsOf(chinese), advice).toEqual(stepsOf(english));
  });

  test('each step has a name and a short sentence', () => {
    for (const { name, sentence } of steps) {
      expect(name).toBeDefined();
      expect(sentence.text.length, sentence.text).toBeLessThanOrEqual(140);
    }
  });

  test('each part has its place in the paper, a note, its minutes, and an exercise with a marking guide', () => {
    for (const { name, note, teaching } of steps.filter(({ part }) => part)) {
      const given = [note, teaching?.section, teaching?.minutes, teaching?.exercise, teaching?.marking?.[1]];
      expect(given, name).not.toContain(undefined);
    }
  });
});

test('without its rule, capped applies the wrong word', () => {
  const row = 'S1: 1:x←{word} 1:x←jam\n';
  const { scenes } = lessonOrThrow(tourText('tour-2', 'en').replace(row, `without commit-index-limit\n${row}`));
  const values = scenes.flatMap(({ run, steps }) =>
    steps.flatMap(({ name, at }) => (name === 'capped' ? factsAt(run, at).values : [])),
  );
  expect(values).toEqual(['jam cake cake']);
});
