import * as fc from 'fast-check';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { LECTURE_EDITIONS, TOURS } from '../content/tours/catalog';
import { decodeRun, encodeRun } from '../engine/share/run-link';
import { validateAction } from '../engine/share/validate-run';
import { createRaftRun, type Run, readersLastMove, SECOND, withBookmarks, withRecordedAction } from '../engine/sim';
import { createTrace, extendTrace } from '../engine/trace/trace-operations';
import { polylinePath } from '../picture/primitives/polyline';
import { stepIndexAt } from '../steps/step';
import type { AppStore } from '../store';
import { createFakeEnvironment } from '../testing/fake-environment';
import { runsOf, sampleUnlessFull } from '../testing/seeded-sample';
import { en } from '../testing/wording';
import { pollMoveOf } from './class-poll-state';
import { parseLectureAddress } from './lecture-address';
import { announcedIndex, LectureSession } from './lecture-session';
import {
  formatElapsed,
  LECTURE_SYNC_PARSERS,
  NO_LECTURE_OVERLAYS,
  parseLectureOverlays,
  slidePointUnderPointer,
} from './overlay-state';
import { loadGeneratedSteps } from './plan/auto-captions';
import {
  automaticStepsEndTime,
  type LecturePlan,
  lecturePlanOfBookmarks,
  lecturePlanOfMoments,
  slideIndexAt,
  withoutRepeatedNotes,
} from './plan/lecture-plan';
import { loadStoryPlan } from './plan/story-plan';
import { hashStoreState } from './sync';
import type { LecturerState } from './sync/lecturer-client';

const open: LectureSession[] = [];

afterEach(() => {
  for (const session of open.splice(0)) session.dispose();
});

/** Opens a lecture window at a URL, with the history state that the browser restored. */
function begin(plan: LecturePlan, address: string, { savedState = null as unknown, reduced = false } = {}) {
  const { store, page } = createFakeEnvironment({ hash: '#seed=0&t=0.001', reduced });
  const around = { state: savedState, address, windows: [] as string[] };
  const found = parseLectureAddress(address);
  if (found === null) throw new Error('no lecture');
  const session = new LectureSession(
    store,
    plan,
    found,
    {
      hidden: () => page.hidden,
      clock: () => 1_700_000_000_000 + page.now,
      token: () => (found.role === 'presenter' ? 'def' : 'abc'),
      savedState,
      replaceState: (state, next) => {
        around.state = structuredClone(state);
        around.address = next;
      },
      openWindow: (_, name) => void around.windows.push(name),
      openLecture: (address, state) => Object.assign(around, { address, state }),
      onLeave: () => () => undefined,
    },
    { encodeRun, decodeRun, validateAction },
  );
  open.push(session);
  const digest = () => hashStoreState(store);
  /** Simulates a reload, which only the URL and the history state survive. */
  const reload = () => begin(plan, around.address, { savedState: around.state });
  return { store, page, session, digest, around, reload, index: () => session.state().place.index };
}

async function chapterPlan(id: string): Promise<LecturePlan> {
  const plan = await loadStoryPlan(id, 'en');
  if (plan === null) throw new Error('no chapter');
  return plan;
}

const marked: Run = {
  ...createRaftRun(7),
  bookmarks: [
    { at: 700_000, name: 'Later', caption: 'This is told first.', notes: 'Ask the audience.' },
    { at: 200_000, name: '', caption: 'And this after it.', notes: '' },
    { at: 400_000, name: 'Last', caption: '', notes: '' },
  ],
};
const own = lecturePlanOfBookmarks(marked, 'Mine', (name, place) => name || `Bookmark ${place}`);
const ownAddress = `#lecture=own&run=${encodeRun(marked)}`;

