import { expect, test } from 'vitest';
import { draftTexts } from '../../i18n/en/scenario-text/drafts';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { captionOfParts, summaryOfStretch } from './run-steps';

function lastDraft(lines: string): string {
  const [{ run, steps, unaskedLosses }] = lessonOrThrow(`servers A B C; ${lines}`.replaceAll('; ', '\n')).scenes;
  const { from, at } = steps[steps.length - 1];
  const parts = summaryOfStretch({ run, from, at, untold: unaskedLosses }).map(({ part }) => part);
  return captionOfParts(parts, run.config.names, draftTexts);
}

const WRITE = 'elect A; > 1; write x=1 at A, held for B';
const VOTE = '> 1; A times out, sent only to B, held for A';

test.each([
  [WRITE, 'The message from A to B is delayed.'],
  [`${WRITE}; > 2; write x=2 at A, held for B`, 'The message from A to B is delayed.'],
  [`${WRITE}; > 2; write x=2 at A`, 'A later message from A to B overtakes the delayed one.'],
  [`${WRITE}; > 2; write x=2 at A; > 3; release`, 'arrives. B already has every entry in it.'],
  [`${WRITE}; > 2; elect C; > 3; release`, 'arrives. B rejects it because it’s from an earlier term.'],
  [`${VOTE}; > 2; A times out, not sent; > 3; release`, 'arrives. A ignores it because it’s from an earlier term.'],
  [`${VOTE}; > 2; release`, 'arrives. A wins'],
  ['> 1; A times out, sent only to B, held for B; > 2; release', 'arrives. B votes for A.'],
])('the draft for “%s” says “%s”', (lines, words) => expect(lastDraft(lines)).toContain(words));

test.each([
  [`${WRITE}; > 2; write x=2 at A; > 3; write x=3 at A`, /overtake|delayed/],
  [`${WRITE}; > 2; release`, /already|ignores|rejects/],
  ['elect A; > 1; hold A to B; write x=1 at A', /The message from/],
])('the draft for “%s” doesn’t say %s', (lines, words) => expect(lastDraft(lines)).not.toMatch(words));
