import { expect, test } from 'vitest';
import { compileScenario } from '../../engine/scenario-text';
import { decodeRun, encodeRun } from '../../engine/share/run-link';
import { type Action, SECOND, withRecordedAction } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { assert } from '../../engine/utils';
import { dareText } from '../../i18n/en/explanations/dare';
import { ordinaryRun } from '../../site/chapters/hand-over';
import { actionsOfDare, dareAt } from './dare';

/** A reader who gets a scene's cluster through its link, and waits after each move. */
function takeOver(servers: number) {
  const scene = compileScenario(
    `servers ${servers}\nS2: leader, term 1\nwrite x←tea at S2\nwrite x←milk at S2, only to nobody`,
  );
  assert(scene.ok, 'the scene runs');
  const read = decodeRun(
    encodeRun(ordinaryRun({ run: scene.value.run, time: scene.value.end, words: { tea: 'plums' } })),
  );
  assert(read.ok, 'the link opens');
  let run = read.value;
  let time = 1000;
  const frame = () => frameAt(createTrace(run), time);
  const dare = () => {
    const found = dareAt(createTrace(run), frame());
    assert(found !== null, 'no word was lost before');
    return found;
  };
  const act = (...actions: Action[]) => {
    for (const action of actions) run = withRecordedAction(run, ++time, action);
    time += 2 * SECOND;
    return dareText(dare())[0];
  };
  return { frame, act, press: () => act(...actionsOfDare(dare(), frame())) };
}

test.each([3, 5])('with %i servers a word survives, until the offered rule is off', (servers) => {
  const { act, press } = takeOver(servers);
  expect(act()).toMatch(/Can you make it lose/);
  expect(act({ type: 'crash', server: 2 })).toBe('“plums” survived a crash.');
  act({ type: 'restart', server: 2 });
  expect(act({ type: 'isolate', server: 1 }, { type: 'crash', server: 1 })).toBe(
    '“plums” survived two crashes and a cut.',
  );
  expect(press()).toMatch(/bring all servers back/);
  expect(press()).toMatch(/Let a follower miss/);
  expect(press()).toMatch(/^Send a word/);
  const operation = { type: 'put', key: 'x', value: 'figs' } as const;
  expect(act({ type: 'clientRequest', client: 1, operation, to: null })).toMatch(/^“figs” is committed/);
  expect(press()).toMatch(/^You did it: “figs”/);
});

test('the cluster has no open request, and takes a new member at once', () => {
  const { act, frame } = takeOver(3);
  expect(frame().clients[0].pending).toEqual([]);
  act({ type: 'addServer' }, { type: 'changeMembers', server: 2, voters: [1, 2, 3, 4], joint: false });
  expect(frame().servers[3].membership).toBe('voter');
});
