/** Plays a run as the sandbox does, and reports what its headline shows. */
import { MILLISECOND, type Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { boardTexts as board } from '../../i18n/en/board/board';
import { explanationTexts as texts } from '../../i18n/en/explanations/explanations';
import * as byHand from '../../steps/narration/by-hand';
import { type HeldSentence, holdSentence } from '../../steps/narration/hold-sentence';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { raftRuleNarrator } from '../../views/raft/raft-rule-narrator';
import { narrateSituation } from '../../views/why/narrate-situation';
import { falseClauses, kindOf } from './claims';
import { historyOf } from './history';

export const narrator = raftRuleNarrator(texts);

export const narrationAt = (trace: Trace, time: number, jumps = false): NarratedSituation =>
  narrateSituation(trace, frameAt(trace, time), { texts, narrator, byHand: { ...byHand, board }, isOwn: true, jumps });

const STRIDE = 5 * MILLISECOND;

export interface HeadlineAt {
  readonly time: number;
  /** What a link to this time shows. */
  readonly paused: NarratedSituation;
  /** What is on the screen during playback, which may be an earlier sentence. */
  readonly playing: NarratedSituation;
}

/** @param slowdown real time divided by simulated time */
export function* readAlong(run: Run, until: number, slowdown = 20, hold = holdSentence): Generator<HeadlineAt> {
  const trace = createTrace(run) as Trace;
  const regular = Array.from({ length: until / STRIDE }, (_, i) => i * STRIDE);
  const times = [...regular, ...run.actions.map(({ at }) => at).filter((at) => at < until)].sort((a, b) => a - b);
  let held: HeldSentence | null = null;
  for (const time of times) {
    const paused = narrationAt(trace, time, run.seed % 4 === 0);
    held = hold(held, paused, trace, frameAt(trace, time), (slowdown * time) / MILLISECOND);
    yield { time, paused, playing: held.told ?? paused };
  }
}

export interface Verdict {
  readonly kind: string;
  readonly says: string;
  /** When the sentence first became false or, if it never did, when it appeared. */
  time: number;
  wrong: readonly string[];
}

/** One verdict for each time that a sentence appears. It's false if any clause fails at any time while it's shown. */
export function judge(run: Run, until: number, hold = holdSentence): Verdict[] {
  const pastAt = historyOf(run, until);
  const verdicts: Verdict[] = [];
  let shown = new Map<string, Verdict>();
  for (const { time, paused, playing } of readAlong(run, until, [75, 20, 4][run.seed % 3], hold)) {
    const before = shown;
    shown = new Map();
    for (const told of new Set([paused, playing])) {
      const { says } = told;
      const verdict = shown.get(says) ?? before.get(says) ?? { kind: kindOf(told), says, time, wrong: [] };
      if (!shown.has(says) && !before.has(says)) verdicts.push(verdict);
      shown.set(says, verdict);
      const wrong = verdict.wrong.length === 0 ? falseClauses(told, pastAt(time)) : [];
      if (wrong.length > 0) Object.assign(verdict, { time, wrong });
    }
  }
  return verdicts;
}
