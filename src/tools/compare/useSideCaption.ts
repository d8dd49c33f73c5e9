import { movesOf } from '../../engine/sim';
import type { ComparedRuns } from '../../engine/trace/compare/compared-runs';
import type { Frame } from '../../engine/trace/frame-types';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, NOTICE_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { hasSituations, narrateSituation } from '../../views/why/narrate-situation';
import { useNarration } from '../../views/why/useNarration';
import { nameOfMove } from '../ticks/ticks';
import { outcomeOf } from './outcome';

/** Returns a function that captions one side with its outcome, or else with the sandbox's usual narration. */
export function useSideCaption(): (runs: ComparedRuns, side: number, frame: Frame) => string {
  const { comparison } = useTexts(DIALOG_TEXTS);
  const { safety } = useTexts(NOTICE_TEXTS);
  const narration = useNarration(useAppState(({ session }) => session.trace));
  const { texts, narrator } = narration;
  return (runs, side, frame) => {
    const trace = runs.traces[side];
    const since = runs.contrast.scene?.end ?? 0;
    // A reader who acts after the outcome wants to know what their action does.
    const hasMovedOn = movesOf(runs.traces[0].run).some(({ at }) => at > since && at <= frame.time);
    const outcome = hasMovedOn ? '' : outcomeOf(runs, side, frame, { comparison, safety });
    if (outcome !== '') return outcome;
    if (hasSituations(trace))
      return narrateSituation(trace, frame, { ...narration, isOwn: side === 0 && !runs.nearMiss }).says;
    const latest = transitionAt(trace, frame.time);
    return latest === null ? '' : texts.pane.sentence(narrator.step(trace, latest));
  };
}

/** Returns a function that gives what the reader should know about one side besides its caption, or an empty string. */
export function useSideNote(): (runs: ComparedRuns, side: number, time: number) => string {
  const { notes } = useTexts(DIALOG_TEXTS).comparison;
  const { common } = useTexts();
  const { ticks } = useTexts(PLAYBACK_TOOL_TEXTS);
  return ({ traces, skipped, repeats, rule, withRule, contrast: { harms, scene, comparedUntil } }, side, time) => {
    const past = skipped.filter(({ at }) => at <= Math.max(time, scene?.end ?? Number.POSITIVE_INFINITY));
    const last = past.at(-1);
    if (side === 1 && last !== undefined) {
      const { type } = last.action.type === 'inGroup' ? last.action.action : last.action;
      return notes.skipped(type, last.at, past.length - 1);
    }
    if (side === 1 && repeats) return notes.repeats;
    // The timeline shows only the reader's actions, so a branch's own would look like effects of those.
    const unshared = rule === null ? lastUnsharedAction(traces[side], traces[1 - side], time) : undefined;
    if (unshared) return notes.unshared(nameOfMove(traces[side], unshared, { common, ticks }));
    if (side === 0) return '';
    if (scene === null) return Number.isFinite(comparedUntil) ? notes.same(comparedUntil) : notes.identical;
    return rule !== null && withRule === 0 && harms.every((harm) => harm === null) ? notes.harmless(comparedUntil) : '';
  };
}

function lastUnsharedAction(trace: Trace, other: Trace, time: number) {
  const key = ({ at, action }: Trace['run']['actions'][number]) =>
    `${at} ${action.type} ${'server' in action && action.server}`;
  const shared = new Set(other.run.actions.map(key));
  return movesOf(trace.run).findLast(({ at, actions }) => at <= time && !shared.has(key(actions[0])));
}
