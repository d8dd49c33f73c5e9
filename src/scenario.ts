/** The package's `raftarium/scenario`. It's a separate entry point, so that only the programs that use it load it. */
import { runFromJson, runToJson } from './engine/share/run-json';
import type { Microseconds, Run } from './engine/sim';
import { DRAFTS } from './i18n/draft-texts';
import { scenarioOfRun } from './steps/drafts/run-scenario';
import { whyNoSteps } from './steps/drafts/why-no-steps';

export interface ScenarioOptions {
  /** The language of the lines and captions. English by default. */
  readonly language?: 'en' | 'zh';
}

export interface ConvertedRun {
  readonly text: string;
  /** Why the scenario stops before the time that was asked for, or null if it doesn't. */
  readonly warning: string | null;
}

/** Writes a run up to `until` as a scenario with draft captions. Throws a RangeError that says why if it can't. */
export function toScenario(run: Run, until: Microseconds, { language = 'en' }: ScenarioOptions = {}): ConvertedRun {
  if (!run?.config) throw new TypeError('toScenario needs a run, such as one from createRun or readRun');
  if (!Number.isInteger(until) || until < 0) throw new RangeError(`${until} is not a time in whole microseconds`);
  if (!Object.hasOwn(DRAFTS, language)) throw new RangeError('language must be en or zh');
  const texts = DRAFTS[language];
  const refusal = whyNoSteps(run);
  if (refusal !== null) throw new RangeError(texts.refusals[refusal]);
  const checked = runFromJson(runToJson(run));
  if (!checked.ok) throw new RangeError(checked.error);
  const made = scenarioOfRun(checked.value, until, texts);
  if (!made.ok) throw new RangeError(made.message);
  return { text: made.text, warning: made.warning };
}
