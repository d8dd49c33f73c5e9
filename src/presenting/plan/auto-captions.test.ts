import { expect, test } from 'vitest';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { createLecture } from '../../engine/share/lecture-file';
import { type Action, type AnyRun, createRaftRun, withBookmarks } from '../../engine/sim';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { directing } from '../../testing/runs/acted-runs';
import { parseLectureAddress } from '../lecture-address';
import { lectureStepOfRun } from './create-lecture-steps';
import { loadCustomLecturePlan } from './custom-lecture-plan';
import { slideIndexAt } from './lecture-plan';
import { loadLecturePlan } from './load-plan';

const context = { texts: loadAllTextsSync('en'), links: { decodeRun: decodeAnyRun } };

const talk = (server: number, to: number): Action => ({ type: 'talk', server, to });
const ELECTION = [talk(1, 2), talk(1, 3)];
const WRITE: Action[] = [{ type: 'submit', server: 1, operation: { type: 'put', key: 'x', value: 'jam' } }, talk(1, 2)];
const TAKEOVER: Action[] = [{ type: 'crash', server: 1 }, talk(5, 3), talk(5, 3), talk(5, 4)];

/** The run, and the time at which each group of moves ended. */
function act(...groups: Action[][]) {
  const store = directing(createRaftRun(1), 0);
  const times = groups.map((moves) => {
    for (const move of moves) expect(store.act(move).ok).toBe(true);
    // The next move happens at the playhead, so it's already part of that instant's picture.
    return store.time() - 1;
  });
  return { run: store.getState().session.run, times };
}

async function presented(run: AnyRun) {
  const address = parseLectureAddress(`#lecture=own&run=${encodeAnyRun(run)}`)!;
  return (await loadLecturePlan(address, context.texts, context.links))!.plan.steps;
}

async function added(run: AnyRun, times: number[]) {
  const lecture = createLecture(
    '',
    times.map((at) => lectureStepOfRun(run, at)),
  );
  return (await loadCustomLecturePlan(lecture, context)).steps;
}

test('a hand-directed slide says what its own moves led to, however it was made', async () => {
  const { run, times } = act(ELECTION, WRITE, TAKEOVER);
  const marked = withBookmarks(
    run,
    times.map((at) => ({ at, name: '', caption: '', notes: '' })),
  );
  const expected = [/^S1 wins term 1/, /jam.* to S2/, /S5 wins term 2/].map((one) => expect.stringMatching(one));
  const [saved, bookmarked, generated] = [await added(run, times), await presented(marked), await presented(run)];
  expect(saved.map(({ sentence }) => sentence.text)).toEqual(expected);
  expect(bookmarked.map(({ sentence }) => sentence.text)).toEqual(expected);
  expect(bookmarked.map(({ id, time }) => [id, time])).toEqual(times.map((at, i) => [`${i + 1}`, at]));
  expect(generated.map(({ sentence }) => sentence.text)).toEqual(expect.arrayContaining(expected));
  // S opens the lecture at the playhead.
  const opened = times.map((at) => generated[slideIndexAt(generated, at)].sentence.text);
  expect(opened).toEqual(saved.map(({ sentence }) => sentence.text));
});

test('a lecture goes on where the captioned steps stop', async () => {
  const { run, times } = act(ELECTION, [{ type: 'addServer' }], TAKEOVER);
  const generated = await presented(run);
  expect(generated[1].sentence.text).toMatch(/^S1 wins term 1/);
  expect(generated.filter(({ time }) => time > times[1] && time <= times[2]).length).toBeGreaterThan(1);
  const [{ sentence }] = await added(run, [times[2]]);
  expect(sentence.text).toMatch(/S5.*leader|S5 wins/);
});