describe('with the four buttons of a remote', () => {
  test('the next step waits for what comes first', async () => {
    const { session, index } = begin(await chapterPlan('leader-election'), '#lecture=leader-election', {
      reduced: true,
    });
    let votes = 1;
    session.divert(() => (votes > 0 ? { type: 'closeVote', run: () => votes-- } : null));
    session.controls.next();
    expect(index()).toBe(0);
    session.controls.next();
    expect(index()).toBe(1);
  });

  test('on paper, the notes of a section stand at its first step', async () => {
    const { steps } = await chapterPlan('leader-election');
    const [first, second, third] = steps.slice(0, 3).map((step, i) => withoutRepeatedNotes(step, steps[i - 1]));
    expect(first).toBe(steps[0].notes);
    expect(second).toBe(en.formatPaperCitation('§5.2'));
    expect(third).toBe(steps[2].notes);
  });

  test('a chapter can be presented forward and back, with every step exactly restored', async () => {
    const plan = await chapterPlan('log-replication');
    const lecture = begin(plan, '#lecture=log-replication');
    const seen = [lecture.digest()];
    const arrive = () => {
      while (lecture.session.player.progress.getSnapshot().motion !== null) lecture.page.pass(100);
    };
    // Moving to a step in a different run jumps there immediately instead of playing.
    const isPlayed = (n: number) => plan.steps[n].run === plan.steps[n - 1].run;
    for (let n = 1; n < plan.steps.length; n++) {
      lecture.session.controls.next();
      expect(lecture.session.state().place.goal).toBe(isPlayed(n) ? n : null);
      arrive();
      seen.push(lecture.digest());
      expect(lecture.store.time()).toBe(plan.steps[n].time);
    }
    lecture.session.controls.next();
    expect(lecture.index()).toBe(plan.steps.length - 1);
    for (let n = plan.steps.length - 2; n >= 0; n--) {
      lecture.session.controls.back();
      arrive();
      expect([lecture.index(), lecture.digest()]).toEqual([n, seen[n]]);
    }
    lecture.session.controls.back();
    expect(lecture.index()).toBe(0);
  });

  test.each(sampleUnlessFull([...LECTURE_EDITIONS, ...TOURS.map(({ id }) => id)], 1))(
    'quick presses show every caption of %s in order, stop at its questions, and never take it off script',
    async (id) => {
      const plan = await chapterPlan(id);
      for (const pause of [200, 1200]) {
        const { session, page } = begin(plan, `#lecture=${id}`);
        const shown = [0];
        const restedAt = new Set([0]);
        for (let presses = 0; presses < 2 * plan.steps.length; presses++) {
          session.controls.next();
          for (let passed = 0; passed < pause; passed += 100) page.pass(100);
          const { place, improvised } = session.state();
          const caption = announcedIndex(plan.steps, place) ?? place.index;
          expect(improvised, plan.steps[caption].id).toBe(false);
          if (caption !== shown.at(-1)) shown.push(caption);
          if (place.goal === null) restedAt.add(place.index);
        }
        expect(shown).toEqual([...plan.steps.keys()]);
        expect(plan.steps.filter(({ isQuestion }, n) => isQuestion && !restedAt.has(n)).map(({ id }) => id)).toEqual(
          [],
        );
      }
    },
  );

  test('a press just as an answer appears leaves it on the screen', async () => {
    const plan = await chapterPlan('second-lecture');
    const { session, page, index } = begin(plan, '#lecture=second-lecture&cue=tour-2-forgets');
    const answer = index() + 1;
    session.controls.next();
    while (index() < answer) page.pass(100);
    session.controls.next();
    expect(session.state().place).toEqual({ index: answer, goal: null });
    session.controls.next();
    expect(index()).toBe(answer + 1);
  });

  test('on the way into another scene, a reload opens that slide, and a crash goes off script', async () => {
    const plan = await chapterPlan('second-lecture');
    const { session, store, page, reload } = begin(plan, '#lecture=second-lecture&cue=tour-2-overlap');
    session.controls.next();
    for (let n = 0; n < 12; n++) page.pass(100);
    const goal = session.state().place.goal!;
    expect(reload().session.state()).toMatchObject({ place: { index: goal }, side: 0, improvised: false });
    store.act({ type: 'crash', server: 2 });
    expect(session.state().improvised).toBe(true);
  });

  test('it plays to the next step and pauses exactly there', async () => {
    const plan = await chapterPlan('log-replication');
    const lecture = begin(plan, '#lecture=log-replication&cue=redirect');
    lecture.session.controls.next();
    for (let n = 0; n < 400 && lecture.session.state().place.goal !== null; n++) lecture.page.pass(16);
    expect(lecture.store.getState().playback.playing).toBe(false);
    expect(lecture.store.time()).toBe(plan.steps[3].time);
  });

  test('the presenter window keeps its name in later chapters, so that the browser reuses it', () => {
    const names = ['abc', 'abc-turn1'].flatMap((channel) => {
      const lecture = begin(own, `${ownAddress}&with=${channel}`);
      lecture.session.controls.presenter();
      return lecture.around.windows;
    });
    expect(names).toEqual(['raftarium-presenter-abc', 'raftarium-presenter-abc']);
  });

  test('a press on the black screen only brings the picture back', () => {
    const lecture = begin(own, ownAddress);
    lecture.session.controls.black();
    lecture.session.controls.next();
    expect([lecture.session.state().show.black, lecture.index()]).toEqual([false, 0]);
    lecture.session.controls.close();
    expect(lecture.index()).toBe(0);
  });
});

