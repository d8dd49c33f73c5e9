import { describeInLines } from '../../picture/stage/describe-marks';
import type { StageTexts } from '../../picture/stage/stage-types';
import { ruleOffNoteOf } from '../../steps/step-stage';
import { type AppStore, latestViolationAt } from '../../store';
import { momentOf } from './shown-view';

/**
 * Describes a store's stage as plain text, including any rules that are off, which the page lists beside the picture.
 */
export function describeStage(store: AppStore, texts: StageTexts): string[] {
  const moment = momentOf(store);
  const lines = describeInLines(moment, { texts, broken: latestViolationAt(moment.trace, moment.time) });
  return [ruleOffNoteOf(moment.trace, texts), ...lines].filter(Boolean);
}
