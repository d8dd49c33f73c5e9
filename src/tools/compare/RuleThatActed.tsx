import { optionOfRule } from '../../engine/protocols/rule-state';
import { switchesThatActed } from '../../engine/trace/compare/rule-decisions';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import type { AnswerSubject } from '../../views/why/AnswerPane';
import { RuleConsequence } from './RuleConsequence';
import { useNeededRules } from './useNeededRules';

type SituationType = NonNullable<AnswerSubject['situation']>;

/** The rules at work in the situations whose deciding event doesn't name them. */
const AT_WORK: { readonly [Type in SituationType]?: readonly string[] } = {
  splitVote: ['voteTwice'],
  stuck: ['countSentAsAcked'],
  lostWrite: ['noTruncate', 'countSentAsAcked'],
  catchingUp: ['noConsistencyCheck'],
  caughtUp: ['noConsistencyCheck'],
  overwriting: ['commitOldTerm'],
  readWaits: ['readLocal'],
  termStays: ['noPreVote'],
  ignored: ['stickyLeader'],
};

/** Under an explanation, shows what the rule that has just acted prevented, if a replay without it goes wrong. */
export function RuleThatActed({ situation, event }: AnswerSubject) {
  const { switches, options } = useTexts(DIALOG_TEXTS);
  const rules = new Set([...(event ? switchesThatActed(event) : []), ...((situation && AT_WORK[situation]) ?? [])]);
  const found = useNeededRules([...rules].join());
  const needed = found.phase === 'done' ? found.needed[0] : undefined;
  const option = needed && optionOfRule(needed.rule);
  const name = needed && (option ? options[option] : switches[needed.rule].name);
  return (
    <div className="rule-that-acted">
      {needed && name && (
        <>
          <p>
            <b>{name}</b>
          </p>
          <RuleConsequence {...needed} name={name} />
        </>
      )}
    </div>
  );
}
