/** Where the messages of a step come to rest. It is known from the start, so that nothing gives way at the end. */
import { sum } from 'd3';
import { type Box, boxesOverlap } from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { LAYER, type Mark } from './marks';
import { messageMarks } from './message-marks';
import type { StageScene } from './stage-scene';
import { talliesOf } from './tallies';

export interface RestingMessages {
  /** The keys of flights that have no room for their words, and leave them to a message that says the same. */
  readonly wordless: ReadonlySet<number>;
  readonly boxes: readonly Box[];
}

/** The edge of an envelope, which may be covered. */
const MARGIN = 4;

export const boxOfMark = (mark: Mark): Box =>
  'width' in mark ? boxAround(mark, mark.width, mark.height) : boxAround(mark, 26);

export function restingMessages(scene: StageScene): RestingMessages {
  const tallies = talliesOf(scene);
  const { seats, r } = scene.layout;
  const taken = [...[...tallies.values()].map(({ box }) => box), ...seats.map((seat) => boxAround(seat, r * 1.4))];
  const covered = (box: Box) => sum(taken, (other) => Number(boxesOverlap(box, other)));
  const envelopes = messageMarks(scene, tallies)
    .flatMap((mark) => {
      if (mark.type !== 'envelope' || mark.lines.length === 0 || mark.message === undefined) return [];
      const box = boxAround(mark, mark.width - 2 * MARGIN, mark.height - 2 * MARGIN);
      return { key: mark.message, says: [...mark.lines, ...mark.entries.map(({ label }) => label)].join(), box, mark };
    })
    .sort((a, b) => b.mark.opacity - a.mark.opacity || covered(a.box) - covered(b.box));
  const [said, wordless] = [new Set<string>(), new Set<number>()];
  for (const { key, says, box, mark } of envelopes) {
    if (said.has(says) && covered(box) > 0) wordless.add(key);
    else {
      said.add(says);
      taken.push(boxOfMark(mark));
    }
  }
  const boxes = messageMarks(scene, tallies, wordless)
    .filter(({ layer, opacity, type }) => layer > LAYER.lines && opacity > 0.5 && type !== 'path')
    .map(boxOfMark);
  return { wordless, boxes };
}
