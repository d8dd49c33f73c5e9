/** What a post shows of a part: its key steps in a picture, and its decisive steps in a GIF. */
import { type BeatKind, beatsBetween } from '../../picture/stage/scene/beats';
import { partsOf } from '../../steps/parts';
import { showsStage } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';
import { violationAt } from '../../steps/violation-at';
import type { LecturePlan, SlideStep } from '../plan/lecture-plan';

export interface PostPart {
  readonly title: string;
  /** What a reader needs to know first, and the rule to remember. Each may be empty. */
  readonly opening: string;
  readonly rule: string;
  /** All that show a cluster. */
  readonly steps: readonly SlideStep[];
}

/** Steps before the first heading are a part, too. */
export function postPartsOf({ title, steps: all }: LecturePlan): readonly PostPart[] {
  const named = partsOf(all);
  const before = all.slice(0, named.length === 0 ? undefined : all.indexOf(named[0].steps[0]));
  return [{ title, steps: before }, ...named].flatMap(({ title, steps }) => {
    const { opening = '', rule = '' } = steps.find(({ teaching }) => teaching)?.teaching ?? {};
    const shown = steps.filter(showsStage);
    return shown.length === 0 ? [] : { title, opening, rule, steps: shown };
  });
}

const orAll = <T>(all: readonly T[], isWanted: (one: T) => boolean) =>
  all.some(isWanted) ? all.filter(isWanted) : all;

/** Nobody can answer a picture, so turns are left out. So is the start, before anything has happened. */
const toldStepsOf = ({ steps }: PostPart) =>
  orAll(steps, ({ id, picture }) => id !== '0' && picture?.you === undefined);

export const keyStepsOfPost = (part: PostPart): readonly SlideStep[] =>
  orAll(toldStepsOf(part), ({ isMinor }) => !isMinor);

export const violationOf = (step: SlideStep, time = step.time) =>
  step.showsFaults ? violationAt(traceOfStep(step), time) : null;

const MAX_DECISIVE_STEPS = 3;

/** The weightiest first: a loss, a success, and a setback on the way. */
const CHANGES: readonly (readonly BeatKind[])[] = [['deleted'], ['committed', 'leads'], ['refuses', 'stepsDown']];

/** The last steps on the way to the part's first harm. Without harm, those to the weightiest change of a key step. */
export function decisiveStepsOf(part: PostPart): readonly SlideStep[] {
  const steps = toldStepsOf(part);
  const changesOf = (step: SlideStep) => {
    const before = part.steps[part.steps.indexOf(step) - 1];
    return before?.run === step.run ? beatsBetween(traceOfStep(step), before.time, step.time, step.picture ?? {}) : [];
  };
  const weightiestOf = (some: readonly SlideStep[]) =>
    CHANGES.map((kinds) => some.findLast((step) => changesOf(step).some(({ kind }) => kinds.includes(kind)))).find(
      Boolean,
    );
  const harm = steps.find((step) => violationOf(step) !== null);
  // A property breaks before the loss is seen: a server wins without an entry, and only then overwrites it.
  const harmed = steps.filter((step) => step.run === harm?.run && step.time >= harm.time);
  const key = keyStepsOfPost(part);
  const last = harm ? (weightiestOf(harmed) ?? harm) : (weightiestOf(key) ?? key[key.length - 1]);
  const scene = steps.filter(({ run }) => run === last.run);
  const first = Math.max(0, scene.indexOf(last) + 1 - MAX_DECISIVE_STEPS);
  return scene.slice(first, first + MAX_DECISIVE_STEPS);
}
