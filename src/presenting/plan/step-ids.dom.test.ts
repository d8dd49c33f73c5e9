/** Votes and slide URLs follow a saved lecture's steps through edits. */
import { afterEach, expect, test } from 'vitest';
import {
  contentsOfLecture,
  createLecture,
  type Lecture,
  type LectureStep,
  lectureFromJson,
  lectureToJson,
} from '../../engine/share/lecture-file';
import { loadTexts } from '../../i18n';
import { importLinkCodec } from '../../store';
import { parseLectureAddress } from '../lecture-address';
import { moveLectureStep, withAppendedSteps, withInsertedSteps, withoutLectureStep } from '../lecture-edits';
import { getSavedLectureStore } from '../saved-lectures';
import { loadLinkedLecturePlan } from './custom-lecture-plan';
import { addressAfterEdits } from './load-plan';
import { isolateSlide } from './slide-edits';

const context = { texts: await loadTexts('en'), links: await importLinkCodec() };

afterEach(() => localStorage.clear());

const CHALLENGE = { type: 'challenge', challenge: 'healing', variant: 2 } as const;
const PART = { type: 'part', chapter: 'tour', cue: 'lacks' } as const;
const SCENARIO = { type: 'scenario', text: '? Ready?\n- [ ] Yes\n- [ ] No\n' } as const;
const QUESTION = { type: 'chapter', chapter: 'tour', cue: 'lacks' } as const;
const EMPTY: Lecture = { name: '', steps: [] };

function read(json: string): Lecture {
  const file = lectureFromJson(json);
  if (!file.ok) throw new Error(file.fault.detail);
  return file.value;
}

const fromVersion4 = (steps: readonly LectureStep[]) =>
  read(JSON.stringify({ format: 'raftarium-lecture', version: 4, name: '', steps }));

async function planOf(lecture: Lecture) {
  const id = getSavedLectureStore().add(read(lectureToJson(lecture)));
  return (await loadLinkedLecturePlan({ type: 'saved', id }, context))!;
}

const pollsOf = async (lecture: Lecture) =>
  (await planOf(lecture)).steps.flatMap(({ isQuestion, poll }) => (isQuestion ? poll!.question : []));

const reopen = async (lecture: Lecture, fields: string) =>
  addressAfterEdits(parseLectureAddress(`#lecture=saved&id=a&${fields}&t=5`)!, await planOf(lecture));

test.each([CHALLENGE, PART, SCENARIO, QUESTION])('two identical $type steps keep their own votes', async (step) => {
  for (const lecture of [fromVersion4([step, step]), withAppendedSteps(EMPTY, [step, step])]) {
    const polls = await pollsOf(lecture);
    const [first, second] = [polls.slice(0, polls.length / 2), polls.slice(polls.length / 2)];
    expect(first).not.toEqual(second);
    expect(await pollsOf(withoutLectureStep(lecture, 0))).toEqual(second);
    expect(await pollsOf(moveLectureStep(lecture, 0, 1))).toEqual([...second, ...first]);
    const longer = await pollsOf(withInsertedSteps(lecture, 0, [step], null).lecture);
    expect(longer.slice(first.length)).toEqual(polls);
    expect(new Set(longer).size).toBe(3 * first.length);
  }
});

test('a question that was added beside its part keeps its votes when the part is removed', async () => {
  const lecture = withAppendedSteps(fromVersion4([PART]), [QUESTION]);
  expect(await pollsOf(withoutLectureStep(lecture, 0))).toEqual((await pollsOf(lecture)).slice(-1));
});

// The expected poll IDs and slide keys were recorded with the last release that wrote version 4.
const OLD = [
  CHALLENGE,
  PART,
  QUESTION,
  SCENARIO,
  CHALLENGE,
  QUESTION,
  SCENARIO,
  { type: 'text', title: 'End' },
] as const;

test('a version 4 file keeps its polls’ IDs', async () => {
  expect(await pollsOf(fromVersion4(OLD))).toEqual([
    'healing.2',
    'own-12jwb73-named.1',
    'own-jizke4-named.1',
    'own-12jwb73-named--2.1',
    'own-1en12w6-1.1',
    'healing--2.2',
    'own-12jwb73-named--3.1',
    'own-1en12w6-1--2.1',
  ]);
});

test.each([
  ['2-refused', '18eqjhd'],
  ['5', '1cdhpu6'],
  ['6-answer', 'vrgodf'],
  ['8', '10hnyh6'],
])('the URL of slide %s of a version 4 lecture finds it after an edit', async (cue, key) => {
  const edited = withAppendedSteps(moveLectureStep(fromVersion4(OLD), 0, 7), [{ type: 'text', title: 'New' }]);
  const moved = cue.replace(/^\d/, (number) => String(Number(number) - 1));
  expect(await reopen(edited, `cue=${cue}&slide=${key}`)).toMatchObject({ stepId: moved, time: 5000 });
});

test('a URL tells identical slides apart, even after their part is split', async () => {
  const lecture = createLecture('', [PART, PART]);
  const { steps } = await planOf(lecture);
  const slide = steps.findLast(({ origin }) => origin?.stepId === QUESTION.cue)!;
  const fields = `cue=${slide.id}&slide=${slide.key}`;
  expect((await reopen(moveLectureStep(lecture, 1, 0), fields)).stepId).toBe(slide.id.replace('2', '1'));
  const split = (await isolateSlide(lecture, steps, slide.id, 'en'))!;
  expect(await reopen(split.lecture, fields)).toMatchObject({ stepId: String(split.at + 1), time: 5000 });
});

test('a backup doesn’t add a lecture that differs from a saved one only in its steps’ IDs', () => {
  const shelf = getSavedLectureStore();
  const [one, other] = [withAppendedSteps(EMPTY, OLD), fromVersion4(OLD)];
  shelf.add(one);
  const before = shelf.refresh().length;
  shelf.addMissing([{ id: 'backup', lecture: other, origin: null }]);
  expect(shelf.refresh()).toHaveLength(before);
});

test('the text that `raftarium class` recognizes a file by is the same as in version 4', () => {
  expect(contentsOfLecture(fromVersion4(OLD))).toBe(JSON.stringify({ name: '', steps: OLD }));
});
