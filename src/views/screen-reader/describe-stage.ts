import { describeInLines } from '../../picture/stage/describe-marks';
import type { StageTexts } from '../../picture/stage/stage-types';
import { ruleOffNoteOf } from '../../steps/step-stage';
import { type AppStore, latestViolationAt } from '../../store';
import { momentOf } from './shown-view';

/** What a store shows, as plain text. It names the rules that are off, as the page does beside its picture. */
export function describeStage(store: AppStore, texts: StageTexts): string[] {
  const moment = momentOf(store);
  const lines = describeInLines(moment, { texts, broken: latestViolationAt(moment.trace, moment.time) });
  return [ruleOffNoteOf(moment.trace, texts), ...lines].filter(Boolean);
}
