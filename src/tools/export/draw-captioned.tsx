/** Draws a moment of a run at the size of a video frame, with captions around it. */
import { captionAt, type DrawingOptions, fileOf, lineAt, linesOf, type Still, viewsOf } from '../../figure/draw-stills';
import { stagePicture } from '../../picture/stage/stage-picture';

export const EXPORT_IMAGE_SIZE = { width: 960, height: 540 } as const;

const STAGE = { width: 920, height: 420 };
const SIDE = 24;

/** `off` names the disabled rules, `broken` a violation, and `foot` the source. */
type Caption = Readonly<Record<'title' | 'sentence' | 'off' | 'broken' | 'foot', string>>;

export function drawCaptioned(still: Still, { title, sentence, off, broken, foot }: Caption, options: DrawingOptions) {
  const { width, height } = EXPORT_IMAGE_SIZE;
  const { marks } = stagePicture(still, still.animation ?? null, {
    size: STAGE,
    texts: options.texts,
    broken: still.broken,
  });
  const stage = <g transform="translate(20 78)">{viewsOf(marks)}</g>;
  const room = width - 2 * SIDE;
  const heading = captionAt(SIDE, 32, room, [title], { font: 20, look: 'strong' });
  const caption = captionAt(SIDE, 54, room, linesOf(sentence, room), { leading: 19 });
  const words = viewsOf([
    lineAt(SIDE, height - 30, broken, { font: 13, look: 'fault' }),
    lineAt(width - SIDE, height - 12, off, { font: 13, look: 'fault', anchor: 'end' }),
    lineAt(SIDE, height - 12, foot, { font: 12, look: 'quiet' }),
  ]);
  return fileOf([stage, heading, caption, words], { width, height, still }, { ...options, title });
}
