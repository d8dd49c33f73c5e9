import { switchesThatActed } from '../../engine/trace/compare/rule-decisions';
import type { AnswerSubject } from '../../views/why/AnswerPane';
import { RuleConsequence } from './RuleConsequence';
import { useNeededRules } from './useNeededRules';
import { useRuleName } from './useRuleName';

type SituationType = NonNullable<AnswerSubject['situation']>;

/** The rules at work in the situations whose deciding event doesn't name them. */
const AT_WORK: { readonly [Type in SituationType]?: readonly string[] } = {
  splitVote: ['voteTwice'],
  staleCandidate: ['noElectionRestriction'],
  disrupted: ['noElectionRestriction'],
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
  const nameOf = useRuleName();
  const rules = new Set([...(event ? switchesThatActed(event) : []), ...((situation && AT_WORK[situation]) ?? [])]);
  const found = useNeededRules([...rules].join());
  const needed = found.phase === 'done' ? found.needed[0] : undefined;
  return (
    <div className="rule-that-acted">
      {needed && (
        <>
          <p>
            <b>{nameOf(needed.rule)}</b>
          </p>
          <RuleConsequence {...needed} />
        </>
      )}
    </div>
  );
}
