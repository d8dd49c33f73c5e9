import type { ReactNode } from 'react';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import type { NeededRulesState } from './useNeededRules';

interface NeededRulesSectionProps {
  readonly found: NeededRulesState;
  /** The names of the rules that are listed. */
  readonly names: readonly string[];
  readonly children: ReactNode;
}

/** The top of the Rules panel: the rules that this run depended on, and what the replays left unchecked. */
export function NeededRulesSection({ found, names, children }: NeededRulesSectionProps) {
  const { needed: texts, sentences } = useTexts(DIALOG_TEXTS).comparison;
  const { labeled, list } = useTexts().common;
  const { sentence } = useTexts().stage.verdicts.spoken;
  const isEmpty = names.length === 0;
  if (found.phase === 'none') return null;
  const status = () => {
    if (found.phase === 'failed') return texts.failed(found.reason);
    if (found.phase !== 'done') return texts.checking;
    const cut = found.cut === null ? [] : [texts.cut[found.cut.reason](found.cut.at)];
    if (!isEmpty) return sentences([...cut, texts.unchecked]);
    return sentences(found.cut === null ? [texts.none, texts.suggestion] : [...cut, texts.noneSoFar]);
  };
  return (
    <section className="needed-rules">
      <h3>{texts.title}</h3>
      {children}
      <p className="quiet" role="status">
        {found.phase === 'done' && !isEmpty && (
          <span className="unseen">{sentence(labeled(texts.title, list(names.map((name) => `“${name}”`))))} </span>
        )}
        {status()}
      </p>
    </section>
  );
}
