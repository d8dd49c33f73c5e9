import type { StageTexts } from '../picture/stage/stage-types';
import type { Step } from './step';
import { ruleOffNoteOf } from './step-stage';

export type WarnedStep = Pick<Step, 'voice' | 'hidesRules' | 'hasImpossibleStart'>;

/**
 * Whether to say that a step's run has an impossible start. Until safety breaks, the note stays out of the way of a
 * question that it might answer, and of a lesson in a language that we don't have.
 */
export const tellsImpossibleStart = ({ hasImpossibleStart, hidesRules, voice }: WarnedStep, isBroken: boolean) =>
  hasImpossibleStart === true && (isBroken || !(hidesRules || voice?.isForeign));

/** Says why a step's run shouldn't be mistaken for correct Raft. Empty if there's no reason. */
export const warningOfStep = (step: WarnedStep & Pick<Step, 'run'>, texts: StageTexts, isBroken: boolean): string =>
  tellsImpossibleStart(step, isBroken) ? texts.impossibleStart(isBroken) : ruleOffNoteOf(step, texts);
