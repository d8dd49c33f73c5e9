import { describe, expect, test } from 'vitest';
import { levelChallengeId } from '../../content/levels/catalog';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { nonRaftScenarioById } from '../../content/protocols';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { NON_RAFT_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { serializeAnyRun } from '../../engine/protocols/serialize-any-run';
import {
  createLecture,
  encodeLecture,
  type Lecture,
  type LectureStep,
  lectureFromJson,
  lectureToJson,
} from '../../engine/share/lecture-file';
import { createRaftRun, type Run } from '../../engine/sim';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { LANGUAGES, type Language } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { nonRaftProtocolTexts } from '../../i18n/en/protocols/protocols';
import { stepsBehindTurn } from '../../steps/turns';
import { EXAMPLE_LECTURE } from '../../testing/teaching/saved-lecture';
import { ANY, en, facts, matching, startingWith, zh } from '../../testing/wording';
import { USER_FUNCTION_EXERCISES } from '../../user-code/rules/exercises';
import { parseLectureAddress } from '../lecture-address';
import {
  lectureStepToMove,
  moveLectureStep,
  parseMinutes,
  plannedLectureMinutes,
  withEditedLectureStep,
} from '../lecture-edits';
import { createSavedLectureStore } from '../saved-lectures';
import { parsePollQuestion } from '../sync/class-messages';
import {
  lectureStepOfRun,
  lectureStepsOfBookmarks,
  lectureStepsOfChapter,
  lectureStepsOfLinkOrText,
} from './create-lecture-steps';
import { loadCustomLecturePlan, splitLecturePart } from './custom-lecture-plan';
import { countLectureSteps, type SlideStep, slideNumberOf, withoutSolutions } from './lecture-plan';
import { loadLecturePlan } from './load-plan';
import { loadStoryPlan } from './story-plan';
import { plannedMinutesUntil } from './timing';

const planIn = (language: Language, lecture: Lecture) =>
  loadCustomLecturePlan(lecture, { texts: loadAllTextsSync(language), links: { decodeRun: decodeAnyRun } });

const marked: Run = {
  ...createRaftRun(7),
  bookmarks: [
    { at: 200_000, name: 'Start', caption: '', notes: 'Wait.' },
    { at: 100_000, name: 'Quiet', caption: 'Nobody leads.', notes: '' },
  ],
};

const memory = () => {
  const items = new Map<string, string>();
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
  };
};

