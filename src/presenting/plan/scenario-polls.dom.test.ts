/** A poll keeps exactly its own votes while its lecture is edited during a class. */
import { csvParseRows } from 'd3';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { ClassRoomModel } from '../../class-server/class-room';
import {
  createLecture,
  encodeLecture,
  type Lecture,
  lectureFromJson,
  lectureToJson,
  withoutSpeakerNotes,
} from '../../engine/share/lecture-file';
import { loadTexts } from '../../i18n';
import { importLinkCodec } from '../../store';
import { LECTURES_KEY } from '../../store/stored-keys';
import { runsOf } from '../../testing/seeded-sample';
import { SECRET, withLinksOpened } from '../../testing/teaching/marked-notes';
import {
  moveLectureStep,
  restoreLectureStep,
  withAppendedSteps,
  withEditedLectureStep,
  withoutLectureStep,
} from '../lecture-edits';
import { closeSavedLectureStore, getSavedLectureStore } from '../saved-lectures';
import { loadLinkedLecturePlan } from './custom-lecture-plan';

const context = { texts: await loadTexts('en'), links: await importLinkCodec() };

function clearShelf(): void {
  localStorage.clear();
  closeSavedLectureStore();
}

afterEach(clearShelf);

/** Saves a lecture, and returns what the editor and the lecture page do with it. */
function saved(lecture: Lecture) {
  const shelf = getSavedLectureStore();
  const id = shelf.add(lecture);
  return {
    lecture: () => shelf.refresh().find((one) => one.id === id)!.lecture,
    change: (change: (lecture: Lecture) => Lecture) => shelf.change(id, change),
    write: (text: string, at = 0) => shelf.change(id, (one) => withEditedLectureStep(one, at, { text })),
    present: async () => {
      const plan = await loadLinkedLecturePlan({ type: 'saved', id }, context);
      if (plan) shelf.recordPresented(id, plan.custom!.lecture);
      return plan?.steps.flatMap(({ isQuestion, poll }) => (isQuestion ? poll! : [])) ?? [];
    },
  };
}

const lectureOf = (text: string) => createLecture('', [{ type: 'scenario', text }]);

const TEXT = `S1: 1 1
S2: 1
S3: 1
> S2 is behind.
crash S3
? Who can win the electoin?
- [x] Only S1
- [ ] Only S2
- [ ] Nobody
> S1 asks for votes.
S1 times out
`;

test.each([
  ['a typo in the question', true, 'electoin', 'election'],
  ['a longer question', true, 'Who can', 'Now that one server is down and another is behind, who can'],
  ['a typo in an option', true, 'Nobody', 'No body'],
  ['a longer option', true, 'Nobody', 'Nobody, because there is no majority'],
  ['another right answer', true, '[ ] Nobody', '[x] Nobody'],
  ['a title', true, 'S1: 1 1', '# Elections\nS1: 1 1'],
  ['a new slide before it', true, '> S2 is', '> Look.\n> S2 is'],
  ['another outcome', true, 'S1 times out', 'S2 times out'],
  ['an added option', false, '- [ ] Nobody', '- [ ] Nobody\n- [ ] Both'],
  ['a removed option', false, '- [ ] Nobody\n', ''],
  ['a replaced option', false, 'Nobody', 'Either server'],
  ['reordered options', false, 'S1\n- [ ] Only S2', 'S2\n- [ ] Only S1'],
  ['another log', false, 'S2: 1', 'S2: 1 1'],
  ['another crash', false, 'crash S3', 'crash S2'],
  ['another question', false, 'Who can win the electoin?', 'Which servers store entry 2?'],
])('after %s, a poll keeps its ID: %s', async (_, keeps, before, after) => {
  const talk = saved(lectureOf(TEXT));
  const [first] = await talk.present();
  talk.write(TEXT.replace(before, after));
  const [second] = await talk.present();
  expect(second.question === first.question).toBe(keeps);
  expect(await talk.present()).toEqual([second]);
});

test('a poll keeps its ID if the text is presented while it has errors', async () => {
  const talk = saved(lectureOf(TEXT));
  const polls = await talk.present();
  talk.write(`${TEXT}nonsense`);
  expect(await talk.present()).toEqual([]);
  talk.write(`${TEXT}> The end.`);
  expect(await talk.present()).toEqual(polls);
});

test('a version 5 lecture keeps the ID that its class’s votes are saved under, even if it’s edited first', async () => {
  const text = '? Ready?\n- [ ] Yes\n- [ ] No\n';
  const steps = [{ id: 'a', repeat: 2, type: 'scenario', text }];
  const file = lectureFromJson(JSON.stringify({ format: 'raftarium-lecture', version: 5, name: '', steps }));
  if (!file.ok) throw new Error(file.fault.detail);
  const talk = saved(file.value);
  talk.write(text.replace('Ready', 'Ready now'));
  expect(await talk.present()).toMatchObject([{ question: 'own-1en12w6-1--2.1', text: 'Ready now?' }]);
});

