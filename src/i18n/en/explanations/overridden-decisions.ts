/** Describes decisions that were made on a server's behalf and go against Raft's rules. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { actingServerName, defineExplanation, otherServerName } from './rule-phrases';

const { server, entries } = commonPhrases;

function kept(f: TransitionFacts): string {
  if (f.count === 0) return `kept ${actingServerName(f)}’s entry ${f.index}, which conflicts with the leader’s`;
  const last = f.from + f.count - 1;
  return `deleted ${f.count === 2 ? `entries ${f.from} and ${last}` : entries(f.from, last)} from ${actingServerName(f)}’s log`;
}

/** What the reader or the reader's function made the server do, as a sentence without its subject. */
function deed(f: TransitionFacts): string {
  const { decision } = f;
  switch (decision?.type) {
    case 'grantVote':
      return `made ${actingServerName(f)} ${decision.answer ? 'grant' : 'deny'} ${otherServerName(f)}’s vote request`;
    case 'standForElection':
      return decision.answer
        ? `made ${actingServerName(f)} a candidate`
        : `made ${actingServerName(f)} keep waiting after its timer ran out`;
    case 'electionTerm':
      return `made ${actingServerName(f)} a candidate in term ${decision.answer}`;
    case 'candidateVote':
      return `made ${actingServerName(f)} a candidate that votes for ${decision.answer === null ? 'nobody' : server(decision.answer)}`;
    case 'countVotes':
      return decision.answer
        ? `made ${actingServerName(f)} the leader without a majority`
        : `made ${actingServerName(f)} keep waiting even though it has a majority`;
    case 'acceptEntries':
      return `made ${actingServerName(f)} ${decision.answer ? 'accept' : 'reject'} ${otherServerName(f)}’s request`;
    case 'keepEntries':
      return kept(f);
    case 'commitEntries':
      return `marked ${decision.answer === 0 ? 'nothing' : `the log up to entry ${decision.answer}`} as committed on ${actingServerName(f)}`;
    case 'storeTerm':
      return `didn’t persist ${actingServerName(f)}’s term`;
    case 'storeVote':
      return `didn’t persist ${actingServerName(f)}’s vote`;
    case 'storeLog':
      return `didn’t persist ${actingServerName(f)}’s log`;
    case 'takeSnapshot':
      return decision.answer === 0
        ? `didn’t take a snapshot on ${actingServerName(f)}`
        : `replaced ${actingServerName(f)}’s log through entry ${decision.answer} with a snapshot`;
    case undefined:
      return `decided for ${actingServerName(f)}`;
  }
}

export const overriddenDecisionExplanations = (who: string) =>
  defineExplanation(
    (f) => `Why did ${actingServerName(f)} do that?`,
    (f) => `${who} ${deed(f)}. That isn’t what Raft would do.`,
    (f) => `${who} ${deed(f)}`,
    'A server follows the rules unless someone overrides its decision.',
  );
