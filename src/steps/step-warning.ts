import type { Violation } from '../engine/invariants/safety-property';
import type { StageTexts } from '../picture/stage/stage-types';
import type { TextStep } from './scenario-steps';
import type { Step } from './step';
import { ruleOffNoteOf } from './step-stage';

export type WarnedStep = Pick<TextStep, 'voice' | 'hidesRules' | 'hasImpossibleStart' | 'isLucky'>;

type Broken = Violation<string> | null;

/**
 * Until safety breaks, a remark stays out of the way of a question that it might answer, and of a lesson in a language
 * that we don't have.
 */
const allowsRemark = ({ hidesRules, voice }: WarnedStep) => !(hidesRules || voice?.isForeign);

/** Says why Raft's guarantees don't cover a run that has every rule on. Empty if there's no reason. */
export function caveatOf(step: WarnedStep, texts: StageTexts, broken: Broken): string {
  if (step.hasImpossibleStart && (broken || allowsRemark(step))) return texts.impossibleStart(broken !== null);
  return broken?.proof.some(({ role }) => role === 'wiped') ? texts.wipedDisk : '';
}

/** Adds to the note on a disabled rule if the run stays safe only by luck. */
export const withLuck = (note: string, step: WarnedStep, texts: StageTexts): string =>
  step.isLucky && allowsRemark(step) ? texts.lucky(note) : note;

/** Says why a step's run shouldn't be mistaken for correct Raft. Empty if there's no reason. */
export const warningOfStep = (step: WarnedStep & Pick<Step, 'run'>, texts: StageTexts, broken: Broken): string =>
  caveatOf(step, texts, broken) || withLuck(ruleOffNoteOf(step, texts), step, texts);

/** Whether to leave room for a warning, so that the picture doesn't move when one appears. */
export const mayWarn = ({ run, hasImpossibleStart }: Step): boolean =>
  hasImpossibleStart || run.config.options.off.length > 0 || run.actions.some(({ action }) => action.type === 'wipe');