test('a link has the same poll IDs in another browser, and a link for students has no earlier text', async () => {
  const talk = saved(lectureOf(TEXT));
  talk.write(TEXT.replace('Nobody', 'Either server'));
  const lecture = talk.lecture();
  expect(JSON.stringify(withoutSpeakerNotes(lecture, () => true))).not.toContain('Nobody');
  const polls = await talk.present();
  clearShelf();
  const plan = await loadLinkedLecturePlan({ type: 'named', steps: encodeLecture(lecture) }, context);
  expect(plan?.steps.find(({ isQuestion }) => isQuestion)?.poll).toEqual(polls[0]);
});

const CLEAN =
  'servers 3\n? Who wins?\n- [x] S1\n- [ ] S2\n> S1 does.\nelect S1\n? Is it safe now?\nname safe\n- [x] Yes\n- [ ] No\n';
const noted = (word: string) => `// ${word}\n${CLEAN.replace('elect S1', `elect S1 // ${word}\nnote ${word}`)}`;

/** A lecture's file, its link with notes, its part of a backup, and the browser's storage. */
const copiesOf = (lecture: Lecture) =>
  [
    lectureToJson(lecture),
    withLinksOpened(`#lecture=named&steps=${encodeLecture(lecture)}`),
    JSON.stringify(getSavedLectureStore().records()),
    localStorage.getItem(LECTURES_KEY),
  ].map((copy) => copy?.includes(SECRET));

const NOWHERE = [false, false, false, false];

test.each([false, true])(
  'a deleted note or comment is gone, and the polls stay (edited before: %s)',
  async (isEdited) => {
    const talk = saved(lectureOf(isEdited ? CLEAN : noted(SECRET)));
    talk.write(noted(SECRET));
    const polls = await talk.present();
    expect(copiesOf(talk.lecture())).toEqual([true, true, true, true]);
    talk.write(CLEAN);
    expect(copiesOf(talk.lecture())).toEqual(NOWHERE);
    expect(await talk.present()).toEqual(polls);
  },
);

test('a deleted note is gone even if it was mistyped', async () => {
  const talk = saved(lectureOf(`${CLEAN}notes: ${SECRET}`));
  talk.write(CLEAN);
  await vi.waitFor(() => expect(copiesOf(talk.lecture())).toEqual(NOWHERE));
  expect(await talk.present()).toHaveLength(2);
});

// The IDs are the ones that the last release with version 6 gave these steps.
test.each([
  [CLEAN, {}, 'own-26dj00-1.1 own-1imrl99-named.1'],
  [
    CLEAN.replace('Is it safe now', 'How many votes did S1 get'),
    { polls: ['own-a-1.1', 'own-b-r2.1'], revision: 2 },
    'own-a-1.1 own-1pgaug2-r3.1',
  ],
])('version 6 lecture %# keeps its poll IDs, and is saved without its deleted notes', async (text, known, ids) => {
  const steps = [{ id: 'a', type: 'scenario', text, presented: { text: noted('SECRET'), ...known } }];
  const file = JSON.stringify({ format: 'raftarium-lecture', version: 6, name: '', steps });
  localStorage.setItem(LECTURES_KEY, JSON.stringify([{ id: 'old', file }]));
  getSavedLectureStore().change('old', (lecture) => ({ ...lecture, name: 'Week 3' }));
  expect(localStorage.getItem(LECTURES_KEY)).not.toContain('SECRET');
  closeSavedLectureStore();
  const plan = await loadLinkedLecturePlan({ type: 'saved', id: 'old' }, context);
  expect(plan?.steps.flatMap(({ isQuestion, poll }) => (isQuestion ? poll!.question : [])).join(' ')).toBe(ids);
});

/** A question, and the phones that voted on it. An edit that starts it over empties `voters`. */
interface Question {
  text: string;
  options: string[];
  isLonger: boolean;
  voters: number[];
}

const QUESTIONS = ['Who becomes the leader?', 'Is entry 2 committed yet?', 'How many votes does it take?', 'What now?'];
const OPTIONS = ['Everybody', 'A majority', 'It depends', 'None of them', 'Two or three'];

/** Each question is a scene of its own, so that editing one leaves the others' clusters alone. */
const textOf = (questions: readonly Question[]) =>
  questions
    .map(({ text, options, isLonger }) =>
      ['S1: 1', 'S2: 1', `S3: 1${isLonger ? ' 1' : ''}`, `? ${text}`, ...options.map((one) => `- [ ] ${one}`)].join(
        '\n',
      ),
    )
    .join('\nscene\n') || '> No questions.';