describe('bookmarks', () => {
  test('are presented in their order, whatever their time', () => {
    const lecture = begin(own, ownAddress, { reduced: true });
    const times = [lecture.store.time()];
    for (let n = 0; n < 2; n++) {
      lecture.session.controls.next();
      times.push(lecture.store.time());
    }
    expect(times).toEqual([700_000, 200_000, 400_000]);
    expect(own.steps.map(({ name }) => name)).toEqual(['Later', 'And this after it.', 'Last']);
  });

  test('may be missing: steps are generated, a little beyond what was seen', async () => {
    const run = createRaftRun(1);
    const end = automaticStepsEndTime(run, 2 * SECOND);
    const trace = createTrace(run);
    extendTrace(trace, end);
    const plan = lecturePlanOfMoments(run, 'Mine', await loadGeneratedSteps(run, trace.marks, [0, end], 'en'));
    const times = plan.steps.map(({ time }) => time);
    expect(end).toBeGreaterThan(2 * SECOND);
    expect(times[0]).toBe(0);
    const elected = trace.marks.find(({ type }) => type === 'leader');
    expect(times[1]).toBeGreaterThanOrEqual(elected!.at);
    expect(plan.steps[1].sentence.text).toContain(`S${elected!.server} wins term 1`);
  });
});

