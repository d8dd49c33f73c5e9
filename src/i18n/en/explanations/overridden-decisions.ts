/** What was done in the place of a server, against the rules of Raft. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { actingServerName, defineExplanation, otherServerName } from './rule-phrases';

const { server, entries } = commonPhrases;

function kept(f: TransitionFacts): string {
  if (f.count === 0) return `kept entry ${f.index} of ${actingServerName(f)}, which contradicts the leader’s`;
  const last = f.from + f.count - 1;
  return `deleted ${f.count === 2 ? `entries ${f.from} and ${last}` : entries(f.from, last)} of ${actingServerName(f)}`;
}

/** A sentence without its subject. */
function deed(f: TransitionFacts): string {
  const { decision } = f;
  switch (decision?.type) {
    case 'grantVote':
      return `${decision.answer ? 'gave' : 'refused'} ${otherServerName(f)} the vote of ${actingServerName(f)}`;
    case 'standForElection':
      return decision.answer
        ? `made ${actingServerName(f)} a candidate`
        : `let ${actingServerName(f)} wait, although its timer ran out`;
    case 'electionTerm':
      return `made ${actingServerName(f)} a candidate in term ${decision.answer}`;
    case 'candidateVote':
      return `made ${actingServerName(f)} a candidate that votes for ${decision.answer === null ? 'nobody' : server(decision.answer)}`;
    case 'countVotes':
      return decision.answer
        ? `made ${actingServerName(f)} leader without a majority`
        : `let ${actingServerName(f)} wait, although it has a majority`;
    case 'acceptEntries':
      return `let ${actingServerName(f)} ${decision.answer ? 'accept' : 'refuse'} what ${otherServerName(f)} sent`;
    case 'keepEntries':
      return kept(f);
    case 'commitEntries':
      return `counted ${decision.answer === 0 ? 'nothing' : `the log up to entry ${decision.answer}`} as committed on ${actingServerName(f)}`;
    case 'storeTerm':
      return `did not store the term of ${actingServerName(f)}`;
    case 'storeVote':
      return `did not store the vote of ${actingServerName(f)}`;
    case 'storeLog':
      return `did not store the log of ${actingServerName(f)}`;
    case 'takeSnapshot':
      return decision.answer === 0
        ? `took no snapshot on ${actingServerName(f)}`
        : `let a snapshot replace the log of ${actingServerName(f)} up to entry ${decision.answer}`;
    case undefined:
      return `decided for ${actingServerName(f)}`;
  }
}

export const overriddenDecisionExplanations = (who: string) =>
  defineExplanation(
    (f) => `Why did ${actingServerName(f)} do that?`,
    (f) => `${who} ${deed(f)}. Raft decides otherwise.`,
    (f) => `${who} ${deed(f)}`,
    'A server follows the rules, unless somebody else decides in its place.',
  );
