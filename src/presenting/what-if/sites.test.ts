import { expect, test } from 'vitest';
import { runToTakeOver } from '../../activities/reader/take-over';
import { compileScenario, lessonOfRun } from '../../engine/scenario-text';
import { scenarioOfTable } from '../../engine/scenario-text/from-run/print-scene';
import { type AnyRun, handOver, pairsOf, type Run, roundTripBetween, SECOND, withMove } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { threeSites } from '../../figure/live-cluster';
import { siteMovesAt } from '../../steps/cluster-actions';
import { storyOfLesson } from '../../steps/lesson-story';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { momentsOf, nextConsequence } from './what-if';

const lesson = lessonOrThrow(`${threeSites(['Virginia', 'Ohio', 'Oregon'])}\n> Go.\nelect S1\nwrite x=1`);
const story = storyOfLesson(lesson);
const slide = story.steps.at(-1)!;
const sites = lesson.scenes[0].run.config.sites!;
const frameOf = (run: AnyRun, time: number) => frameAt(createTrace(run as Run), time);

function roundTripsIn(run: AnyRun) {
  const { network } = frameOf(run, slide.time + SECOND);
  return pairsOf((run as Run).config.sites).map(
    ({ one, other }) => roundTripBetween(network, sites[one], sites[other]).max / 1000,
  );
}

test('Take over keeps the round trips', () => {
  expect(roundTripsIn(runToTakeOver(story, slide, slide.time).run)).toEqual([12, 70, 50]);
});

test('a scenario that was taken over at its end still has its steps', () => {
  expect(lessonOfRun(handOver(slide.run, slide.time).run)?.text).toBe(lesson.text);
});

test('a what-if keeps the round trips, and names the site that crashes', () => {
  const [crash] = siteMovesAt(createTrace(slide.run as Run), frameOf(slide.run, slide.time), 0);
  const run = withMove(slide.run as Run, slide.time + 1, crash.actions);
  const [first] = momentsOf(run, slide, story.steps);
  expect(first.says).toEqual([{ type: 'crashSite', site: 'Virginia' }]);
  expect(roundTripsIn(nextConsequence(run, slide, story.steps, first.at)!.run)).toEqual([12, 70, 50]);
});

test('editing a log keeps the sites', () => {
  const { table } = lessonOrThrow('S1: 1\nS2:\nS3:\nS4:\nS5:').scenes[0];
  const edited = compileScenario(scenarioOfTable(table, frameOf(slide.run, slide.time)));
  if (!edited.ok) throw new Error(edited.error.type);
  expect([edited.value.run.config.sites, roundTripsIn(edited.value.run)]).toEqual([sites, [12, 70, 50]]);
  expect(frameOf(edited.value.run, edited.value.tableAt).servers[0].log.index).toBe(1);
});
