/** What the servers of a recording did wrong, and what is stuck. */
import type { ImplementationMistake } from '../../../diagnose/causes';
import { formatMeasuredDuration } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { list } = commonPhrases;

const entries = (from: number, to: number): string => (from === to ? `entry ${from}` : `entries ${from} to ${to}`);

const entry = (index: number, term: number): string => (index === 0 ? 'no entry' : `entry ${index} from term ${term}`);

/** A tip on how the voter should have compared the logs. */
function comparison({
  index,
  entryTerm,
  ownIndex,
  ownTerm,
}: Extract<ImplementationMistake, { type: 'votedBehind' }>): string {
  if (entryTerm === ownTerm) return ' When the last terms are equal, the longer log is more up-to-date';
  return index >= ownIndex ? ' Compare last terms before comparing lengths' : ' Such a candidate must not get a vote';
}

export function mistakeSentence(f: ImplementationMistake): string {
  switch (f.type) {
    case 'votedTwice': {
      const when = f.isRestarted ? ' when it restarted' : '';
      const first = f.first === f.server ? 'itself' : f.first;
      const second = f.second === f.server ? 'itself' : f.second;
      return `${f.server} voted for both ${first} and ${second} in term ${f.term} because it forgot its vote${when}.`;
    }
    case 'votedBehind':
      return `${f.server} voted for ${f.candidate} in term ${f.term} even though the candidate’s log is behind. That log ends with ${entry(f.index, f.entryTerm)}, while ${f.server}’s ends with ${entry(f.ownIndex, f.ownTerm)}.${comparison(f)} (§5.4.1).`;
    case 'votedLate':
      return `${f.server} voted for ${f.other} in term ${f.term}, though it was already in term ${f.ownTerm} (§5.1).`;
    case 'keptVote':
      return `${f.server} denied ${f.candidate}’s vote request in term ${f.term} because votedFor was still set to ${f.votedFor === f.server ? 'itself' : f.votedFor} from an older term. Clear votedFor whenever the term increases (§5.1).`;
    case 'acceptedLate':
      return `${f.server} stored entries from ${f.other}, the leader of term ${f.term}, though it was already in term ${f.ownTerm} (§5.1).`;
    case 'tooFewVotes': {
      const votes = `${f.votes} ${f.votes === 1 ? 'vote' : 'votes'}`;
      const counted =
        f.refusals > 0 ? `it also counted ${f.refusals === 1 ? 'a denied vote' : `${f.refusals} denied votes`}` : null;
      const why =
        f.oldTerm === null ? (counted ?? 'that is not a majority') : `it also counted a vote from term ${f.oldTerm}`;
      return `${f.server} became the leader in term ${f.term} with only ${votes} out of ${f.voters}; ${why} (§5.2).`;
    }
    case 'keptLeading': {
      const how = f.leader === null ? '' : `, sending AppendEntries in ${f.leader}’s term`;
      return `${f.server}, the leader in term ${f.term}, adopted term ${f.newer} but kept acting as the leader${how}. It must become a follower and stop sending heartbeats (§5.1).`;
    }
    case 'ignoredTerm':
      return `${f.server} saw term ${f.newer} but kept acting as the leader in term ${f.term}. It must become a follower (§5.1).`;
    case 'committedOldTerm':
      return `${f.server} committed entry ${f.index} from term ${f.entryTerm} by counting replicas in term ${f.term} (§5.4.2).`;
    case 'committedTooEarly': {
      const last = f.confirmed === 0 ? 'nothing' : `only up to entry ${f.confirmed}`;
      const why =
        f.follower === null
          ? ''
          : `. For example, ${f.follower} had acknowledged ${last}. Set matchIndex to prevLogIndex plus the number of entries in the acknowledged request`;
      return `${f.server} committed entry ${f.index} in term ${f.term}, when only ${f.copies} of ${f.voters} servers had it${why} (§5.3).`;
    }
    case 'committedOther':
      return `${f.server} treated its own entry ${f.index} from term ${f.entryTerm} as committed, but its leader, ${f.leader}, has an entry from term ${f.leaderTerm} there. commitIndex must not go past the last entry that the request verified (§5.3).`;
    case 'committedUntold':
      return `${f.server} committed entry ${f.index} as a follower, though ${f.told === 0 ? 'no leader had committed anything' : `no leader had reported a commit past entry ${f.told}`}. commitIndex must not exceed leaderCommit (§5.3).`;
    case 'cutAcknowledged':
      return `${f.server} deleted ${entries(f.from, f.to)}, which it had acknowledged, when a delayed AppendEntries from ${f.leader} arrived. Truncate the log only on a conflict (§5.3).`;
    case 'cutOwn':
      return `${f.server} deleted ${entries(f.from, f.to)}, which it had acknowledged or sent, though no leader had sent conflicting entries. A follower truncates its log only on a conflict, and a leader never does (§5.3).`;
    case 'acceptedGap':
      if (f.isHeartbeat)
        return `${f.server} accepted a heartbeat from ${f.leader} even though it doesn’t have ${entry(f.index, f.entryTerm)}, which prevLogIndex and prevLogTerm refer to. A heartbeat needs the same consistency check as any AppendEntries (§5.3).`;
      return `${f.server} accepted entries from ${f.leader} that come after ${entry(f.index, f.entryTerm)}, which it doesn’t have. It must reject the request (§5.3).`;
    case 'keptOther':
      return `${f.server} acknowledged ${entry(f.index, f.entryTerm)} to ${f.leader} but kept a different entry at that index (§5.3).`;
    case 'neverStored':
      return `${f.server} acknowledged ${entry(f.index, f.entryTerm)} to ${f.leader} but didn’t store it (§5.3).`;
    case 'namedOther':
      return `${f.server} sent ${f.message} with ${f.message === 'RequestVote' ? 'lastLogTerm' : 'prevLogTerm'} ${f.entryTerm} for entry ${f.index}, which has term ${f.ownTerm} in its log (${f.message === 'RequestVote' ? '§5.4.1' : '§5.3'}).`;
    case 'ignoredLeader':
      return `${f.server} heard from ${f.leader}, the leader of its own term ${f.term}, but started another election instead of following it (§5.2).`;
    case 'appendedAlone':
      return `${f.server} stored ${entry(f.index, f.entryTerm)} even though it wasn’t the leader and no leader had sent it. Only leaders accept commands from clients (§5.3).`;
    case 'changedTerm':
      return `${f.server} received ${entry(f.index, f.entryTerm)}, sent by ${f.leader}, but stored it with term ${f.ownTerm}. An entry always keeps the term in which it was created (§5.3).`;
    case 'confirmedMore':
      return `${f.server} acknowledged entry ${f.index} to ${f.leader}, but the request verified only ${f.checked === 0 ? 'the start of the log' : `up to entry ${f.checked}`}. The rest of its log may differ from the leader’s (§5.3).`;
    case 'stoodAgainstItself':
      return `${f.server} started an election while it was the leader in term ${f.term}. A leader shouldn’t run an election timer (§5.2).`;
    case 'impatient':
      return `${f.server} started an election ${Math.round(f.waited)} ms after it had heard from its leader, ${f.interval === null ? 'before the next heartbeat was sent' : `which sends heartbeats every ${Math.round(f.interval)} ms`}. Each heartbeat must reset the election timer, and the election timeout must be longer than the heartbeat interval (§5.2).`;
    case 'clearedVote':
      return `${f.server} cleared votedFor ${f.message === null ? '' : `on ${f.message} `}in term ${f.term} after voting for ${f.candidate} in that same term. Only a higher term clears a vote (§5.2).`;
    case 'snapshotAhead':
      return `${f.server} put ${entries(f.applied + 1, f.index)} into its snapshot, though it had applied only up to entry ${f.applied} (§7).`;
    case 'appliedOutOfOrder':
      return `${f.server} applied entry ${f.before} and then entry ${f.index}. Entries must be applied in order, exactly once.`;
    case 'forgotTerm':
      return f.isRestarted
        ? `${f.server} restarted in term ${f.now}, though it had been in term ${f.term}. Its term wasn’t persisted.`
        : `${f.server} went back from term ${f.term} to term ${f.now}. A server’s term must never decrease (§5.1).`;
    case 'forgotVote':
      return `${f.server} restarted and forgot its vote for ${f.candidate === f.server ? 'itself' : f.candidate} in term ${f.term}. The vote wasn’t persisted.`;
    case 'forgotEntries':
      return `${f.server} restarted without ${entries(f.from, f.to)}, which it had acknowledged or sent. Its log wasn’t persisted.`;
    default:
      return stall(f);
  }
}

