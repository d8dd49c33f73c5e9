import { useMemo } from 'react';
import type { Violation } from '../../engine/invariants/safety-property';
import { frameAt } from '../../engine/trace/frame-at';
import { NOTICE_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { lostDisksText, propertyTextsOf, whatBroke } from '../../store/texts/violation-text';
import { useRuleNames } from '../DisabledRulesNote';

export interface BrokenGuaranteeProps {
  readonly violation: Violation<string>;
  /** `sentence`: what broke. `cause`: the line below that sentence. `line`: both in short, below another sentence. */
  readonly part: 'sentence' | 'cause' | 'line';
}

/** Tells of a broken guarantee below the stage. */
export function BrokenGuarantee({ violation, part }: BrokenGuaranteeProps) {
  const store = useAppStore();
  const texts = useTexts(NOTICE_TEXTS);
  const { safety } = texts;
  const trace = useAppState(({ session }) => session.trace);
  const { at, property } = violation;
  const rules = useRuleNames(useMemo(() => frameAt(trace, at).options.off, [trace, at])) ?? [];
  if (part === 'sentence') return whatBroke(violation, texts);
  const cause = lostDisksText(violation, texts) ?? (rules.length === 0 ? '' : safety.rulesWereOff(rules));
  return (
    <p className="moment__broken">
      {part === 'cause' ? cause : safety.withCause(safety.broke(propertyTextsOf(property, texts).name, at), cause)}
      <button type="button" className="why__more" aria-haspopup="dialog" onClick={() => store.showPanel('safety')}>
        {safety.open}
      </button>
    </p>
  );
}