describe('the current step follows the play head', () => {
  const inOrder = { ...marked, bookmarks: marked.bookmarks?.toSorted((a, b) => a.at - b.at) };
  const plan = lecturePlanOfBookmarks(inOrder, 'Mine', (name) => name);
  const address = `#lecture=own&run=${encodeRun(inOrder)}`;

  test('during playback and after seeking', () => {
    const { session, store, page, index } = begin(plan, address);
    store.setRate(1);
    store.play();
    for (let n = 0; n < 99 && store.time() < 750_000; n++) {
      page.pass(16);
      expect(index()).toBe(slideIndexAt(plan.steps, store.time()));
    }
    expect([index(), session.state().place.goal]).toEqual([2, null]);
    store.pause();
    for (const time of [450_000, 200_000, 900_000, 399_999]) {
      store.seek(time);
      page.pass(16);
      expect(index()).toBe(slideIndexAt(plan.steps, time));
    }
    session.controls.next();
    session.controls.next();
    expect([index(), store.time()]).toEqual([1, 400_000]);
  });

  test('back rewinds to the step that the play head has passed', () => {
    const { session, store, page } = begin(plan, address);
    store.seek(300_000);
    page.pass(16);
    session.controls.back();
    for (let n = 0; n < 25; n++) page.pass(16);
    expect(store.time()).toBeGreaterThan(200_000);
    expect(store.time()).toBeLessThan(300_000);
    for (let n = 0; n < 25; n++) page.pass(16);
    expect([session.state().place, store.time()]).toEqual([{ index: 0, goal: null }, 200_000]);
  });

  test('a crash on the way to a step stays, on the slide whose caption is showing', () => {
    const { session, store, page } = begin(plan, address);
    session.controls.next();
    for (let n = 0; n < 50; n++) page.pass(16);
    store.act({ type: 'crash', server: 3 });
    for (let n = 0; n < 600; n++) page.pass(16);
    expect(session.state()).toMatchObject({ place: { index: 1, goal: null }, improvised: true });
    session.controls.undo();
    expect(session.state()).toMatchObject({ place: { index: 1, goal: null }, side: 0, improvised: false });
  });

  test('when the lecture starts in the middle of the run', () => {
    const from = (t: number) => {
      const { index, store } = begin(plan, `${address}&t=${t}`);
      return [index(), store.time()];
    };
    expect(from(450)).toEqual([1, 450_000]);
    expect(from(5000)).toEqual([2, 5_000_000]);
    // There is nothing to present before the first step, so it starts there.
    expect(from(100)).toEqual([0, 200_000]);
  });

  test('in presentation order, even if that differs from the order in time', () => {
    const { steps } = own;
    expect(steps.map(({ time }) => time)).toEqual([700_000, 200_000, 400_000]);
    expect([300_000, 800_000].map((time) => stepIndexAt(steps, 1, time))).toEqual([1, 2]);
    expect([650_000, 750_000].map((time) => stepIndexAt(steps, 0, time))).toEqual([0, 0]);
    expect([300_000, 100_000].map((time) => stepIndexAt(steps, 2, time))).toEqual([1, 0]);
  });
});

test('a run still matches the plan without its bookmarks', () => {
  const lecture = begin(own, ownAddress, { reduced: true });
  lecture.store.openRun(withBookmarks(marked, []), 200_000);
  expect(lecture.session.state().improvised).toBe(false);
  lecture.store.act({ type: 'crash', server: 3 });
  expect(lecture.session.state().improvised).toBe(true);
});

test('a window stays on script when the next slide’s run arrives before its position', async () => {
  const plan = await chapterPlan('second-lecture');
  const { store, session, index } = begin(plan, '#lecture=second-lecture&cue=tour-2-overlap');
  store.openRun(structuredClone(plan.steps[index() + 1].run), 0);
  expect(session.state().improvised).toBe(false);
});

test('it reaches a step without animation frames', () => {
  const lecture = begin(own, `${ownAddress}&cue=2`);
  lecture.session.controls.next();
  lecture.page.setHidden(true);
  lecture.session.look();
  expect(lecture.session.state().place).toEqual({ index: 1, goal: 2 });
  lecture.store.seek(450_000);
  lecture.session.look();
  expect([lecture.session.state().place, lecture.store.time()]).toEqual([{ index: 2, goal: null }, 400_000]);
});

