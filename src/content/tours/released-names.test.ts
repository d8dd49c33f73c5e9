import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseLesson } from '../../engine/scenario-text';
import { TOURS } from './catalogue';

/** Links, embeds and saved lectures name these steps. A name may move to another fitting step, but never go. */
const RELEASED_NAMES: Readonly<Record<string, string>> = {
  tour: `
    server word remembers dies copies survives misses disagree consensus users raft followers timer candidate term
    own-vote asks votes leader only-one heartbeats calm ready request log unsafe replicate confirm committed value
    answer learns lost enough what-if down silence tie both-ask split random first lacks refused majority never wins
    catches-up goes-on returns repaired five apart elect two-leaders milk stuck other-side commits heals steps-down
    overwritten kept same available end`,
  'tour-2': `
    entries index entry-term commit-index state-machine unaware leader-commit alone successor differ terms-rise
    append appended applies-wrong state-machine-safety append-again append-entries prev-log check commit-cap
    same-word chain log-matching repair next-index heartbeat-check no-holes steps-back conflict match-index guess
    append-only delete-all overtakes deletes-word only-conflict longest shorter longest-rule longest-harm
    longest-again request-vote last-term length restriction on-majority uncopied rival returns counted rival-wins
    figure-8 not-committed own-term with-it rival-refused no-op completeness voter overlap winner later-terms
    leader-completeness slow-confirmation replaced late-commit older-term disk grants votes forgets two-leaders
    voted-for remembers gives-way slow-disk early-yes log-lost disk-first volatile end`,
  'tour-3': `
    no-answer waits answer-lost other-client retry twice serial same-serial once read deposed written stale
    read-again asks-first silent fresh lags read-own-term linearizable timeouts broadcast room quick world too-short
    no-leader longer price timing grows outdated needs-log snapshot last-included each behind install installed swap
    at-once switched old-list two-majorities swap-again catch-up joint in-force both joint-commits new-list
    one-server one-at-a-time leave leaves-early undone again leave-again leads-on steps-down end`,
};

const textOf = (id: string, language: string) =>
  readFileSync(new URL(`${id}.${language}.raft`, import.meta.url), 'utf8');

function namesLostIn(id: string, text: string): string[] {
  const lesson = parseLesson(text);
  const names = lesson.ok ? lesson.value.scenes.flatMap(({ steps }) => steps.map(({ name }) => name)) : [];
  return RELEASED_NAMES[id]
    .trim()
    .split(/\s+/)
    .filter((name) => !names.includes(name));
}

test.each(TOURS)('every released name of $id leads to a step, in both languages', ({ id }) => {
  expect(namesLostIn(id, textOf(id, 'en'))).toEqual([]);
  expect(namesLostIn(id, textOf(id, 'zh'))).toEqual([]);
});

test('a renamed step is noticed', () => {
  expect(namesLostIn('tour-2', textOf('tour-2', 'en').replace('name no-holes', 'name no-gaps'))).toEqual(['no-holes']);
});
