/** Keeps a lost message's × off the arrows that share its row. */
import { arrowsSentIn, endsIn } from './arrange-rows';
import { partitionBetween } from './connectivity';
import type { Connectivity, SequenceArrow, SequenceRow } from './sequence-types';

/** How far below its row a lost arrow turns if another arrow goes on past it, in pixels. */
export const LOSS_DIP = 10;

/** Roughly how far short of its receiver a message is lost, in columns. */
const SHORT_BY = 0.2;

/** The column at which a message is lost. It's fractional unless the receiver is down. */
function columnOfLoss({ from, to, loss }: SequenceArrow, links: Connectivity): number {
  const wall = loss === 'cut' ? partitionBetween(links, from, to) : null;
  return wall ?? (loss === 'crashed' ? to : to - Math.sign(to - from) * SHORT_BY);
}

/** Whether this arrow is lost in its row at a place that another runs through, so that one line would show both fates. */
export function isPassed(arrow: SequenceArrow, { events }: SequenceRow, links: Connectivity): boolean {
  if (!arrow.loss || !(arrow.isDoomed || endsIn(events, arrow))) return false;
  const place = columnOfLoss(arrow, links);
  return arrowsSentIn(events).some(
    (other) => (other.from - place) * ((other.loss ? columnOfLoss(other, links) : other.to) - place) < 0,
  );
}