describe('a reload during the lecture', () => {
  test('restores the exact instant between steps, the screen and the timer', () => {
    const lecture = begin(own, `${ownAddress}&cue=2`);
    lecture.session.controls.next();
    for (let n = 0; n < 40; n++) lecture.page.pass(16);
    lecture.store.pause();
    lecture.session.controls.qr();
    const again = lecture.reload();
    expect(again.digest()).toBe(lecture.digest());
    expect(again.store.time()).toBe(lecture.store.time());
    expect(again.store.time()).toBeGreaterThan(200_000);
    expect(again.index()).toBe(1);
    expect(again.session.state().show).toEqual(lecture.session.state().show);
    expect(again.session.state().timer.since).toBe(lecture.session.state().timer.since);
  });

  test('restores the improvised run and the way back to the plan', () => {
    const lecture = begin(own, ownAddress, { reduced: true });
    lecture.session.controls.next();
    const planned = lecture.digest();
    lecture.store.act({ type: 'crash', server: 3 });
    lecture.store.seek(300_000);
    expect(lecture.session.state().improvised).toBe(true);
    const again = lecture.reload();
    expect(again.digest()).toBe(lecture.digest());
    expect(again.session.state().improvised).toBe(true);
    again.session.controls.back();
    expect([again.index(), again.digest(), again.session.state().improvised]).toEqual([1, planned, false]);
    again.session.controls.next();
    again.session.controls.next();
    expect(again.store.time()).toBe(400_000);
  });

  test('ignores invalid history state', () => {
    const savedState = { lecture: { show: { black: 'yes', focus: 77, qr: false }, timer: { since: -1 } } };
    const lecture = begin(own, `${ownAddress}&cue=77&t=900000`, { savedState });
    expect(lecture.session.state()).toMatchObject({ show: { black: false, focus: null }, timer: { since: null } });
    expect(lecture.store.time()).toBe(700_000);
  });
});

describe('a link to a generated lecture', () => {
  const run = createRaftRun(7);
  const generated = (...times: number[]) =>
    lecturePlanOfMoments(
      run,
      '',
      times.map((ms) => ({ at: ms * 1000, name: '' })),
    );
  const plan = generated(0, 200, 400, 700);
  const address = `#lecture=own&run=${encodeRun(run)}&until=1000`;

  test.each([
    ['cue=9&t=400', 2, 400_000],
    ['cue=5&t=950', 3, 950_000],
    ['cue=1&t=450', 2, 450_000],
    ['cue=4&t=399.999', 1, 399_999],
    ['cue=2', 1, 200_000],
  ])('goes by its time, however the slides were counted: %s', (fields, slide, time) => {
    const { index, store, around } = begin(plan, `${address}&${fields}`);
    expect([index(), store.time()]).toEqual([slide, time]);
    expect(parseLectureAddress(around.address)).toMatchObject({ stepId: String(slide + 1), time });
  });

  test.each([
    ['the same', plan, '3'],
    ['fewer', generated(0, 400, 700), '2'],
    ['more', generated(0, 100, 200, 300, 400, 700), '5'],
  ])('keeps a what-if and the slide that it began on, with %s slides', (_, earlier, cue) => {
    const lecture = begin(earlier, `${address}&cue=${cue}`, { reduced: true });
    lecture.store.act({ type: 'crash', server: 3 });
    lecture.store.seek(900_000);
    lecture.page.pass(16);
    const again = begin(plan, lecture.around.address);
    expect([again.index(), again.store.time(), again.session.state().improvised]).toEqual([2, 900_000, true]);
  });
});

