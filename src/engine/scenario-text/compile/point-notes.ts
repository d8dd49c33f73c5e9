/** Finds the `point at` lines whose targets aren't in their step's picture. */
import type { AnyProtocolTypes, Flight, Microseconds } from '../../sim';
import { actionsOfType } from '../../trace/actions-of-type';
import { frameAt } from '../../trace/frame-at';
import { isLate } from '../../trace/late-messages';
import { goesBetween, type PointTarget, type StagePart } from '../../trace/step-subject';
import { createTrace, transitionsBetween } from '../../trace/trace-operations';
import type { Trace } from '../../trace/trace-types';
import { excerpt } from '../scenario-errors';
import type { CompiledScenario, Lesson, PointNote, ScenarioStep } from '../scenario-types';

const PARTS: Readonly<Record<PointTarget['type'], readonly StagePart[]>> = {
  server: [],
  client: ['client'],
  entry: ['logs'],
  arrow: ['messages', 'arrows'],
};

function exists(target: PointTarget, trace: Trace, { unaskedLosses }: CompiledScenario, step: ScenarioStep): boolean {
  const { servers, firstIndex } = frameAt(trace, step.at);
  switch (target.type) {
    case 'server':
      return target.id <= servers.length;
    case 'client':
      return actionsOfType(trace.run, 'clientRequest').some(({ action }) => action.client === target.id);
    case 'entry': {
      const holder = servers[target.server - 1];
      return holder && target.index > Math.max(holder.base, firstIndex - 1) && target.index <= holder.log.index;
    }
    case 'arrow': {
      const eventsUntil = (time: Microseconds) => transitionsBetween(trace, -1, time);
      const gone = eventsUntil(step.from).flatMap(({ kind, flight, events }) => [
        ...(kind === 'deliver' && flight ? [flight.key] : []),
        ...events.flatMap((event) => (event.type === 'lose' ? event.flight.key : [])),
      ]);
      const unseen = new Set([...gone, ...unaskedLosses]);
      const isMeant = (flight: Flight<AnyProtocolTypes>) =>
        goesBetween(flight.packet, { ...target, isLate: undefined }) && (!target.isLate || isLate(trace.run, flight));
      return eventsUntil(step.at).some(({ events }) =>
        events.some((one) => one.type === 'send' && !unseen.has(one.flight.key) && isMeant(one.flight)),
      );
    }
  }
}

function isHidden(target: PointTarget, scene: CompiledScenario, step: ScenarioStep): boolean {
  const { hidden, shown, focus, arrangement } = step.view;
  const isOff = (part: StagePart) =>
    arrangement === 'roles' ||
    (!shown.some((one) => one === part) && [...hidden, ...scene.figure.without].some((one) => one === part));
  if (target.type === 'arrow')
    return (
      PARTS.arrow.some(isOff) ||
      step.prediction !== undefined ||
      [target.from, target.to].some((party) => isHidden(party, scene, step))
    );
  const isInFocus =
    !focus ||
    (target.type === 'client' ? focus.client : focus.servers.includes('id' in target ? target.id : target.server));
  return PARTS[target.type].some(isOff) || !isInFocus;
}

/** The notes for every step, including those that follow a wrong answer. */
export const notesOfPoints = ({ scenes }: Lesson): PointNote[] =>
  scenes.flatMap((scene) => [
    ...notesOfSteps(scene, scene.steps),
    ...scene.steps.flatMap(({ turn }) => turn?.detours ?? []).flatMap((one) => notesOfSteps(one, one.steps.slice(-1))),
  ]);

function notesOfSteps(scene: CompiledScenario, all: readonly ScenarioStep[]): PointNote[] {
  const steps = all.filter(({ points }) => points);
  if (steps.length === 0) return [];
  const trace = createTrace(scene.run);
  return steps.flatMap((step) =>
    (step.points ?? []).flatMap(({ line, name, target }): PointNote | [] => {
      const note = { line, text: excerpt(name) };
      if (target === null) return { ...note, type: 'unknownTarget' };
      if (!exists(target, trace, scene, step))
        return { ...note, type: target.type === 'arrow' ? 'noSuchArrow' : 'absentTarget' };
      return isHidden(target, scene, step) ? { ...note, type: 'hiddenTarget' } : [];
    }),
  );
}