function stall(f: Extract<ImplementationMistake, { readonly lasted: number }>): string {
  const lasted = formatMeasuredDuration(
    f.lasted < 1000 ? Math.round(f.lasted) : Math.round(f.lasted / 1000) * 1000,
    'ms',
    's',
  );
  switch (f.type) {
    case 'timerReset':
      return `There was no leader for ${lasted} because vote requests from ${list(f.candidates)} kept resetting ${f.server}’s election timer, even though it denied them for having outdated logs. Reset the timer only when granting a vote or hearing from the current leader (§5.2).`;
    case 'splitVotes':
      return `There was no leader for ${lasted}. ${list(f.candidates)} split the vote in ${f.terms} terms because their election timeouts are too similar.`;
    case 'refusedVotes':
      return `There was no leader for ${lasted}. ${list(f.candidates)} asked for votes, but ${list(f.servers)} voted no despite having no earlier vote in that term and no newer log. An equally up-to-date log is enough (§5.4.1).`;
    case 'neverAppends':
      return `${f.server} has been the leader in term ${f.term} for ${lasted}, but every log is still empty${
        f.isAsked
          ? '. It received a command and should have appended it'
          : '. If the test called Start, then Start isn’t appending the command'
      } (§5.3).`;
    case 'nobodyStands':
      return `There was no leader for ${lasted}, and no server started an election. The election timers aren’t firing.`;
    case 'unawareOfVictory':
      return `${f.server} has had a majority of the votes in term ${f.term} for ${lasted} but hasn’t become the leader.`;
    case 'silent':
      return `${list(f.servers)} ${f.servers.length === 1 ? 'has' : 'have'} not replied for ${lasted}. A lock may be held during an RPC.`;
    case 'neverCommits':
      return `The leader, ${f.server}, has not committed entry ${f.index} for ${lasted}, though a majority has acknowledged it.`;
    case 'neverApplies':
      return `${f.server} has not applied entry ${f.index} for ${lasted}, though it knows that the entry is committed.`;
    case 'neverGoesBack':
      return `${f.follower} has rejected ${f.server}’s entries ${f.times} times in ${lasted} because it’s missing entry ${f.index}. The leader isn’t decreasing nextIndex.`;
  }
}