describe('overlays', () => {
  test('drawings are limited in size and erased at the next step', () => {
    const lecture = begin(own, ownAddress, { reduced: true });
    for (let n = 0; n < 300; n++) lecture.session.draw([[n, n]], true);
    expect(lecture.session.state().ink.length).toBe(200);
    lecture.session.draw(
      [
        [0, 0],
        [9, 9],
      ],
      false,
    );
    expect(polylinePath(lecture.session.state().ink[199])).toBe('M0,0L9,9');
    expect(LECTURE_SYNC_PARSERS.ink(lecture.session.state().ink)).toBeDefined();
    lecture.session.controls.next();
    expect(lecture.session.state().ink).toEqual([]);
  });

  test('the selected server or the leader can be enlarged', () => {
    const lecture = begin(own, ownAddress, { reduced: true });
    const leader = lecture.store.frame().servers.find(({ role }) => role === 'leader')?.id;
    lecture.session.controls.focus();
    expect(lecture.session.state().show.focus).toBe(leader);
    lecture.session.controls.focus();
    lecture.store.select({ type: 'server', id: 2 });
    lecture.session.controls.focus();
    expect(lecture.session.state().show.focus).toBe(2);
  });

  test('are validated when they come from another window', async () => {
    await fc.assert(
      fc.property(fc.anything(), (value) => {
        for (const read of Object.values(LECTURE_SYNC_PARSERS)) read(value);
      }),
    );
    const show = { black: true, focus: 3, qr: false, polls: { 'near-tie.1': { round: 2, isOpen: true } } };
    expect(parseLectureOverlays({ ...show, more: 1 })).toEqual({ ...show, hands: {} });
    const hands = { 'near-tie.1': [[[3, 0, 12]]] };
    expect(parseLectureOverlays({ ...show, hands })).toEqual({ ...show, hands });
    expect(parseLectureOverlays({ ...show, hands: { x: [[['3']]] } })).toEqual({ ...show, hands: { x: [] } });
    expect(LECTURE_SYNC_PARSERS.place({ index: 2, goal: 'x' })).toBeUndefined();
    expect(LECTURE_SYNC_PARSERS.ink([[[0, 1e9]]])).toBeUndefined();
    expect(LECTURE_SYNC_PARSERS.laser([1, 2, 3])).toBeUndefined();
  });

  test('can be changed by another window, like the position; the next step erases them', () => {
    const lecture = begin(own, ownAddress, { reduced: true });
    const { session } = lecture;
    session.applyOverlays({ show: { ...NO_LECTURE_OVERLAYS, black: true, focus: 2 }, ink: [[[1, 2]]], laser: [5, 6] });
    expect(session.state()).toMatchObject({ show: { black: true, focus: 2 }, ink: [[[1, 2]]], laser: [5, 6] });
    session.follow({ index: 0, goal: 1 });
    expect(session.state().ink).toEqual([[[1, 2]]]);
    session.follow({ index: 1, goal: null });
    expect([session.state().ink, lecture.index()]).toEqual([[], 1]);
    // The time hasn't moved, because `follow` leaves the store to be synced separately.
    expect(lecture.store.time()).toBe(700_000);
  });

  test('use coordinates relative to the picture', () => {
    expect(slidePointUnderPointer({ left: 100, top: 50, width: 500, height: 281 }, 350, 190.5)).toEqual([500, 281]);
    expect(slidePointUnderPointer({ left: 0, top: 0, width: 1000, height: 562 }, -5, 9999)).toEqual([0, 562]);
    expect(polylinePath([])).toBe('');
    expect([0, 61_000, 3_725_000, -5].map(formatElapsed)).toEqual(['00:00', '01:01', '1:02:05', '00:00']);
  });
});

test('polls and hands last as long as the sitting of the class', () => {
  const { session } = begin(own, ownAddress);
  session.setHands('healing.1', [[[1, 2]]]);
  session.enterSitting('code.1');
  session.setPoll('healing.1', { round: 1, isOpen: true });
  session.closePolls();
  session.enterSitting('code.1');
  expect(session.state().show).toMatchObject({
    hands: { 'healing.1': [[[1, 2]]] },
    polls: { 'healing.1': { round: 1, isOpen: false } },
  });
  session.enterSitting('code.2');
  expect([session.state().show.hands, session.state().show.polls]).toEqual([{}, {}]);
});

test('a new sitting of the class forgets the wrong choice of the one before', async () => {
  const plan = await chapterPlan('tour');
  const question = plan.steps.findIndex(({ id }) => id === 'lacks');
  const wrong = plan.steps[question].question!.options.findIndex(({ correct }) => !correct);
  const { session } = begin(plan, '#lecture=tour&cue=lacks', { reduced: true });
  session.enterSitting('code.1');
  session.choose(wrong);
  session.enterSitting('code.1');
  expect(session.state().place).toMatchObject({ index: question + 1, turn: { detour: wrong } });
  session.enterSitting('code.2');
  expect(session.state().place).toEqual({ index: question, goal: null });
});

