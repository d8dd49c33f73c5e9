/** The messages of a paused ring, moved apart. Where they have no room, they shrink. */
import type { Frame } from '../../engine/trace/frame-types';
import type { LabelPlacer } from './label-placer';
import { MIN_SERVER_RADIUS_FOR_MESSAGE_NUMBERS } from './message-glyphs';
import {
  type MessageSprite,
  type MessageSpriteOptions,
  messageSprites,
  type StageLinkGeometry,
} from './message-sprites';

/** The smaller sizes, as the radius of the servers that they would suit. */
const SMALLER_RADII = [MIN_SERVER_RADIUS_FOR_MESSAGE_NUMBERS, 17, 12];

/** The share of the inside of the ring that messages may fill, before one can no longer tell where each goes. */
const MAX_FILL = 0.18;

/** How far from its way a message may stand, in pixels. */
const MAX_DETOUR_PX = 48;

export function spreadMessages(
  frame: Frame,
  links: StageLinkGeometry,
  options: MessageSpriteOptions,
  space: LabelPlacer,
): MessageSprite[] {
  const radii = [links.messageRadius, ...SMALLER_RADII.filter((radius) => radius < links.messageRadius)];
  const areaAt = (messageRadius: number) =>
    messageSprites(frame, { ...links, messageRadius }, options).reduce(
      (sum, { glyph, state }) => sum + (state === 'wake' ? 0 : weightedArea(glyph)),
      0,
    );
  while (radii.length > 1 && areaAt(radii[0]) > MAX_FILL * insideArea(links)) radii.shift();
  const moveAside: MessageSpriteOptions['moveAside'] = ({ curve, head, end }, glyphAt) => {
    for (const radius of radii) {
      const glyph = glyphAt(radius);
      const size = { width: glyph.length + 2, height: glyph.height + 2 };
      const place =
        space.takeOnWay(curve, head, end, size) ??
        (radius === radii.at(-1) ? space.takeBesideWay(curve, end, size, MAX_DETOUR_PX) : null);
      if (place !== null) return { ...place, glyph };
    }
    return null;
  };
  return messageSprites(frame, { ...links, messageRadius: radii[0] }, { ...options, moveAside });
}

/** A glyph with a number counts half, because it loses that number when it shrinks. */
const weightedArea = ({ length, height, parts }: MessageSprite['glyph']): number =>
  (length * height) / (parts.some(({ part }) => part === 'number') ? 2 : 1);

/** The ellipse on which the servers stand, without their inner halves. */
function insideArea({ layout: { places, r } }: StageLinkGeometry): number {
  const extent = (values: number[]) => Math.max(3 * r, Math.max(...values) - Math.min(...values));
  const ellipse = (extent(places.map(({ x }) => x)) * extent(places.map(({ y }) => y))) / 4;
  return Math.PI * (ellipse - (places.length * r * r) / 2);
}
