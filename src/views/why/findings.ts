/** What went wrong in a recording, in the words and the order of `explain`. */
import type { Microseconds } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import type { NoticeTexts, RecordingTexts } from '../../i18n';
import { recordingMistakes, violationsOf } from '../../store';
import { violationSentence } from '../../store/texts/violation-text';
import { bugOfMistake } from './bug-of-mistake';
import { exampleScenarioForMistake } from './example-scenarios';

export interface RecordingFinding {
  readonly at: Microseconds;
  readonly text: string;
  /** The scenario in which the same happens; null for a violation, which has a proof. */
  readonly example: string | null;
  /** The address of a real bug of this kind. */
  readonly bug?: string | null;
}

export function recordingFindings(
  trace: Trace,
  words: RecordingTexts,
  texts: NoticeTexts,
): readonly RecordingFinding[] {
  return [
    ...recordingMistakes(trace).map((one) => ({
      at: one.at,
      text: words.mistake(one),
      example: exampleScenarioForMistake(one),
      bug: bugOfMistake(one),
    })),
    ...violationsOf(trace).map((one) => ({ at: one.at, text: violationSentence(one, texts), example: null })),
  ];
}