describe('a lecture with a name', () => {
  test('plays the example in both languages: every step is there, and it takes 45 minutes', async () => {
    for (const language of ['en', 'zh-CN'] as const) {
      const { steps } = await planIn(language, createLecture('x', EXAMPLE_LECTURE));
      const challenges = EXAMPLE_LECTURE.filter(({ type }) => type === 'challenge').length;
      // One of the example's questions isn't followed by its own answer, so it gets a slide that states it.
      expect(steps.length).toBe(EXAMPLE_LECTURE.length + challenges + 1);
      // A challenge has two slides but counts as one step, as it does in the editor.
      expect(countLectureSteps(steps)).toBe(EXAMPLE_LECTURE.length);
      expect(steps.every(({ sentence }) => sentence.text !== '')).toBe(true);
      expect(plannedMinutesUntil(steps, steps.length)).toBe(45);
    }
  });

  test('without solutions, keeps every question, and no answer on a slide or in a note', async () => {
    const steps = [
      ...EXAMPLE_LECTURE,
      { type: 'challenge', challenge: levelChallengeId(LEVEL_IDS[0]), variant: 1 } as const,
    ];
    const all = (await planIn('en', createLecture('', steps))).steps;
    const slides = withoutSolutions(all);
    const answers = all.filter(({ isQuestion }, i) => !isQuestion && all[i - 1]?.isQuestion);
    expect(answers.some(({ asks, continues }) => asks && !continues)).toBe(true);
    const idsOf = (some: typeof all) => some.map(({ id }) => id);
    expect(idsOf(slides).filter((id) => idsOf(answers).includes(id))).toEqual([]);
    expect(idsOf(slides)).toEqual(expect.arrayContaining(idsOf(all.filter(({ isQuestion }) => isQuestion))));
    // The handout numbers its slides as the projector does.
    expect(slideNumberOf(slides[slides.length - 1], all)).toBe(steps.length);
    expect(new Set(slides.filter(({ isQuestion }) => isQuestion).map(({ notes }) => notes))).toEqual(new Set(['']));
  });

  test.each([
    ['45-minutes', [10, 25, 26, 50, 56, 57, 58]],
    ['second-lecture', [8, 20, 30, 31, 32, 33, 41, 54, 55, 62, 75, 76]],
  ])('without solutions, %s leaves out how a question’s example ends, but not the rules', async (id, outcomes) => {
    const place = parseLectureAddress(`#lecture=${id}`)!;
    const all = (await loadLecturePlan(place, loadAllTextsSync('en'), { decodeRun: decodeAnyRun }))!.plan.steps;
    const kept = withoutSolutions(all).map((slide) => slideNumberOf(slide, all));
    const omitted = all.map((_, i) => i + 1).filter((number) => !kept.includes(number));
    expect(omitted).toEqual(outcomes);
  });

  test('can end with a section’s opening slide when its solutions are hidden', async () => {
    const steps = [{ type: 'chapter', chapter: '45-minutes', cue: 'tour-what-if-opening' } as const];
    const plan = await planIn('en', createLecture('', steps));
    expect(plan.steps.map(({ frames }) => frames)).toEqual(['opening']);
    expect(withoutSolutions(plan.steps)).toEqual(plan.steps);
  });

  test('asks a challenge first and answers it in the next step; the answer is in the notes from the start', async () => {
    const { steps: slides } = await planIn(
      'en',
      createLecture('', [{ type: 'challenge', challenge: 'first-candidate', variant: 1, minutes: 3 }]),
    );
    const [question, answer] = slides;
    expect(question.lines?.[0]).toMatch(startingWith(`${en.electionsChallenges['first-candidate'].parts.first}? `));
    expect(question.lines?.join()).toContain(`${en.challenges.choices.yes} · ${en.challenges.choices.no}`);
    expect(question.picture?.notes?.join()).toMatch(matching(en.challenges.timeLeft(ANY)));
    expect(question.notes).toContain(answer.sentence.text);
    expect(answer.time).toBeGreaterThan(question.time);
    expect([question.minutes, answer.minutes]).toEqual([3, undefined]);
    const steps = [{ type: 'challenge', challenge: 'first-candidate', variant: 1 }] as const;
    const chinese = await planIn('zh-CN', createLecture('', steps));
    expect(chinese.steps[0].lines?.[0]).toMatch(
      startingWith(`${zh.electionsChallenges['first-candidate'].parts.first}？S1 · `),
    );
  });

  test('says what has just happened where nobody wrote anything: at a commit, the commit', async () => {
    const run = createRaftRun(3);
    const trace = createTrace(run);
    extendTrace(trace, 3_000_000);
    const commit = transitionsBetween(trace, 0, 3_000_000).find(({ rules }) => rules.includes('commitByCounting'));
    const at = commit?.at ?? 0;
    const { steps } = await planIn('en', createLecture('', [{ type: 'run', run: encodeAnyRun(run), at }]));
    expect(steps[0].sentence.text).toMatchInlineSnapshot(`"S4 committed entry 1."`);
    // A bookmark without a caption gets the same sentence.
    const plain = { ...run, bookmarks: [{ at, name: '', caption: '', notes: '' }] };
    const own = { source: { type: 'own', run: encodeAnyRun(plain) }, stepId: null, time: null, until: null } as const;
    const { plan } = (await loadLecturePlan(own, loadAllTextsSync('en'), { decodeRun: decodeAnyRun })) ?? {};
    expect(plan?.steps[0]).toMatchObject({ sentence: steps[0].sentence, explains: false });
    expect(steps[0].time).toBe(at);
  });

  test('lists bookmarks by their names, as the lecture of their run does', async () => {
    const { steps } = await planIn('en', createLecture('', lectureStepsOfBookmarks(marked)));
    expect(steps.map(({ name, sentence }) => [name, sentence.text])).toEqual([
      ['Start', 'Start'],
      ['Quiet', 'Nobody leads.'],
    ]);
  });

  test('takes steps from chapters on any protocol, and shows several at once', async () => {
    const chapters = await Promise.all(['leader-election', 'paxos', 'same-trouble'].map(lectureStepsOfChapter));
    const { steps } = await planIn('en', createLecture('', chapters.flat()));
    expect(steps.length).toBe(chapters.flat().length);
    expect(new Set(steps.map(({ run }) => run.protocol))).toEqual(new Set([undefined, 'paxos', 'two-phase-commit']));
    const together = steps.flatMap((step) => (step.together ? [step.together] : []));
    expect(together).toHaveLength(chapters[2].length);
    expect(new Set(together.map((runs) => runs.length))).toEqual(new Set([4]));
    for (const [i, step] of steps.entries()) {
      if (steps[i + 1]?.run === step.run) expect(steps[i + 1].time).toBeGreaterThan(step.time);
    }
  });

  test.each(NON_RAFT_PROTOCOL_IDS)('keeps moments of %s, and says what happens there', async (id) => {
    await loadProtocol(id);
    const { run, climax } = nonRaftScenarioById(id, null);
    const storage = memory();
    const shelf = createSavedLectureStore(storage);
    const kept = shelf.add({ name: 'Mine', steps: [] });
    for (const at of [climax, climax + 1000]) shelf.append(kept, [lectureStepOfRun(run, at)]);
    const [{ lecture }, ...others] = createSavedLectureStore(storage).getState();
    expect([lecture.steps.length, others]).toEqual([2, []]);
    const { steps } = await planIn('en', lecture);
    expect(steps).toHaveLength(2);
    for (const {
      sentence: { text: caption },
    } of steps)
      expect(caption).not.toContain(nonRaftProtocolTexts.why);
  });

  test('asks about other protocols, too, and plays to the answer', async () => {
    const { steps } = await planIn(
      'en',
      createLecture('', [{ type: 'challenge', challenge: 'who-waits', variant: 1 }]),
    );
    const [question, answer] = steps;
    const [asked] = Object.values(en.twoPhaseCommitChallenges['who-waits'].parts);
    expect(question.lines).toEqual([`${asked}? 0 · 1 · 2 · 3 · 4`]);
    expect(answer.lines).toEqual([`${asked}? 0`]);
    expect(answer.run).toBe(question.run);
    expect(answer.time).toBeGreaterThan(question.time);
  });
});

