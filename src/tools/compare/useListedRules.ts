import { useMemo, useState } from 'react';
import { isRuleOn } from '../../engine/protocols/rule-state';
import { type AnyRun, movesOf } from '../../engine/sim';
import { useAppState } from '../../store';
import { useNeededRules } from './useNeededRules';

/** Identifies a run apart from the moves that only switch rules. */
function storyOf(run: AnyRun): string {
  const moves = movesOf(run).filter(({ actions }) => actions.some(({ action }) => action.type !== 'setOptions'));
  return JSON.stringify([run.seed, run.config, moves]);
}

/**
 * The rules that the run depended on or, if it violates safety, the ones that are off. A rule stays listed after the
 * reader turns it off, so that its switch doesn't move, but any other change to the run starts a new list.
 */
export function useListedRules() {
  const found = useNeededRules();
  const run = useAppState(({ session }) => session.run);
  const group = useAppState(({ session }) => session.group);
  const story = useMemo(() => `${group} ${storyOf(run)}`, [run, group]);
  const [last, setLast] = useState({ story, listed: [] as readonly string[] });
  let listed = last.story === story ? last.listed : [];
  if (found.phase === 'done') {
    const needed = found.needed.map(({ rule }) => rule);
    const kept = found.broken ? [] : listed.filter((rule) => needed.includes(rule) || !isRuleOn(run, rule));
    listed = [...new Set([...kept, ...needed, ...(found.broken?.off ?? [])])];
  }
  if (story !== last.story || String(listed) !== String(last.listed)) setLast({ story, listed });
  return { found, listed };
}
