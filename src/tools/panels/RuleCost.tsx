import { useEffect, useSyncExternalStore } from 'react';
import { LIVENESS_RULES, type LivenessRule } from '../../engine/raft';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { Button, scrollIntoViewRef } from '../../ui';
import { ruleCostStore } from './rule-cost-store';

const isLivenessRule = (rule: string): rule is LivenessRule => (LIVENESS_RULES as readonly string[]).includes(rule);

/** Offers to measure a cluster with and without one of Raft's liveness rules. Renders nothing for other rules. */
export function RuleCost({ rule, name }: { readonly rule: string; readonly name: string }) {
  return isLivenessRule(rule) ? <Measurement rule={rule} name={name} /> : null;
}

function Measurement({ rule, name }: { readonly rule: LivenessRule; readonly name: string }) {
  const { rules: words } = useTexts(DIALOG_TEXTS);
  const state = useSyncExternalStore(ruleCostStore.subscribe, () => ruleCostStore.state(rule));
  useEffect(() => () => ruleCostStore.close(), []);
  const isIdle = state.phase === 'idle' || state.phase === 'failed';
  return (
    <>
      {isIdle ? (
        <Button variant="plain" aria-label={words.measureOf(name)} onClick={() => ruleCostStore.start(rule)}>
          {words.measure}
        </Button>
      ) : null}
      {state.phase === 'measuring' ? <p ref={scrollIntoViewRef}>{words.measuring(state.done, state.of)}</p> : null}
      <div role="status">
        {state.phase === 'failed' ? <p className="field__fault">{words.measureFailed(state.reason)}</p> : null}
        {state.phase === 'done' ? (
          <>
            {state.comparison.figures.map(({ measure, withRule, without }) => (
              <p key={measure} className="rule-figure">
                {words.measured(measure, withRule, without)}
              </p>
            ))}
            <p>{words.runs(state.comparison.runs)}</p>
          </>
        ) : null}
      </div>
    </>
  );
}