test('a level asks the class for each decision, and says what Raft does', async () => {
  for (const id of LEVEL_IDS) {
    const steps = [{ type: 'challenge', challenge: levelChallengeId(id), variant: 1 }] as const;
    for (const language of LANGUAGES) {
      const { steps: slides } = await planIn(language, createLecture('', steps));
      expect(slides.length).toBeGreaterThanOrEqual(2);
      expect(slides.filter(({ isQuestion }) => isQuestion)).toHaveLength(slides.length / 2);
      expect(slides.map(({ time }) => time)).toEqual(slides.map(({ time }) => time).toSorted((a, b) => a - b));
      for (const {
        sentence: { text: caption },
        lines = [],
      } of slides)
        expect(`${caption}${lines.join()}`).not.toMatch(/undefined|null/);
    }
  }
});

/** The times of each level's questions, in microseconds. Published links depend on them. */
const RELEASED_QUESTIONS = {
  'first-vote': [111_002],
  'second-candidate': [113_002, 118_003],
  'stale-log': [181_003, 231_003],
  'missing-entries': [153_003, 173_003, 242_003],
  'conflicting-entries': [240_002, 242_002],
  'own-election': [130_001, 152_001, 290_001, 312_002, 312_003],
  commit: [92_002, 97_000, 144_000],
  'figure-8': [393_002],
  restart: [151_003],
  members: [103_001, 103_003],
};

