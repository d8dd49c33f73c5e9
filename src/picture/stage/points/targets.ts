/** Connects the things that an author can point at with the marks that draw them. */
import { keyOfTarget, type Party, type PointTarget, partiesOf } from '../../../engine/trace/step-subject';
import type { Mark } from '../../marks/mark-types';
import type { StageInstant } from '../scene/stage-instant';
import type { StageTexts } from '../stage-types';

/** What this mark is, if an author can point at it. An arrow with two heads is both its request and its answer. */
export function targetsOfMark(mark: Mark): readonly PointTarget[] {
  if (mark.type === 'server') return [{ type: 'server', id: mark.id }];
  if (mark.type === 'client') return [{ type: 'client', id: Number(mark.key.split(' ')[1]) }];
  if (mark.ways) return mark.ways;
  if (mark.type !== 'entry' || mark.look !== 'stored' || !mark.cell || (mark.count ?? 1) > 1) return [];
  const [server, index] = mark.cell.split(' ').map(Number);
  return [{ type: 'entry', server, index }];
}

/** The mark that draws a target. A message that's still in flight stands for its arrow. */
export function markOfTarget({ history }: StageInstant, marks: readonly Mark[], target: PointTarget): Mark | undefined {
  const isMeant = (one: PointTarget) => keyOfTarget(one) === keyOfTarget(target);
  const flights = history.journeys.flatMap(({ flight }) => (isMeant(partiesOf(flight.packet)) ? flight.key : []));
  const shown = marks.filter(({ opacity }) => opacity > 0.1);
  return (
    shown.find((mark) => targetsOfMark(mark).some(isMeant)) ??
    shown.findLast(
      ({ type, flight, key }) => type !== 'path' && !key.startsWith('late ') && flights.includes(flight ?? -1),
    )
  );
}

/** @param nameOf gives a server's name */
export function nameOfTarget(target: PointTarget, nameOf: (id: number) => string, { verdicts }: StageTexts): string {
  const { targets } = verdicts.arrows;
  const party = ({ type, id }: Party) => (type === 'server' ? nameOf(id) : targets.client(id));
  if (target.type === 'arrow') return targets.arrow(party(target.from), party(target.to), target.isLate);
  return target.type === 'entry' ? targets.entry(nameOf(target.server), target.index) : party(target);
}
