import { describe, expect, test } from 'vitest';
import { entriesBetween } from '../../engine/raft';
import { compileScenario } from '../../engine/scenario-text';
import { type Run, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { LANGUAGES, loadChapterCaptions } from '../../i18n';
import { findCuePositions, runOfChapterAct, TOUR } from '../../lessons/chapters';
import { chapter } from '../../lessons/chapters/tour/tour';
import { logCommandLabel } from '../../picture/logs/entry-labels';
import { planMove } from '../../player/steps/move';
import { readingTimeOf } from '../../player/steps/pacing';
import { stepsOfChapter, stillsOfChapter } from '../../testing/chapter-films';
import { expectGolden } from '../../testing/golden';
import { findProtocolViolations } from '../../testing/protocol-run-helpers';
import { localizeRunValues } from './localize-run';
import { sceneTextIn, withWord } from './tour-word';

const found = findCuePositions(chapter);
const positions = found.ok ? found.value : [];
const english = await loadChapterCaptions('en', 'tour');

/** Each member as `role term [log, with a bar after what it knows to be committed]`. */
function stateOf(run: Run, time: number): string {
  const members = frameAt(createTrace(run), time).servers.filter(({ membership }) => membership === 'voter');
  const states = members.map(({ role, status, term, log, commitIndex }) => {
    const words = entriesBetween(log, 1, log.index).map(({ command }) => logCommandLabel(command, '').slice(2));
    return `${status === 'up' ? role : 'down'} ${term} [${words.toSpliced(commitIndex, 0, '|').join(' ')}]`;
  });
  return states.join(', ');
}

test('each sentence stands beside the state that it tells of', () => {
  expect(positions).toHaveLength(TOUR.steps);
  const lines = positions.map(
    ({ cue, act, time }) => `${english.cues[cue.id].say}\n  ${stateOf(runOfChapterAct(chapter, act).run as Run, time)}`,
  );
  expectGolden('tour', lines.join('\n'));
});

test('the candidate that refuses its vote says so, and why', async () => {
  const still = (await stillsOfChapter('tour', 'en')).find(({ id }) => id === 'refused');
  const cards = still?.marks.flatMap((mark) => (mark.type === 'card' ? `${mark.card.title}: ${mark.card.reason}` : []));
  expect(cards).toEqual(['S2 denies S3 its vote: S3’s log is empty, mine is not']);
});

test('no scene breaks a promise', async () => {
  for (const { scenario } of chapter.acts)
    expect(await findProtocolViolations(scenario.run, scenario.until)).toEqual([]);
});

describe.each(LANGUAGES)('in %s', async (language) => {
  const captions = await loadChapterCaptions(language, 'tour');

  test('each step has one short sentence, which holds the words that it stresses', () => {
    expect(Object.keys(captions.cues)).toEqual(positions.map(({ cue }) => cue.id));
    expect(Object.keys(captions.parts)).toEqual(positions.flatMap(({ cue }) => cue.part ?? []));
    for (const { say, term = '' } of Object.values(captions.cues)) {
      expect(say.length, say).toBeLessThanOrEqual(language === 'en' ? 72 : 30);
      expect(say).toContain(term);
    }
  });

  test('it plays by itself in less than ten minutes', async () => {
    const steps = await stepsOfChapter('tour');
    const lengths = steps.map(
      (step, i) => readingTimeOf(captions.cues[step.id].say) + (i === 0 ? 0 : planMove(steps[i - 1], step).duration),
    );
    expect(lengths.reduce((sum, ms) => sum + ms)).toBeLessThan(10 * 60_000);
  });

  test('each scene opens as a text with its sentences, and ends in the same state', () => {
    const own = withWord(captions, 'owl');
    for (const [act, { scenario, cues }] of chapter.acts.entries()) {
      const text = sceneTextIn(language, act, own);
      expect(/^(?:hide|show|as|write|go on|wait)\b/m.test(text), text).toBe(language === 'en');
      const compiled = compileScenario(text);
      if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
      const { run, end, steps } = compiled.value;
      const said = steps.filter(({ options }) => options === null).map(({ sentence }) => sentence.text);
      expect(said).toEqual(cues.map(({ id }) => own.cues[id].say));
      expect(stateOf(run, end)).toBe(stateOf(localizeRunValues(scenario.run, own.words ?? {}) as Run, scenario.until));
    }
  });
});

test('the reader’s word takes the place of the tea, and trades places with a word of the story', () => {
  expect(withWord(english, ' $& ').cues.remembers.say).toBe('The server remembers “$&”.');
  const { words, cues } = withWord(english, 'milk');
  expect(words).toEqual({ tea: 'milk', milk: 'tea', cake: 'cake', jam: 'jam' });
  expect(cues.overwritten.say).toBe('The new leader’s log wins: “milk” replaces the uncommitted “tea”.');
});

test('whoever takes over in the middle of the split vote gets a cluster that elects a leader', () => {
  const { act, time } = positions.filter(({ cue }) => cue.id === 'tie')[0];
  const run = chapter.release?.(runOfChapterAct(chapter, act).run, time) as Run;
  expect(stateOf(run, time + 3 * SECOND)).toMatch(/^down 1 \[\| tea\], leader \d+ \[tea \|\], follower/);
});