test.each(Object.entries(RELEASED_QUESTIONS))('released links to the questions of %s open them', async (id, times) => {
  const step = { type: 'challenge', challenge: `server-${id}`, variant: 1 } as const;
  const { steps } = await planIn('en', createLecture('', [step, step]));
  const opened = (stepId: string, at: number) => {
    const found = steps.find(({ id }) => id === stepId);
    return { asks: found?.isQuestion === true, isOnStep: found?.time === at - 1 };
  };
  for (const [i, at] of times.entries()) {
    const name = i === 0 ? '2' : `2-${i + 1}`;
    expect(opened(name, at)).toEqual({ asks: true, isOnStep: true });
    // An answer lasts until the next question.
    const until = times[i + 1] ?? steps[steps.length - 1].time + 1;
    expect(opened(`${name}-answer`, until)).toEqual({ asks: false, isOnStep: true });
  }
});

test('a function to write shows its start to the class, then what goes wrong', async () => {
  for (const { id, start } of USER_FUNCTION_EXERCISES) {
    const steps = await lectureStepsOfLinkOrText(`https://raft.example/#write=${id}`);
    if (!steps.ok) throw new Error(id);
    const { steps: slides } = await planIn('en', { name: '', steps: steps.steps });
    expect(slides.map(({ isQuestion = false }) => isQuestion)).toEqual([true, false]);
    expect(slides[0].lines?.join('\n')).toBe(start.trim());
    expect(slides[0].time).toBeLessThan(slides[1].time);
    expect(slides[1].sentence.text).toMatch(
      matching(...Object.values(en.safety.properties).map(({ broken }) => broken(facts({}), [ANY, ANY]))),
    );
  }
});

describe('steps come from', () => {
  const from = async (text: string) => {
    const found = await lectureStepsOfLinkOrText(text);
    return found.ok ? found.steps : found.fault.code;
  };
  const own = encodeAnyRun(marked);

  test('links of this page', async () => {
    const page = 'https://raft.example/';
    expect(await from(`${page}#story=leader-election&cue=vote`)).toEqual([
      { id: '1', type: 'chapter', chapter: 'leader-election', cue: 'vote' },
    ]);
    expect((await from(`${page}#lecture=leader-election`)).length).toBe(16);
    expect(await from(`${page}#challenge=near-tie&v=4`)).toEqual([
      { id: '1', type: 'challenge', challenge: 'near-tie', variant: 4 },
    ]);
    expect(await from(`${page}#server=restart`)).toEqual([
      { id: '1', type: 'challenge', challenge: 'server-restart', variant: 1 },
    ]);
    expect(await from(`${page}#story=zab&cue=first`)).toHaveLength(14);
    expect(await from(`${page}#challenge=who-leads&v=4`)).toMatchObject([{ challenge: 'who-leads' }]);
    expect(await from(`${page}#scenario=figure-8`)).toMatchObject([{ type: 'run' }]);
    expect(await from(`${page}#protocol=paxos&scenario=duel`)).toMatchObject([{ type: 'run' }]);
    expect(await from(`${page}#run=${own}&t=200`)).toMatchObject([{ at: 200_000, caption: 'Start', notes: 'Wait.' }]);
    expect(await from(`${page}#lecture=own&run=${own}`)).toMatchObject([
      { at: 200_000 },
      { at: 100_000, name: 'Quiet', caption: 'Nobody leads.' },
    ]);
    expect(await from(`${page}#lecture=named&steps=${encodeLecture(createLecture('x', EXAMPLE_LECTURE))}`)).toEqual(
      createLecture('x', EXAMPLE_LECTURE).steps,
    );
  });

  test('files of lectures and of runs', async () => {
    expect(await from(lectureToJson(createLecture('x', EXAMPLE_LECTURE)))).toEqual(
      createLecture('x', EXAMPLE_LECTURE).steps,
    );
    expect(await from(serializeAnyRun(marked))).toMatchObject([{ caption: 'Start' }, { caption: 'Nobody leads.' }]);
    const { bookmarks } = marked;
    for (const id of NON_RAFT_PROTOCOL_IDS)
      expect(await from(serializeAnyRun({ ...emptyRun(id, 7, 5), bookmarks }))).toMatchObject([{ notes: 'Wait.' }, {}]);
  });

  test('nothing else, and the answer says why', async () => {
    expect(await from('hello')).toBe('nothing');
    expect(await from('https://raft.example/#lab')).toBe('nothing');
    expect(await from('#story=from-the-future')).toBe('unknown');
    expect(await from('#challenge=near-tie&v=100')).toBe('unknown');
    expect(await from(`#run=${own.slice(2)}`)).toBe('damaged');
    expect(await from('{"format":"raftarium-lecture","version":9}')).toBe('newer');
  });
});