test('an edit moves both windows to the same new channel, with their roles, polls, and timer', async () => {
  const [audience, presenter] = ['', '&role=presenter'].map((role) => begin(own, `${ownAddress}&with=edits${role}`));
  await vi.waitUntil(() => presenter.session.state().others !== 'none', 20_000);
  presenter.session.setPoll('healing.1', { round: 1, isOpen: true });
  presenter.session.openEdited('#lecture=named&steps=abc&cue=3');
  presenter.store.seek(1);
  await vi.waitUntil(() => audience.around.address.includes('named'), 20_000);
  expect(audience.around.address).toBe('#lecture=named&steps=abc&cue=3&with=edits-turn1');
  expect(presenter.around.address).toBe(`${audience.around.address}&role=presenter`);
  expect(audience.around.state).toMatchObject({
    lecture: { show: { polls: { 'healing.1': { isOpen: true } } }, timer: presenter.session.state().timer },
  });
});

test('a lecture that has ended stays on screen until the next one loads, and tells other windows nothing', async () => {
  const [audience, presenter] = ['', '&role=presenter'].map((role) => begin(own, `${ownAddress}&with=ended${role}`));
  await vi.waitUntil(() => presenter.session.state().others !== 'none', 20_000);
  audience.session.dispose();
  audience.session.setPhones('elsewhere');
  audience.session.enterSitting('second');
  audience.session.point(null);
  audience.session.controls.next();
  await vi.waitUntil(() => presenter.session.state().others === 'none', 20_000);
  expect(presenter.session.state()).toMatchObject({ phones: null, place: { index: 0, goal: null } });
});

test('Undo takes back the presenter’s actions and never the slide’s, even after a reload', async () => {
  const lecture = begin(await chapterPlan('tour'), '#lecture=tour&cue=committed', { reduced: true });
  const scripted = lecture.digest();
  lecture.store.act({ type: 'crash', server: 2 });
  lecture.store.pause();
  for (const { session, digest } of [lecture.reload(), lecture]) {
    expect(session.state().improvised).toBe(true);
    session.controls.undo();
    session.controls.undo();
    expect([session.state().improvised, digest()]).toEqual([false, scripted]);
  }
});

test('Undo takes back an action that the other window added to a chapter’s scenario', async () => {
  const { store, session } = begin(await chapterPlan('leader-election'), '#lecture=leader-election', { reduced: true });
  store.act({ type: 'crash', server: 2 });
  const { run, scenario } = store.getState().session;
  store.openRun(run, store.time(), scenario);
  expect([session.state().improvised, store.getState().session.undoable]).toEqual([true, true]);
  session.controls.undo();
  expect(session.state().improvised).toBe(false);
});

describe('a move by hand on a slide', () => {
  const sandboxRun = withRecordedAction(createRaftRun(3), SECOND, { type: 'crash', server: 5 });
  const moments = [0, 2 * SECOND].map((at) => ({ at, name: '' }));
  const talk = (store: AppStore, server: number, to: number) =>
    expect(store.act({ type: 'talk', server, to }).ok).toBe(true);

  test.each([
    ['a tour', () => chapterPlan('tour'), 'confirm'],
    ['the start of a run', async () => lecturePlanOfMoments(sandboxRun, '', moments), '1'],
    ['a run with the sandbox’s moves', async () => lecturePlanOfMoments(sandboxRun, '', moments), '2'],
  ])('gets one Undo after a reload, in %s', async (_, load, id) => {
    const plan = await load();
    const first = begin(plan, `#lecture=tour&cue=${id}`, { reduced: true });
    const slide = plan.steps[first.index()];
    expect([slide.id, readersLastMove(slide.run)]).toEqual([id, undefined]);
    talk(first.store, 2, 3);
    const once = encodeRun(first.store.getState().session.run as Run);
    talk(first.store, 2, 1);
    const second = first.reload();
    second.session.controls.undo();
    expect(encodeRun(second.store.getState().session.run as Run)).toBe(once);
    const third = second.reload();
    third.session.controls.undo();
    expect([third.session.state().improvised, third.store.time()]).toEqual([false, slide.time]);
  });
});

