import type { ReactNode } from 'react';
import { firstFaultOf } from '../../engine/trace/faults';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { ComparisonLink } from '../../views/ComparisonLink';
import { useIsAhead } from './useIsAhead';
import type { NeededRulesState } from './useNeededRules';

interface NeededRulesSectionProps {
  readonly found: NeededRulesState;
  /** The names of the rules that are listed. */
  readonly names: readonly string[];
  readonly children: ReactNode;
}

/** The top of the Rules panel: the rules that this run depended on, almost needed, or was missing. */
export function NeededRulesSection({ found, names, children }: NeededRulesSectionProps) {
  const { needed: texts, nearMiss: nearMissTexts, sentences } = useTexts(DIALOG_TEXTS).comparison;
  const { labeled, list } = useTexts().common;
  const { sentence } = useTexts().stage.verdicts.spoken;
  const hasFaults = useAppState(({ session }) => firstFaultOf(session.run) !== undefined);
  const isEmpty = names.length === 0;
  const { nearMiss = null, broken = null, cutAt = null } = found.phase === 'done' ? found : {};
  const isAhead = useIsAhead(nearMiss?.knownAt);
  // If nothing has failed, the question has no point unless a rule turns up anyway.
  if (found.phase === 'none' || (isEmpty && !hasFaults && broken === null)) return null;
  const title = nearMiss ? nearMissTexts.title : broken && !isEmpty ? texts.missing : texts.title;
  const status = () => {
    if (found.phase === 'failed') return texts.failed(found.reason);
    if (found.phase !== 'done') return texts.checking;
    if (broken !== null) return texts.broken(broken.at);
    if (nearMiss !== null) {
      const ahead = isAhead ? [nearMissTexts.ahead(nearMiss.knownAt)] : [];
      return sentences([...ahead, nearMissTexts.really(nearMiss.story), nearMissTexts.ifNot(nearMiss)]);
    }
    const cut = cutAt === null ? [] : [texts.cut(cutAt)];
    return sentences([...cut, isEmpty ? texts.none : texts.unchecked]);
  };
  return (
    <>
      <section className="needed-rules">
        <h3>{title}</h3>
        {children}
        <p className={nearMiss ? 'near-miss' : 'quiet'} role="status">
          {found.phase === 'done' && !isEmpty && !nearMiss && (
            <span className="unseen">{sentence(labeled(title, list(names.map((name) => `“${name}”`))))} </span>
          )}
          {status()}
        </p>
        {nearMiss && (
          <ComparisonLink rule={nearMiss.rule} luck={nearMiss.luck} className="button button--primary">
            {nearMissTexts.see}
          </ComparisonLink>
        )}
      </section>
      <h3>{texts.others}</h3>
    </>
  );
}
