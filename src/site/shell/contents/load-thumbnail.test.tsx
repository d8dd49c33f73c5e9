import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { PRACTICE_RULES, WHOLE_RAFT } from '../../../content/practice-rules';
import { loadTexts } from '../../../i18n';
import { loadCloseUp, loadThumbnail } from './load-thumbnail';

test.each([
  ['one-vote', /would need/],
  ['majority', /2 of 3/],
  ['timeouts', /timer/],
  ['check', /milk.*milk/],
  ['disk-first', /voted S1/],
  ['retry', /#1.*skipped/],
])('the card for %s shows its rule', async (rule, shown) => {
  const draw = await loadThumbnail('en', PRACTICE_RULES.find(({ id }) => id === rule)!.part);
  expect(renderToStaticMarkup(draw((await loadTexts('en')).stage))).toMatch(shown);
});

const CLOSE_UP_WORDS: Readonly<Record<string, RegExp>> = {
  'one-vote': /voted for S1.*would need/,
  majority: /2 of 3/,
  timeouts: /term 2.*term 2/,
  'log-behind': /tea.*milk.*tea/,
  'newer-term': /term 1.*term 2/,
  check: /jam.*cake.*milk/,
  conflict: /jam.*cake.*cake/,
  'last-term': /jam.*cake.*tea/,
  'own-term': /tea.*jam/,
  'later-leaders': /S3.*S4.*tea/,
  'disk-first': /voted S1/,
  retry: /jam #1.*jam #1.*skipped/,
  read: /tea.*milk/,
  snapshot: /snapshot/,
  members: /add S4 S5/,
  raft: /cake.*cake/,
};

test.each([...PRACTICE_RULES, WHOLE_RAFT])('the close-up for $id shows its rule', async ({ id, part }) => {
  const markup = renderToStaticMarkup((await loadCloseUp('en', part))((await loadTexts('en')).stage));
  expect(markup.replace(/<[^>]*>/g, ' ')).toMatch(CLOSE_UP_WORDS[id]);
});
