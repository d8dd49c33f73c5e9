import { expect, test } from 'vitest';
import { READY_LECTURES } from '../../content/tours/catalog';
import { decodeRun, encodeRun } from '../../engine/share/run-link';
import { type Action, lastActionTime, type Run, SECOND, withMove, withRecordedAction } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { minorityPartition } from '../../engine/trace/minority-partition';
import { leadersOf } from '../../engine/trace/reach';
import { createTrace } from '../../engine/trace/trace-operations';
import { LECTURE_TEXTS } from '../../i18n';
import { traceOfStep } from '../../steps/step-stage';
import { expectGolden } from '../../testing/golden';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import type { SlideStep } from '../plan/lecture-plan';
import { loadStoryPlan } from '../plan/story-plan';
import { captionOfMoment } from './moment-caption';
import { momentsOf, nextConsequence } from './what-if';

const { whatIf: texts } = await LECTURE_TEXTS.load('en');
const plans = await Promise.all(READY_LECTURES.map((id) => loadStoryPlan(id, 'en')));
const frameOf = (slide: SlideStep) => frameAt(traceOfStep(slide), slide.time);
const slides = plans.flatMap((plan) => plan!.steps).filter(({ heading }) => heading === undefined);
const membershipSlides = slides.slice(slides.findIndex(({ id }) => id === 'tour-3-swap'));
const crashLeader = (frame: Frame): Action => ({ type: 'crash', server: leadersOf(frame)[0].id });

/** Changes a slide, and presses Next until it would return to the lecture. */
function playOut(slide: SlideStep, change: (frame: Frame) => Action) {
  const changed = withMove(slide.run as Run, slide.time + 1, [change(frameOf(slide))]);
  let next: { run: Run; until: number } | null = { run: changed, until: lastActionTime(changed) };
  const stops = [];
  while (next !== null && stops.length < 30) {
    const { run, until }: { run: Run; until: number } = next;
    const moment = momentsOf(run, slide, slides).findLast(({ at }) => at <= until)!;
    stops.push({ ...moment, run, caption: captionOfMoment(moment, slide, texts) });
    next = nextConsequence(run, slide, slides, until);
  }
  return stops;
}

const playFrom = (id: string, change: (frame: Frame) => Action) =>
  playOut(slides.find((one) => one.id === id)!, change);
const typesOf = (stops: ReturnType<typeof playOut>) => stops.flatMap(({ says }) => says.map(({ type }) => type));

test('an entry that reached a majority before the crash commits with the next write', () => {
  const stops = playFrom('tour-confirm', crashLeader);
  expect(typesOf(stops).join(' ')).toBe('crash timeout elected inherited appends replicates commits settled survives');
  expect(stops[7].caption).toContain(texts.says.survives({ entry: '“rice”', earlier: '“tea”' }));
  const [leader] = leadersOf(frameAt(createTrace(stops[3].run), stops[3].at));
  expect([leader.log.index, leader.commitIndex]).toEqual([1, 0]);
  expect(stops[6].caption).toBe(
    texts.says.commits({ server: leader.id, entry: '“rice”', earlier: '“tea”', isJoint: false, endsJoint: false }),
  );
});

test('an entry that the old leader committed is still acknowledged, and is never called uncommitted', () => {
  expect(typesOf(playFrom('tour-committed', crashLeader))).toEqual([
    'crash',
    'replyArrives',
    'timeout',
    'elected',
    'settled',
    'survives',
  ]);
});

test('an entry that only the old leader has can be overwritten', () => {
  expect(typesOf(playFrom('tour-log', minorityPartition)).slice(-2)).toEqual(['twoLeaders', 'leftover']);
});

test('without a leader, the ending still says whether the write committed', () => {
  expect(typesOf(playFrom('tour-wins', crashLeader)).slice(-2)).toEqual(['tooFewUp', 'survives']);
  expect(typesOf(playFrom('tour-2-own-term', crashLeader)).slice(-2)).toEqual(['tooFewUp', 'undecided']);
});

test('on a membership slide, the captions follow the change', () => {
  const changes: Record<string, (frame: Frame) => Action> = {
    'crash the leader': crashLeader,
    'crash S1': () => ({ type: 'crash', server: 1 }),
    partition: minorityPartition,
    heal: () => ({ type: 'heal' }),
  };
  const lines = membershipSlides
    .filter(({ id }) => /-(swap|old-list|catch-up|joint|joint-commits)$/.test(id))
    .flatMap((slide) =>
      Object.entries(changes).flatMap(([name, change]) => [
        `== ${slide.id}: ${name}`,
        ...playOut(slide, change).map(({ caption }) => caption),
      ]),
    );
  expectGolden('words/membership-what-ifs', lines.join('\n'));
});

/** The leaders that can commit a new write. */
function serversThatCommit(run: Run, at: number): number[] {
  return frameAt(createTrace(run), at).servers.flatMap(({ id, role }) => {
    if (role !== 'leader') return [];
    const operation = { type: 'put', key: 'probe', value: '1' } as const;
    const probed = withRecordedAction(run, at + 1, { type: 'clientRequest', client: 1, operation, to: id, once: true });
    return frameAt(createTrace(probed), at + SECOND).servers[id - 1].values.has('probe') ? id : [];
  });
}

test.each([
  ['crashing the leader', crashLeader],
  ['partitioning the network', minorityPartition],
])('%s reaches a true outcome from every slide that has a leader', (_, change) => {
  const led = slides.filter((slide) => leadersOf(frameOf(slide)).length > 0);
  expect(led.length).toBeGreaterThan(100);
  for (const slide of sampleUnlessFull(led, 20)) {
    const stops = playOut(slide, change);
    const { run, at, says } = stops[stops.length - 1];
    const [outcome] = says;
    expect.soft(stops.length, slide.id).toBeLessThan(16);
    expect.soft(decodeRun(encodeRun(run)).ok, slide.id).toBe(true);
    if (membershipSlides.includes(slide)) expect.soft(says.at(-1)?.type, slide.id).toMatch(/^change/);
    else if (frameOf(slide).servers.some(({ log }) => log.command.type === 'client'))
      expect.soft(says.at(-1), slide.id).toHaveProperty('entry');
    if (run.config.options.off.length > 0) continue;
    expect.soft(['settled', 'twoLeaders', 'tooFewUp', 'noMajority', 'oneMajority'], slide.id).toContain(outcome.type);
    const isWorking = outcome.type === 'settled' || outcome.type === 'twoLeaders';
    const able = serversThatCommit(run, isWorking ? at : at + SECOND);
    expect.soft(able, slide.id).toEqual(isWorking ? [outcome.server] : []);
  }
});
