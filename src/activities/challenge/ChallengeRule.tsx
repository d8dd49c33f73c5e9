import type { ChallengeInstance } from '../../content/challenges';
import { RAFT_RULES } from '../../engine/raft';
import { CHALLENGE_LIST_TEXTS, EXPLANATION_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { PaperCitation } from '../../views/why/PaperCitation';

interface ChallengeRuleProps extends Pick<ChallengeInstance, 'rule' | 'section'> {
  /** The text of the rule, for protocols other than Raft. */
  readonly text?: string | undefined;
}

/** Shows the rule that determines the answer, and cites its source. */
export function ChallengeRule({ rule, section: other, text }: ChallengeRuleProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { citation, common } = useTexts();
  const why = useLocalizedResource(EXPLANATION_TEXTS).data;
  const names: Readonly<Record<string, string | undefined>> = contents.ruleNames;
  const name = rule && names[rule];
  const section = other ?? (rule && RAFT_RULES[rule].section);
  return (
    <>
      {name && contents.rule(name)} {rule === undefined ? text : why?.rules[rule].neutral}{' '}
      {section && (
        <span className="exercise-why">
          <PaperCitation section={section} rule={other === undefined ? rule : undefined}>
            {common.capital(citation(section))}
          </PaperCitation>
        </span>
      )}
    </>
  );
}

export function WhyButton({ isOpen, onToggle }: { readonly isOpen: boolean; onToggle(isOpen: boolean): void }) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  return (
    <button type="button" className="exercise-why" aria-expanded={isOpen} onClick={() => onToggle(!isOpen)}>
      {isOpen ? contents.less : contents.more}
    </button>
  );
}
