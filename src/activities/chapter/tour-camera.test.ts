/** Within a scene, the camera moves only when the arrangement of the servers changes. */
import { cross, pairs } from 'd3';
import { expect, test } from 'vitest';
import { TOURS } from '../../content/tours/catalog';
import type { Size } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';
import { LAPTOP_STAGE, PHONE_STAGE, stepsOfChapter, stillsOfChapter } from '../../testing/pictures/chapter-films';
import { titleOf } from '../../testing/wording';

/** The largest movement that a reader wouldn't notice, in screen pixels. */
const UNNOTICED = 2;

function placesIn({ layout: { seating, seats, r, size }, viewBox }: StagePicture): number[] {
  const zoom = size.width / viewBox.width;
  return seating.flatMap((id) => [
    (seats[id - 1].x - viewBox.x) * zoom,
    (seats[id - 1].y - viewBox.y) * zoom,
    r * zoom,
  ]);
}

/**
 * Whether the servers move or resize between two pictures. A change of arrangement always counts. Making room for a new
 * server, regrouping for a partition, or moving within the arrangement by role doesn't.
 */
function cameraMoves(before: StagePicture, after: StagePicture): boolean {
  if (before.layout.arrangement !== after.layout.arrangement) return true;
  if (after.layout.arrangement === 'roles' || before.layout.seating.join() !== after.layout.seating.join())
    return false;
  const earlier = placesIn(before);
  return placesIn(after).some((value, i) => Math.abs(value - earlier[i]) > UNNOTICED);
}

/** The steps at which the camera moves within a scene, by the title of their part. */
async function cameraMovesOf(tour: string, size: Size) {
  const [steps, stills] = [await stepsOfChapter(tour), await stillsOfChapter(tour, 'en', size)];
  const moves: Record<string, string[]> = {};
  for (const [i, [before, after]] of pairs(stills).entries()) {
    if (steps[i].run !== steps[i + 1].run || !cameraMoves(before, after)) continue;
    const part = steps.slice(0, i + 2).findLast((step) => step.part)?.part ?? '';
    moves[part] = [...(moves[part] ?? []), after.id];
  }
  return moves;
}

/** The expected camera moves, each of which changes the arrangement. */
const MOVES: Readonly<Record<string, Record<string, string[]>>> = {
  tour: { [titleOf('tour/machines')]: ['machines'], [titleOf('tour/three-roles')]: ['three-roles'] },
  'tour-2': {},
  'tour-3': { [titleOf('tour-3/answer-lost')]: ['answer-lost', 'turn-retry-2-answer'] },
};

test.each(cross(TOURS, [LAPTOP_STAGE, PHONE_STAGE], ({ id }, size) => ({ id, size })))(
  'in $id at $size.width, the camera moves only for another arrangement',
  async ({ id, size }) => {
    expect(await cameraMovesOf(id, size)).toEqual(MOVES[id]);
  },
);

test('the count finds a zoom', async () => {
  const [still] = await stillsOfChapter('tour', 'en');
  expect(cameraMoves(still, still)).toBe(false);
  expect(cameraMoves(still, { ...still, viewBox: { ...still.viewBox, width: still.viewBox.width * 0.9 } })).toBe(true);
});
