/** Formats a picture as one line of a golden file: its marks with their hue and state, but no positions or sizes. */
import type { Mark } from '../../picture/marks/mark-types';

const SEATS = { open: 'o', yes: '+', no: 'x', twice: '!', supposed: '?', unheard: '~' };

/** The parts of a mark's description, some of which may be empty. */
function partsOf(mark: Mark): readonly (string | false | undefined)[] {
  const hue = mark.term ? `h${mark.term}` : '';
  switch (mark.type) {
    case 'server':
      return [
        mark.name,
        mark.status === 'up' ? mark.look : mark.status,
        mark.wasLeader && 'crowned',
        hue,
        mark.termText,
        mark.value,
      ];
    case 'entry': {
      const state = mark.isNeutral ? 'neutral' : mark.solid < 1 ? 'dashed' : 'full';
      const place = mark.cell === undefined ? mark.look : `S${mark.cell.replace(' ', '/')}`;
      return [place, mark.cell !== undefined && mark.look !== 'stored' && mark.look, mark.label, hue, state];
    }
    case 'commitBar':
      return [`S${mark.server} knows ${mark.to}`];
    case 'pill':
      return [`(${[mark.look, ...mark.lines].join(': ')})`, hue];
    case 'strip':
      return [`[${mark.seats.map(({ id, vote }) => id + SEATS[vote]).join(' ')}]`, hue];
    case 'text':
      return [`"${mark.text}"`, mark.look === 'fault' && 'red', hue];
    case 'box':
    case 'path':
      // A message's path and a background box add no information.
      return mark.look === 'way' || mark.look === 'ground'
        ? []
        : [mark.type === 'box' ? mark.key.split(' of ')[0] : mark.look];
    default:
      return [mark.key];
  }
}

export const formatMarks = (marks: readonly Mark[]): string =>
  marks
    .flatMap((mark) => partsOf(mark).filter(Boolean).join(' ') || [])
    .join(', ')
    .replaceAll('\u00a0', ' ');
