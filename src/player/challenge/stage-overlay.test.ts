import { expect, test } from 'vitest';
import { layoutStage } from '../../picture/scene/stage-layout';
import { ISOLATION_RING_RADIUS_RATIO } from '../../picture/scene/svg-paths';
import { ChosenServerRingLabel } from './stage-overlay';

test.each([
  { width: 390, height: 262 },
  { width: 640, height: 420 },
])('the name of a pick covers no votes, on a stage of $width × $height', (size) => {
  const layout = layoutStage(5, size, { beside: true });
  const { r, font, places } = layout;
  for (const [i, { x }] of places.entries()) {
    const name = ChosenServerRingLabel({ layout, id: i + 1, label: 'Your pick' });
    if (name === null) continue;
    const { y } = name.props as { readonly y: number };
    expect(y).toBeLessThan(size.height);
    // Votes are at the lower edge of a server.
    const near = places.filter((other) => Math.abs(other.x - x) < 3 * r);
    for (const other of near) {
      const isAbove = y < other.y + r * ISOLATION_RING_RADIUS_RATIO - font.role;
      const isBelow = y - font.role > other.y + r * ISOLATION_RING_RADIUS_RATIO;
      expect(isAbove || isBelow, `S${i + 1}`).toBe(true);
    }
  }
});