describe('the lectures of this device', () => {
  const empty = { name: 'One', steps: [] };

  test('survive a reload, and a deleted one comes back to its place', () => {
    const storage = memory();
    const shelf = createSavedLectureStore(storage);
    const first = shelf.add(empty);
    const second = shelf.add(createLecture('Two', EXAMPLE_LECTURE));
    shelf.remove(first);
    expect(createSavedLectureStore(storage).getState()).toEqual([
      { id: second, changed: expect.any(Number), origin: null, lecture: createLecture('Two', EXAMPLE_LECTURE) },
    ]);
    shelf.restore();
    expect(
      createSavedLectureStore(storage)
        .getState()
        .map(({ id }) => id),
    ).toEqual([second, first]);
  });

  test('take what another tab has changed into account, and full ones refuse more', () => {
    const storage = memory();
    const [one, other] = [createSavedLectureStore(storage), createSavedLectureStore(storage)];
    const id = one.add(empty);
    other.add({ name: 'Two', steps: [] });
    expect(one.append(id, EXAMPLE_LECTURE)).toBe(true);
    expect(one.getState().map(({ lecture }) => lecture.name)).toEqual(['One', 'Two']);
    const many = Array.from({ length: 200 }, () => EXAMPLE_LECTURE[0]);
    expect(one.append(id, many)).toBe(false);
  });

  test('leave what a newer version has saved as it is', () => {
    const storage = memory();
    const newer = [
      { id: 'a', file: lectureToJson(empty).replace(/"version": \d+/, '"version": 99') },
      { kind: 'folder' },
    ];
    storage.setItem('raftarium.lectures', JSON.stringify(newer));
    const shelf = createSavedLectureStore(storage);
    shelf.remove(shelf.add(empty));
    const id = shelf.add(empty);
    expect(JSON.parse(storage.getItem('raftarium.lectures') ?? '')).toEqual([
      { id, changed: expect.any(Number), origin: null, file: lectureToJson(empty) },
      ...newer,
    ]);
    expect(createSavedLectureStore(storage).getState()).toEqual([
      { id, changed: expect.any(Number), origin: null, lecture: empty },
    ]);
    // The stored data is in an unknown format.
    storage.setItem('raftarium.lectures', '{"version":2}');
    shelf.add(empty);
    expect([storage.getItem('raftarium.lectures'), shelf.isSaved()]).toEqual(['{"version":2}', false]);
  });

  test('last as long as the page where the browser keeps nothing', () => {
    for (const storage of [null, { getItem: () => '{', setItem: () => assertFull() }]) {
      const shelf = createSavedLectureStore(storage);
      shelf.add(empty);
      expect([shelf.getState().length, shelf.isSaved()]).toEqual([1, false]);
    }
  });
});

const assertFull = () => {
  throw new Error('full');
};

test('edits leave no empty fields, so that equal lectures have equal links', () => {
  const [step, ...others] = EXAMPLE_LECTURE;
  const lecture = createLecture('x', [{ ...step, notes: 'Wait.' }, ...others]);
  expect(withEditedLectureStep(lecture, 0, { notes: '' })).toEqual(createLecture('x', EXAMPLE_LECTURE));
  expect(plannedLectureMinutes(withEditedLectureStep(lecture, 0, { minutes: 0 }))).toBe(43);
  expect(moveLectureStep(moveLectureStep(lecture, 0, 5), 5, 0)).toEqual(lecture);
  expect(['12', ' 5 min', 'x', '99999', '1.5', '2,4'].map(parseMinutes)).toEqual([12, 5, 0, 600, 2, 2]);
});