describe('the preview of Next', async () => {
  const plan = await chapterPlan('45-minutes-core');
  const questions = plan.steps.filter(({ question }) => question?.turn);
  const sitting = { number: 1, answers: 0, status: 'running' };
  const desk = { outage: null, sitting, votes: {}, steering: { question: null } } as LecturerState;
  const keys = fc.constantFrom(
    'next',
    'next',
    'next',
    'back',
    'again',
    'black',
    'qr',
    'crash',
    'wrong',
    'hands',
    'wait',
  );

  test('agrees with what Next then does, after any keys', async () => {
    const property = fc.property(
      fc.constantFrom(...questions),
      fc.boolean(),
      fc.boolean(),
      fc.array(keys, { minLength: 10 }),
      ({ id, question, poll }, reduced, hasClass, pressed) => {
        const { session, store, page } = begin(plan, `#lecture=45-minutes&cue=${id}`, { reduced });
        session.divert(() => pollMoveOf(session, hasClass ? desk : null));
        const wrong = question!.options.findIndex(({ correct }) => !correct);
        const look = () => {
          const { place, show, improvised } = session.state();
          const slide = session.plan.steps[place.goal ?? place.index];
          return { slide, ...show, improvised, isOpen: show.polls[slide.poll?.question ?? '']?.isOpen === true };
        };
        for (const key of pressed) {
          const [move, before] = [session.nextMove(), look()];
          if (key === 'crash') store.act({ type: 'crash', server: 2 });
          else if (key === 'wrong') session.choose(wrong);
          else if (key === 'hands')
            session.setHands(poll!.question, [[question!.options.map((_, i) => Number(i === wrong))]]);
          else if (key === 'wait') for (let frame = 0; frame < 30; frame++) page.pass(50);
          else session.controls[key]();
          if (key !== 'next') continue;
          const after = look();
          const isKept = {
            slide:
              move.type === 'slide' &&
              after.slide.id === move.slide.id &&
              after.slide.sentence.text === move.slide.sentence.text,
            choice:
              move.type === 'choice' &&
              before.slide.poll?.parts[0].choices[session.state().place.turn?.tried.at(-1) ?? -1] === move.choice,
            unblank: before.black && !after.black,
            hideQr: before.qr && !after.qr,
            openVote: !before.isOpen && after.isOpen,
            closeVote:
              Object.values(after.polls).filter((one) => one?.isOpen).length <
              Object.values(before.polls).filter((one) => one?.isOpen).length,
            consequence: after.improvised && after.isOpen === before.isOpen,
            write: store.getState().session.run.actions.at(-1)?.action.type === 'clientRequest',
            lecture: before.improvised && !after.improvised,
            end: after.slide === plan.steps.at(-1),
            askAboutClass: false,
          };
          expect(isKept[move.type], move.type).toBe(true);
        }
      },
    );
    await fc.assert(property, { numRuns: runsOf(120) });
  });

  test('after a wrong answer has played, names the question that it rewinds to', () => {
    const [{ id, question, sentence }] = questions;
    const { session } = begin(plan, `#lecture=45-minutes&cue=${id}`, { reduced: true });
    session.choose(question!.options.findIndex(({ correct }) => !correct));
    expect(session.nextMove()).toMatchObject({ type: 'slide', slide: { id, sentence } });
  });
});

test('playing a wrong answer never counts as leaving the lecture, in either window', async () => {
  const plan = await chapterPlan('45-minutes');
  for (const { id, question } of plan.steps) {
    for (const [option, { run, time }] of Object.entries(question?.turn?.detours ?? {})) {
      const [chooser, follower] = [1, 2].map(() => begin(plan, `#lecture=45-minutes&cue=${id}`, { reduced: true }));
      let hasLeft = false;
      for (const { session } of [chooser, follower]) session.subscribe(() => (hasLeft ||= session.state().improvised));
      chooser.session.choose(Number(option));
      // The other window can get the run before the position.
      follower.store.show(run, time);
      expect(hasLeft, id).toBe(false);
    }
  }
});
