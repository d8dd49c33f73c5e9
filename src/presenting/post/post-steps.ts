/** Chooses which of a part's steps go into a post, which is an exported image, GIF, or video. */
import { CENTRAL_MOMENTS } from '../../content/central-moments';
import { isReadyLecture } from '../../content/tours/catalog';
import { partsOf } from '../../steps/parts';
import { showsStage } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';
import { violationAt } from '../../steps/violation-at';
import type { LecturePlan, SlideStep } from '../plan/lecture-plan';

export interface PostPart {
  readonly title: string;
  /** The part's introduction. Both it and the closing `rule` may be empty. */
  readonly opening: string;
  readonly rule: string;
  /** The part's steps that show a cluster. */
  readonly steps: readonly SlideStep[];
  /** All of its slides, if it comes from a lecture. */
  readonly slides?: readonly SlideStep[];
}

/**
 * Splits a lecture into parts, and leaves out those that never show a cluster. Any steps before the first heading count
 * as a part too.
 */
export function postPartsOf({ title, steps: all }: LecturePlan): readonly PostPart[] {
  const named = partsOf(all);
  const before = all.slice(0, named.length === 0 ? undefined : all.indexOf(named[0].steps[0]));
  return [{ title, steps: before }, ...named].flatMap(({ title, steps }) => {
    const { opening = '', rule = '' } = steps.find(({ teaching }) => teaching)?.teaching ?? {};
    const shown = steps.filter(showsStage);
    return shown.length === 0 ? [] : { title, opening, rule, steps: shown, slides: steps };
  });
}

/**
 * The part that contains this step, or else the first one that shows roles, since an introduction doesn't show Raft
 * yet.
 */
export const defaultPartOf = (parts: readonly PostPart[], stepId?: string | null): PostPart =>
  parts.find(({ steps }) => steps.some(({ id, origin }) => id === stepId || (stepId && origin?.stepId === stepId))) ??
  parts.find(({ steps }) => steps.some(({ picture }) => !picture?.without?.includes('roles'))) ??
  parts[0];

const orAll = <T>(all: readonly T[], isWanted: (one: T) => boolean) =>
  all.some(isWanted) ? all.filter(isWanted) : all;

/**
 * Leaves out the empty first step and the interactive steps, because readers can't interact with an exported image.
 * Keeps every step if none would be left.
 */
const toldStepsOf = ({ steps }: PostPart) =>
  orAll(steps, (step) => {
    const isTurn = step.question?.turn || steps[steps.indexOf(step) - 1]?.question?.turn;
    return (step.origin?.stepId ?? step.id) !== '0' && step.picture?.you === undefined && !isTurn;
  });

export const keyStepsOfPost = (part: PostPart): readonly SlideStep[] =>
  orAll(toldStepsOf(part), ({ isMinor, isPoster }) => !isMinor || isPoster === true);

/**
 * The steps that `CENTRAL_MOMENTS` lists for this part, or none if the part has fewer than two of them. If a lecture
 * section covers two tour parts, this uses the first.
 */
export function centralStepsOf({ steps }: PostPart): readonly SlideStep[] {
  const idOf = ({ origin }: SlideStep) =>
    origin && (isReadyLecture(origin.story) ? origin.stepId : `${origin.story}-${origin.stepId}`);
  const moments = Object.entries(CENTRAL_MOMENTS).flatMap(([tour, lists]) =>
    lists.map((names) => steps.filter((step) => names.split(' ').some((name) => idOf(step) === `${tour}-${name}`))),
  );
  return moments.find((found) => found.length > 1) ?? [];
}

export const violationOf = (step: SlideStep, time = step.time) =>
  step.showsFaults ? violationAt(traceOfStep(step), time) : null;