test('a button that is pressed again moves the same step, although its row has another one now', () => {
  const next = moveLectureStep(createLecture('', EXAMPLE_LECTURE), 5, 4);
  const last = { row: 5, by: -1, at: 4, steps: next.steps } as const;
  expect(lectureStepToMove(next, 5, -1, last)).toBe(4);
  // After another button, or after another change to the lecture, the step in the button's row moves.
  expect([lectureStepToMove(next, 4, -1, last), lectureStepToMove(next, 5, 1, last)]).toEqual([4, 5]);
  expect(lectureStepToMove(moveLectureStep(next, 0, 1), 5, -1, last)).toBe(5);
});

describe('splitting a part', () => {
  const slidesOf = async (lecture: Lecture) =>
    (await planIn('en', lecture)).steps.map((one) => [
      one.heading,
      one.sentence.text,
      one.notes,
      one.part,
      one.minutes,
      one.poll,
    ]);

  test.each(['45-minutes', 'second-lecture', 'tour', 'tour-2', 'tour-3'])(
    'preserves every slide of %s',
    async (chapter) => {
      const starts = (await loadStoryPlan(chapter, 'en'))!.steps.filter(({ part }) => part !== undefined);
      const parts = starts.map(
        ({ id }, i) => ({ id: `${i}`, type: 'part', chapter, cue: id, minutes: 3, notes: 'Mine' }) as const,
      );
      const steps = (await Promise.all(parts.map((part) => splitLecturePart(part, 'en')))).flat();
      const split = { name: 'Monday', steps };
      expect(steps.length).toBeGreaterThan(parts.length);
      expect(await slidesOf(split)).toEqual(await slidesOf({ ...split, steps: parts }));
      expect(lectureFromJson(lectureToJson(split))).toEqual({ ok: true, value: split });
    },
  );

  test('returns no steps for an unknown part', async () => {
    expect(await splitLecturePart({ id: '1', type: 'part', chapter: 'tour', cue: 'no-such-step' }, 'en')).toEqual([]);
  });
});

test('a ready-made slide’s notes stay cleared', async () => {
  const spoken = (await loadStoryPlan('45-minutes', 'en'))?.steps.find(({ speech }) => speech);
  const lecture: Lecture = createLecture('', [{ type: 'chapter', chapter: '45-minutes', cue: spoken?.id ?? '' }]);
  const notesOf = async (one: Lecture) => (await planIn('en', one)).steps.find(({ id }) => id === '1')?.notes;
  expect(await notesOf(lecture)).toContain(spoken?.speech);
  const cleared = withEditedLectureStep(lecture, 0, { notes: '' });
  expect(await notesOf(withEditedLectureStep(cleared, 0, { minutes: 2 }))).toBe('');
});

test.each<LectureStep>([
  { type: 'challenge', challenge: 'healing', variant: 2 },
  { type: 'part', chapter: 'tour', cue: 'lacks' },
  { type: 'scenario', text: '? Ready?\n- [ ] Yes\n- [ ] No\n' },
])('a $type that is asked twice gets new polls, and the first ones keep their IDs', async (step) => {
  const pollsOf = async (steps: readonly LectureStep[]) => {
    const slides = (await planIn('en', createLecture('', steps))).steps;
    const all = slides.flatMap((slide, i) => [
      slide,
      ...stepsBehindTurn(slides, i).map((one) => one.step as SlideStep),
    ]);
    return all.flatMap(({ poll }) => poll?.question ?? []);
  };
  const [once, twice] = [await pollsOf([step]), await pollsOf([step, step])];
  expect(once).not.toEqual([]);
  expect(twice).toEqual([...once, ...once.map((id) => id.replace('.', '--2.'))]);
  for (const id of twice)
    expect(parsePollQuestion({ id, parts: [2], round: 1, isOpen: true, isShown: false })).not.toBeNull();
});
