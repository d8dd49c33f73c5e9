/** Lists what went wrong in a recording: first the mistakes, and then the safety violations. */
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
  /** The ID of a scenario that illustrates the mistake. Null for a violation, which has a proof instead. */
  readonly example: string | null;
  /** The URL hash of the FAQ answer about a real bug of this kind. */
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