const withTypo = (text: string, place: number) => {
  const at = 1 + (place % (text.length - 1));
  return `${text.slice(0, at)}x${text.slice(at)}`;
};

const anyEdit = fc.record({
  kind: fc.constantFrom(
    ...(['typo', 'optionTypo', 'addOption', 'removeOption', 'reorder', 'cluster'] as const),
    ...(['addQuestion', 'removeQuestion', 'replaceQuestion', 'moveQuestion'] as const),
    ...(['addStep', 'replaceStep', 'restoreStep', 'moveStep'] as const),
  ),
  /** Whether the instructor types the new text from scratch, so that drafts are saved along the way. */
  isTyped: fc.boolean(),
  step: fc.nat(99),
  place: fc.nat(99),
  other: fc.nat(99),
});

test('every poll keeps exactly its own votes while a lecture is edited at random during a class', async () => {
  const property = fc.property(fc.array(anyEdit, { minLength: 8 }), async (edits) => {
    clearShelf();
    const asked = (text: string): Question => ({ text, options: OPTIONS.slice(0, 3), isLonger: false, voters: [] });
    const newStep = () => QUESTIONS.slice(0, 2).map(asked);
    const model = [newStep(), newStep()];
    const scenario = { type: 'scenario', text: textOf(newStep()) } as const;
    const talk = saved(createLecture('', [scenario, scenario]));
    const room = new ClassRoomModel();
    let phones = 0;
    /** Asks every poll, lets one new phone vote on each, and checks who has voted on it so far. */
    const teach = async () => {
      const polls = await talk.present();
      expect(polls.map(({ text }) => text)).toEqual(model.flat().map(({ text }) => text));
      for (const [i, { voters, options }] of model.flat().entries()) {
        const question = { id: polls[i].question, parts: [options.length], round: 1, isOpen: true, isShown: false };
        const phone = `phone-${++phones}`;
        room.applyEvent({ type: 'steer', steering: { question, look: null } });
        room.applyEvent({ type: 'join', phone, connection: 'a', server: 0 });
        room.applyEvent({ type: 'vote', phone, ballot: [[0]] });
        voters.push(phones);
        const rows = csvParseRows(room.csv()).filter(([id]) => id === question.id);
        expect(rows.map(([, , number]) => Number(number))).toEqual(voters);
      }
    };
    await teach();
    for (const { kind, isTyped, step, place, other } of edits) {
      const at = step % model.length;
      const questions = model[at];
      const index = place % Math.max(1, questions.length);
      // Edits of a step without questions go to one that isn't in the lecture.
      const question = questions[index] ?? asked('Unused');
      const { options } = question;
      const option = other % options.length;
      const letters = (text: string) => text.replaceAll('x', '');
      const unused = (all: string[], used: string[]) =>
        all.filter((one) => !used.map(letters).includes(one)).slice(0, 1);
      const added = unused(
        QUESTIONS,
        questions.map(({ text }) => text),
      ).map(asked);
      const startOver = (fields: Partial<Question>) => Object.assign(question, fields, { voters: [] });
      const textBefore = textOf(questions);
      ({
        typo: () => Object.assign(question, { text: withTypo(question.text, other) }),
        optionTypo: () => options.splice(option, 1, withTypo(options[option], place)),
        addOption: () => options.length < 5 && startOver({ options: [...options, ...unused(OPTIONS, options)] }),
        removeOption: () => options.length > 2 && startOver({ options: options.toSpliced(option, 1) }),
        reorder: () => startOver({ options: [...options.slice(1), options[0]] }),
        cluster: () => startOver({ isLonger: !question.isLonger }),
        addQuestion: () => questions.splice(index, 0, ...added),
        removeQuestion: () => questions.splice(index, 1),
        replaceQuestion: () => questions.splice(index, 1, ...added),
        moveQuestion: () => questions.push(...questions.splice(index, 1)),
        addStep: () => {
          model.push(newStep());
          talk.change((one) => withAppendedSteps(one, [scenario]));
        },
        replaceStep: () => {
          model.splice(at, 1);
          model.push(newStep());
          talk.change((one) => withAppendedSteps(withoutLectureStep(one, at), [scenario]));
        },
        restoreStep: () => talk.change((one) => restoreLectureStep(one, at, withoutLectureStep(one, at))!.lecture),
        moveStep: () => {
          const to = other % model.length;
          model.splice(to, 0, ...model.splice(at, 1));
          talk.change((one) => moveLectureStep(one, at, to));
        },
      })[kind]();
      const text = textOf(questions);
      if (text !== textBefore) {
        for (let typed = 0; isTyped && typed < text.length; typed += 23) talk.write(text.slice(0, typed), at);
        talk.write(text, at);
      }
      await teach();
    }
  });
  await fc.assert(property, { numRuns: runsOf(25) });
});
