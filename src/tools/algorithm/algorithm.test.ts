import { expect, test } from 'vitest';
import { articleSectionsIn } from '../../activities/chapter/article-sections';
import { loadFailureStory } from '../../activities/chapter/assemble-failure';
import { decisiveLine } from '../../engine/listing/decisive-line';
import { findStepRunning, latestStep } from '../../engine/listing/find-steps';
import { CORE_SWITCHES, listingFor } from '../../engine/listing/variants';
import type { Run } from '../../engine/sim';
import { algorithmTexts } from '../../i18n/en/sandbox/algorithm';
import { listingTexts } from '../../i18n/en/sandbox/listing';
import { listingTexts as chinese } from '../../i18n/zh/sandbox/listing';
import { ALGORITHM_START_ADDRESS } from '../../store/route';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { goToAdjacentNews, goToAdjacentStep, switchRules } from './algorithm-actions';
import { lineValues } from './line-values';
import { listingBlocks } from './listing-rows';

const words = algorithmTexts.values;

test('every line has a text and a section of the article, and every text has a line', () => {
  const rows = [[], CORE_SWITCHES, ...CORE_SWITCHES.map((rule) => [rule])].flatMap((off) =>
    listingBlocks(listingTexts, listingFor({ noop: true, off })).flat(),
  );
  const keys = new Set(rows.map(({ line }) => line.variant ?? line.id));
  expect(keys).toEqual(new Set(Object.keys(listingTexts.lines)));
  expect(Object.keys(listingTexts.reasons).filter((id) => !keys.has(id))).toEqual([]);
  const anchors = articleSectionsIn('en').map(({ anchor }) => anchor);
  for (const { section } of rows) expect(anchors).toContain(section);
});

test('the Chinese lines have the same variables and operators', () => {
  const code = (text: string) => text.match(/\b[me]\.\w+|\b[a-z]+(?:Index|Applied|For|Id)\b|[←<>≤≥≠=+−]/g)?.sort();
  expect(Object.values(chinese.lines).map(code)).toEqual(Object.values(listingTexts.lines).map(code));
});

const failure = await loadFailureStory('en', 'failure-no-truncate');

/** A store that's paused where S1 keeps a conflicting entry. */
function atConflict() {
  const { store } = createFakeEnvironment();
  const { run, time } = failure!.steps.find(({ id }) => id === 'keeps-harm')!;
  store.openRun(run as Run, time);
  const trace = () => store.getState().session.trace;
  const { at } = latestStep(trace(), time, 1)!.transition;
  store.seek(at);
  return { store, trace, at, step: () => latestStep(trace(), store.time(), null)! };
}

test('switching a line replays the paused step, any number of times', () => {
  const { store, step } = atConflict();
  for (let round = 0; round < 3; round++) {
    expect(lineValues(step(), 'deleteConflict', words)).toBeNull();
    switchRules(store, ['noTruncate'], true, step(), 'deleteConflict');
    expect(lineValues(step(), 'deleteConflict', words)).toEqual({
      read: words.check('1 ≠ 2', words.true),
      did: [words.deleted('log[2] (x←jam)')],
      tookEffect: true,
    });
    switchRules(store, ['noTruncate'], false, step(), 'deleteConflict');
    expect(decisiveLine(step())).toEqual({ id: 'deleteConflict', kind: 'fault' });
  }
});

test('switching a line keeps an action that came after the step', () => {
  const { store, step } = atConflict();
  store.act({ type: 'crash', server: 3 });
  switchRules(store, ['noTruncate'], true, step(), 'deleteConflict');
  expect(store.frame().servers[2].status).toBe('crashed');
  expect(store.frame().options.off).toEqual([]);
});

/** A store at the start of the run that the site's links to the Algorithm pane open. */
function atStart() {
  const { store } = createFakeEnvironment({ hash: ALGORITHM_START_ADDRESS });
  const trace = () => store.getState().session.trace;
  const lit = () => {
    const step = latestStep(trace(), store.time(), null)!;
    return `S${step.after.id} ${decisiveLine(step)?.id}`;
  };
  const walk = (direction: -1 | 1, server: number | null = null) => {
    const lines = [];
    while (goToAdjacentNews(store, direction, server) && store.time() > 0) lines.push(lit());
    return lines;
  };
  return { store, trace, lit, walk };
}

test('our links open three servers, paused just before the first timeout', () => {
  const { store, trace } = atStart();
  expect(store.getState().playback.playing).toBe(false);
  expect(store.frame().servers).toHaveLength(3);
  expect(latestStep(trace(), store.time(), null)).toBeNull();
  expect(latestStep(trace(), store.time() + 5000, null)?.transition.kind).toBe('electionTimeout');
});

test('Next walks through an election and stops when only heartbeats are left, and Back retraces it', () => {
  const { walk } = atStart();
  const election = ['S1 newTerm', 'S2 grantVote', 'S3 grantVote', 'S1 becomeLeader'];
  const noop = ['S3 appendMissing', 'S2 appendMissing', 'S1 commitOwnTerm', 'S2 followCommit', 'S3 followCommit'];
  expect(walk(1)).toEqual([...election, ...noop]);
  expect(walk(-1)).toEqual([...election, ...noop].slice(0, -1).reverse());
});

test('Next can stay with one server', () => {
  const { store, walk, lit } = atStart();
  expect(walk(1, 2)).toEqual(['S2 grantVote', 'S2 appendMissing', 'S2 followCommit']);
  goToAdjacentStep(store, 1, 2);
  expect(lit()).toBe('S2 followLeader');
});

test('a search finds the nearest step in which a line takes effect', () => {
  const { trace } = atStart();
  expect(findStepRunning(trace(), 0, 1, 'grantVote').step?.after.id).toBe(2);
  expect(findStepRunning(trace(), 300_000, -1, 'grantVote').step?.after.id).toBe(3);
  expect(findStepRunning(trace(), 0, 1, 'upToDate').step).toBeUndefined();
});
