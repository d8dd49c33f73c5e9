import { cross } from 'd3';
import { expect, test } from 'vitest';
import { compileLesson } from '../../../engine/scenario-text';
import { stageHeightOfSteps, stepsOfFigure } from '../../../figure/figure-content';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { stillOfStep } from '../../../steps/step-stage';
import { findCoveredMarks } from '../../../testing/pictures/find-covered-marks';
import type { Mark } from '../../marks/mark-types';
import { stagePicture } from '../stage-picture';

const texts = loadAllTextsSync('en').stage;

function picturesOf(text: string, width = 680) {
  const read = compileLesson(text.replaceAll('; ', '\n'));
  const steps = stepsOfFigure(read.ok ? read.value : expect.unreachable(JSON.stringify(read.error)));
  const size = { width, height: stageHeightOfSteps(steps) };
  return steps.map((step) => stagePicture(stillOfStep(step, steps), null, { size, texts }));
}

const inside = (marks: readonly Mark[]) => marks.flatMap((mark) => (mark.type === 'server' && mark.nameInDisc) || []);
const beside = (marks: readonly Mark[]) =>
  marks.flatMap((mark) => (mark.type === 'text' && mark.key.startsWith('name ') ? mark.text : []));

test('one long name puts all the names beside the discs', () => {
  const [short] = picturesOf('servers A B Cy');
  expect([inside(short.marks), beside(short.marks)]).toEqual([['A', 'B', 'Cy'], []]);
  const [long] = picturesOf('servers A B replica-a');
  expect([inside(long.marks), beside(long.marks)]).toEqual([[], ['A', 'B', 'replica-a']]);
});

const CLUSTERS = [
  'etcd-1 etcd-2 etcd-3',
  'primary replica-a replica-b',
  'db-north-1 db-south-1 db-west-1 db-east-1 db-central-east2',
  '北京主节点 上海从节点甲 上海从节点乙',
  'node-1 node-2 node-3 node-4 node-5 node-6 node-7',
];

test.each(cross(CLUSTERS, ['ring', 'rows', 'roles']))('%s stay distinct and uncovered as %s', (list, arrangement) => {
  const names = list.split(' ');
  const [a, b] = names;
  const sites = `site East: ${a} ${b}; site West: ${names.slice(2).join(' ')}; round trip East West 20 ms; `;
  for (const [width, setUp] of cross([360, 680], ['', sites])) {
    const story = `servers ${list}; ${setUp}as ${arrangement}; > A.; elect ${a}; > B.; write x=1 at ${a}; > C.; crash ${a}`;
    for (const [i, picture] of picturesOf(story, width).entries()) {
      const where = `step ${i} at ${width} px ${setUp}`;
      expect.soft(new Set([...inside(picture.marks), ...beside(picture.marks)]).size, where).toBe(names.length);
      expect
        .soft(
          findCoveredMarks(picture).filter((fault) => /\bname \d/.test(fault)),
          where,
        )
        .toEqual([]);
    }
  }
});

test('a leader keeps its crown only in the step where it crashes', () => {
  const crowned = picturesOf('servers 3; > A.; elect S1; > B.; crash S1 S2; > C.; restart S2').map(({ marks }) =>
    marks.flatMap((mark) => (mark.type === 'server' && mark.wasLeader ? mark.id : [])),
  );
  expect(crowned).toEqual([[], [], [1], []]);
});
