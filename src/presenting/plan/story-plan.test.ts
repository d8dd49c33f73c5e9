import { expect, test } from 'vitest';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { compileScenario } from '../../engine/scenario-text';
import { createLecture, decodeLecture, encodeLecture, type Lecture } from '../../engine/share/lecture-file';
import { type Run, withRecordedAction } from '../../engine/sim';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { storyOfLesson } from '../../steps/lesson-story';
import { showsStage } from '../../steps/step';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { en } from '../../testing/wording';
import { projectionOf } from '../phone-mirroring';
import { revealDeckHtml } from '../slides/reveal-deck';
import { lectureStepsOfFile, lectureStepsOfLinkOrText } from './create-lecture-steps';
import { loadCustomLecturePlan } from './custom-lecture-plan';
import { countLectureSteps, withoutSolutions } from './lecture-plan';
import { loadLecturePlan } from './load-plan';
import { planOfStory } from './story-plan';

const TEXT = `# Mine
S1: 1 1 1 / S2: 1 2 / S3: 1 2
? Can S1 <b>win</b>?
- [ ] Yes
- [x] No
> Both **refuse**.
S1 times out
? Did you like it?
- [ ] Yes
- [ ] No
`;
const texts = loadAllTextsSync('en');
const links = { decodeRun: decodeAnyRun };
const compiled = compileScenario(TEXT);
if (!compiled.ok) throw new Error(compiled.error.type);
const { run, end } = compiled.value;

async function planOf(presented: Run) {
  const source = { type: 'own', run: encodeAnyRun(presented) } as const;
  return (await loadLecturePlan({ source, stepId: null, time: null, until: null }, texts, links))?.plan;
}

test('a scenario is a lecture, and each question has a step that answers it', async () => {
  const { title = '', steps = [] } = (await planOf(run)) ?? {};
  expect(title).toBe('Mine');
  expect(steps.map(({ id, sentence, lines, isQuestion }) => [id, sentence.text, lines, isQuestion])).toEqual([
    ['1', 'Can S1 <b>win</b>?', ['A. Yes', 'B. No'], true],
    ['2', 'Both refuse.', [en.stepQuestion.answerIs(['B. No'])], undefined],
    ['3', 'Did you like it?', ['A. Yes', 'B. No'], true],
    ['3-answer', 'Did you like it?', [], undefined],
  ]);
  expect(steps[1].poll).toEqual(steps[0].poll);
  expect(steps[2].poll?.question).not.toBe(steps[0].poll?.question);
  expect(withoutSolutions(steps).map(({ id, notes }) => id + notes)).toEqual(['1', '3']);
  expect(revealDeckHtml({ title, steps }, 'en', false)).toContain('Can S1 &lt;b&gt;win&lt;/b&gt;?');
});

test('a scenario that somebody went on with is presented by its key moments', async () => {
  const plan = await planOf(withRecordedAction(run, end + 1, { type: 'crash', server: 2 }));
  expect(plan?.steps.some(({ poll }) => poll !== undefined)).toBe(false);
});

test('a file, a text and both links of a scenario are one step', async () => {
  const step = { ok: true, steps: [{ type: 'scenario', text: TEXT }] };
  expect(await lectureStepsOfFile(TEXT)).toMatchObject(step);
  for (const given of [TEXT, `#example&run=${encodeAnyRun(run)}`, `#example&${new URLSearchParams({ text: TEXT })}`])
    expect(await lectureStepsOfLinkOrText(given)).toMatchObject(step);
});

test('texts and scenarios make a lecture, in which a faulty scenario keeps its place', async () => {
  const lecture: Lecture = createLecture('Week 5', [
    { type: 'text', title: 'Elections', caption: 'Who may lead?' },
    { type: 'scenario', text: 'S1: 2 1' },
    { type: 'scenario', text: TEXT, minutes: 3 },
  ]);
  expect(decodeLecture(encodeLecture(lecture))).toEqual({ ok: true, value: lecture });
  const { steps } = await loadCustomLecturePlan(lecture, { texts, links });
  expect(steps.map(({ id }) => id)).toEqual(['1', '2', '3', '3-2', '3-3', '3-3-answer']);
  expect(countLectureSteps(steps)).toBe(5);
  expect(steps[0]).toMatchObject({ heading: 'Elections', name: 'Elections', sentence: { text: 'Who may lead?' } });
});

test('a wrong option of a turn is named above its harm, and the second case has a poll of its own', async () => {
  const turn = (yes: string, no: string, wrong: string) =>
    `servers 3\n> Asks.\nturn S1: Well?\n- [${yes}] Yes\n- [${no}] No\nif ${wrong}: Wrong.\n> Right.`;
  const lesson = lessonOrThrow(`${turn(' ', 'x', 'Yes')}\nscene after a miss\n${turn('x', ' ', 'No')}`);
  const step = (await planOfStory(storyOfLesson(lesson), 'en')).steps.at(0);
  const { detours, secondCase } = step?.question?.turn ?? {};
  expect(detours).toMatchObject({ 0: { lines: ['✕ A. Yes'], poll: step?.poll } });
  expect(secondCase).toMatchObject([
    { isQuestion: true, poll: { parts: [{ answer: [0] }] } },
    { lines: [en.stepQuestion.answerIs(['A. Yes'])] },
  ]);
  expect(secondCase?.[0]).not.toMatchObject({ poll: { question: step?.poll?.question } });
});

test('a question and its options make a poll without a cluster', async () => {
  const poll = compileScenario('? Which language do you use?\n- [ ] Go\n- [ ] Rust');
  const steps = (poll.ok && (await planOf(poll.value.run))?.steps) || [];
  expect(steps.map((step) => [step.poll?.parts[0].choices, showsStage(step)])).toEqual([[['A. Go', 'B. Rust'], false]]);
  expect(projectionOf(steps[0], steps).step?.hasNoCluster).toBe(true);
  expect(compileScenario('? Who wins?\n- [x] S1\n- [ ] S2\nS1 times out').ok).toBe(false);
});

test('a poll without a cluster gets an answer slide only if it has a right answer', async () => {
  const polls = compileScenario(
    '? Too fast?\n- [ ] Yes\n- [ ] No\n> Thanks.\n? Is 3 of 5 enough?\n- [x] Yes\n- [ ] No',
  );
  const steps = (polls.ok && (await planOf(polls.value.run))?.steps) || [];
  const captions = (slides: typeof steps) => slides.map(({ sentence }) => sentence.text);
  expect(captions(steps)).toEqual(['Too fast?', 'Thanks.', 'Is 3 of 5 enough?', 'Is 3 of 5 enough?']);
  expect(captions(withoutSolutions(steps))).toEqual(['Too fast?', 'Thanks.', 'Is 3 of 5 enough?']);
});

test('an untitled scenario’s opening slide gets no words', async () => {
  const { steps } = await planOfStory(storyOfLesson(lessonOrThrow('servers 3\n> It crashes.\ncrash S1')), 'en');
  expect(steps[0]).toMatchObject({ id: '0', sentence: { text: '' }, explains: false });
});
