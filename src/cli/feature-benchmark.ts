/** Times the main thing that a user of the library does in each feature, at a usual size and at ten times that. */
import { range } from 'd3';
import { lessonIn } from '../draw';
import {
  ask,
  createRun,
  draw,
  drawSequenceDiagram,
  linkTo,
  readRun,
  readTrace,
  SECOND,
  simulate,
  writeTrace,
} from '../index';
import { chaosRun } from '../lab';
import { drawLessonAnimation } from './draw-lesson-animation';

/** Prepares the input for a size, which is 1 or 10, and returns the work to time. */
type Feature = (size: number) => () => unknown;

const scenarioOf = (size: number): string =>
  ['servers 5', 'elect S1', ...range(10 * size).flatMap((i) => [`> Write ${i}.`, `write x=${i} at S1`])].join('\n');

const withScenario =
  (work: (text: string) => unknown): Feature =>
  (size) => {
    const text = scenarioOf(size);
    return () => work(text);
  };

const chaosOf = (size: number) => ({ run: chaosRun(1, 5, 10 * size * SECOND), until: 10 * size * SECOND });

const FEATURES: Record<string, Feature> = {
  compileScenario: withScenario(readRun),
  drawScenario: withScenario(draw),
  drawLabels: (size) => {
    const text = scenarioOf(size).replace(
      /^write.*/gm,
      '$&, replies lost\npoint at S2 to S1 "This reply never arrives"',
    );
    return () => draw(text, { step: 'all' });
  },
  drawSequenceDiagram: withScenario(drawSequenceDiagram),
  drawAnimation: (size) => () => drawLessonAnimation(lessonIn(scenarioOf(size / 10), {})),
  askAboutDivergingLogs: (size) => {
    const logs = range(9).map(
      (server) =>
        `S${server + 1}: ${range(10 * size)
          .map((i) => 1 + server + 9 * i)
          .join(' ')}`,
    );
    return () => ask(logs.join('\n'));
  },
  writeAndReadLink: (size) => {
    const { run } = chaosOf(size);
    return () => readRun(linkTo(run));
  },
  seekAndCheckSafety: (size) => {
    const { run, until } = chaosOf(size);
    return () => {
      const simulation = simulate(run);
      simulation.seek(until);
      simulation.violations();
    };
  },
  crashAfterLongRun: (size) => {
    const simulation = simulate(createRun());
    simulation.seek(60 * size * SECOND);
    return () => simulation.act({ type: 'crash', server: 1 });
  },
  openRecording: (size) => {
    const { run, until } = chaosOf(size);
    const lines: string[] = [];
    writeTrace(run, until, (line) => lines.push(line));
    return () => readTrace(lines.join('\n'));
  },
};

/** The best of three, in milliseconds of CPU time. */
async function cpuMs(feature: Feature, size: number): Promise<number> {
  let best = Number.POSITIVE_INFINITY;
  for (const _ of range(3)) {
    const work = feature(size);
    const before = process.cpuUsage();
    await work();
    const { user, system } = process.cpuUsage(before);
    best = Math.min(best, (user + system) / 1000);
  }
  return Math.round(best);
}

export async function featureTimes() {
  const times: Record<string, { usualMs: number; tenTimesMs: number }> = {};
  for (const [name, feature] of Object.entries(FEATURES))
    times[name] = { usualMs: await cpuMs(feature, 1), tenTimesMs: await cpuMs(feature, 10) };
  return times;
}
