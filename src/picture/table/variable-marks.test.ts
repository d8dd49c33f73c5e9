/** Checks the columns against the servers' own state, read from a separate simulation without frames. */
import { expect, test } from 'vitest';
import type { RaftServer } from '../../engine/raft';
import { advanceCluster, cloneRaftCluster, createRaftCluster, type Run, type SimulatedCluster } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, type Theme } from '../../testing/narration/reader-runs';
import { randomSample, runsOf } from '../../testing/seeded-sample';
import { en } from '../../testing/wording';
import { boxOfMark } from '../marks/mark-box';
import { overlapDepth } from '../primitives/geometry';
import { stagePicture } from '../stage/stage-picture';
import type { StageView } from '../stage/stage-view';

const VIEW: StageView = {
  arrangement: 'ring',
  look: 'sandbox',
  variables: ['commitIndex', 'nextIndex', 'matchIndex', 'timeout'],
};

const marksAt = (trace: Trace, time: number, view = VIEW, size = { width: 1240, height: 460 }) =>
  stagePicture({ trace, time, view }, null, { size, texts: en.stage }).marks.flatMap((mark) =>
    mark.type === 'text' && mark.key.startsWith('variable') ? mark : [],
  );

const newestLeader = ({ hosts }: SimulatedCluster): RaftServer | undefined =>
  hosts
    .flatMap(({ status, server }) => (status !== 'crashed' && server.role === 'leader' ? server : []))
    .sort((a, b) => b.currentTerm - a.currentTerm)[0];

function valuesIn(cluster: SimulatedCluster, leader = newestLeader(cluster)): Map<string, string> {
  const values = new Map<string, string>();
  for (const { id, status, server, electionAt, electionSetAt } of cluster.hosts) {
    if (status !== 'crashed') values.set(`${id} commitIndex`, `${server.commitIndex}`);
    if (status !== 'crashed' && server.role !== 'leader' && Number.isFinite(electionAt))
      values.set(`${id} timeout`, `${Math.round((electionAt - electionSetAt) / 1000)} ms`);
    const { voters = [], next } = leader?.configuration ?? {};
    if (id === leader?.id || ![...voters, ...(next ?? []), ...(leader?.catchUp?.newcomers ?? [])].includes(id))
      continue;
    values.set(`${id} nextIndex`, `${leader?.nextIndex[id]}`).set(`${id} matchIndex`, `${leader?.matchIndex[id]}`);
  }
  return values;
}

/** The cells that differ from the simulation, at a sample of a run's transitions. */
function wrongCells(run: Run, plant = (text: string) => text) {
  const times: number[] = [];
  advanceCluster(
    createRaftCluster(run),
    run,
    READER_RUN_LENGTH,
    ({ at, rules }) => rules.length === 0 || times.push(at),
  );
  const trace = createTrace(run) as Trace;
  const cluster = createRaftCluster(run);
  const wrong: string[] = [];
  let changes = 0;
  for (const time of randomSample(times, Math.min(40, times.length))) {
    advanceCluster(cluster, run, time - 1);
    const earlier = cloneRaftCluster(cluster);
    advanceCluster(cluster, run, time);
    const [before, now] = [valuesIn(earlier), valuesIn(cluster)];
    const marks = marksAt(trace, time);
    const cells = new Map(
      marks.flatMap((mark) => (mark.key.startsWith('variable ') ? [[mark.key.slice(9), mark]] : [])),
    );
    for (const key of new Set([...now.keys(), ...cells.keys()])) {
      const [value, old = before.get(key)] = plant(cells.get(key)?.text ?? '')
        .split(/ ?→ ?/)
        .reverse();
      const hidesChange =
        key.endsWith('commitIndex') && before.has(key) && old !== value && !cells.get(key)?.text.includes('→');
      if (value !== now.get(key) || old !== before.get(key) || hidesChange) wrong.push(`${time} ${key}`);
      changes += Number(old !== value);
    }
    const viewpoint = marks.find(({ key }) => key === 'variables viewpoint')?.text;
    if (viewpoint !== en.stage.verdicts.variables.viewpoint(newestLeader(cluster)?.id ?? null))
      wrong.push(`${time} view`);
  }
  return { wrong, changes };
}

test.each<Theme>(['lostWrites', 'overlapping', 'snapshots', 'members'])(
  'every cell is the server’s own: %s',
  (theme) => {
    for (const seed of seedsOfTest(runsOf(8))) {
      const { wrong, changes } = wrongCells(readerRun(theme, seed));
      expect(wrong, `seed ${seed}`).toEqual([]);
      expect(changes).toBeGreaterThan(0);
    }
  },
);

test('the check notices an off-by-one', () => {
  const raised = (text: string) => text.replace(/^\d+$/, (number) => `${Number(number) + 1}`);
  expect(wrongCells(readerRun('lostWrites', 1), raised).wrong).not.toEqual([]);
});

test.each([
  [1240, 460],
  [760, 420],
  [390, 420],
])('on a stage of %i × %i, the columns are whole and don’t overlap', (width, height) => {
  const trace = createTrace(readerRun('lostWrites', 2)) as Trace;
  for (const arrangement of ['ring', 'rows'] as const) {
    const boxes = marksAt(trace, 2_000_000, { ...VIEW, arrangement }, { width, height }).map(
      (mark) => boxOfMark(mark)!,
    );
    expect(boxes.length).toBeGreaterThan(8);
    for (const [i, box] of boxes.entries()) {
      expect(box.y).toBeGreaterThanOrEqual(-1);
      expect(box.x + box.width).toBeLessThanOrEqual(width + 1);
      for (const other of boxes.slice(0, i)) expect(overlapDepth(box, other)).toBeLessThanOrEqual(2);
    }
  }
});
