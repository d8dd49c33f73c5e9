/** What the servers of a recording did wrong, and what is stuck. */
import type { ImplementationMistake } from '../../../diagnose/causes';
import { formatMeasuredDuration } from '../../format-numbers';

const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

const entries = (from: number, to: number): string => (from === to ? `entry ${from}` : `entries ${from} to ${to}`);

const entry = (index: number, term: number): string => (index === 0 ? 'no entry' : `entry ${index} of term ${term}`);

/** What the voter seems to have compared instead. */
function comparison({
  index,
  entryTerm,
  ownIndex,
  ownTerm,
}: Extract<ImplementationMistake, { type: 'votedBehind' }>): string {
  if (entryTerm === ownTerm) return ' With equal last terms, the longer log counts';
  return index >= ownIndex ? ' The last term counts before the length' : ' Such a candidate must not get a vote';
}

export function mistakeSentence(f: ImplementationMistake): string {
  switch (f.type) {
    case 'votedTwice': {
      const when = f.isRestarted ? ' when it restarted' : '';
      const first = f.first === f.server ? 'itself' : f.first;
      const second = f.second === f.server ? 'itself' : f.second;
      return `${f.server} voted for ${first} and for ${second} in term ${f.term}: it forgot its vote${when}.`;
    }
    case 'votedBehind':
      return `${f.server} voted for ${f.candidate} in term ${f.term}, whose log is behind its own: it ends with ${entry(f.index, f.entryTerm)}, that of ${f.server} with ${entry(f.ownIndex, f.ownTerm)}.${comparison(f)} (§5.4.1).`;
    case 'votedLate':
      return `${f.server} voted for ${f.other} in term ${f.term}, though it was already in term ${f.ownTerm} (§5.1).`;
    case 'keptVote':
      return `${f.server} refused ${f.candidate} its vote in term ${f.term}, because votedFor was still ${f.votedFor === f.server ? 'itself' : f.votedFor} from an older term: each new term clears it (§5.1).`;
    case 'acceptedLate':
      return `${f.server} stored entries of ${f.other}, the leader of term ${f.term}, though it was already in term ${f.ownTerm} (§5.1).`;
    case 'tooFewVotes': {
      const votes = `${f.votes} ${f.votes === 1 ? 'vote' : 'votes'}`;
      const counted =
        f.refusals > 0 ? `it also counted ${f.refusals === 1 ? 'a refusal' : `${f.refusals} refusals`}` : null;
      const why =
        f.oldTerm === null ? (counted ?? 'that is not a majority') : `it also counted a vote of term ${f.oldTerm}`;
      return `${f.server} became leader of term ${f.term} with ${votes} of ${f.voters}: ${why} (§5.2).`;
    }
    case 'keptLeading': {
      const how = f.leader === null ? '' : `, with AppendEntries in the term of ${f.leader}`;
      return `${f.server}, the leader of term ${f.term}, heard of term ${f.newer}, adopted it and kept leading${how}: it must become a follower and stop its heartbeats (§5.1).`;
    }
    case 'ignoredTerm':
      return `${f.server} heard of term ${f.newer} and kept leading term ${f.term}: it must become a follower (§5.1).`;
    case 'committedOldTerm':
      return `${f.server} committed entry ${f.index} of term ${f.entryTerm} by counting copies in term ${f.term} (§5.4.2).`;
    case 'committedTooEarly': {
      const last = f.confirmed === 0 ? 'nothing' : `only up to entry ${f.confirmed}`;
      const why =
        f.follower === null
          ? ''
          : `: ${f.follower}, for example, had confirmed ${last}. matchIndex is prevLogIndex plus the number of entries in the message that was answered`;
      return `${f.server} committed entry ${f.index} in term ${f.term}, when ${f.copies} of ${f.voters} servers had it${why} (§5.3).`;
    }
    case 'committedOther':
      return `${f.server} treated its own entry ${f.index} of term ${f.entryTerm} as committed, where its leader ${f.leader} has one of term ${f.leaderTerm}: commitIndex must not pass the last entry that the message checked (§5.3).`;
    case 'committedUntold':
      return `${f.server} committed entry ${f.index} as a follower, though ${f.told === 0 ? 'no leader had committed anything' : `no leader had told it of more than entry ${f.told}`}: commitIndex must not pass leaderCommit (§5.3).`;
    case 'cutAcknowledged':
      return `${f.server} cut acknowledged entries when a late AppendEntries of ${f.leader} arrived: ${entries(f.from, f.to)}. Entries may go only where one conflicts (§5.3).`;
    case 'cutOwn':
      return `${f.server} deleted ${entries(f.from, f.to)}, which it had acknowledged or sent, though no leader had sent others: entries may go only where one conflicts, and a leader never deletes any (§5.3).`;
    case 'acceptedGap':
      if (f.isHeartbeat)
        return `${f.server} accepted a heartbeat of ${f.leader} unchecked: it does not have ${entry(f.index, f.entryTerm)}, which prevLogIndex and prevLogTerm name. A heartbeat needs the same consistency check as any AppendEntries (§5.3).`;
      return `${f.server} accepted what ${f.leader} sent to follow ${entry(f.index, f.entryTerm)}, which it does not have: it must refuse (§5.3).`;
    case 'keptOther':
      return `${f.server} confirmed ${entry(f.index, f.entryTerm)} to ${f.leader} and has another one in its place (§5.3).`;
    case 'neverStored':
      return `${f.server} confirmed ${entry(f.index, f.entryTerm)} to ${f.leader} and did not store it (§5.3).`;
    case 'namedOther':
      return `${f.server} sent ${f.message} with ${f.message === 'RequestVote' ? 'lastLogTerm' : 'prevLogTerm'} ${f.entryTerm} for entry ${f.index}, which has term ${f.ownTerm} in its log (${f.message === 'RequestVote' ? '§5.4.1' : '§5.3'}).`;
    case 'ignoredLeader':
      return `${f.server} heard from ${f.leader}, the leader of its own term ${f.term}, and started another election instead of following it (§5.2).`;
    case 'appendedAlone':
      return `${f.server} stored ${entry(f.index, f.entryTerm)}, which no leader had sent, and did not lead itself: only leaders take commands from clients (§5.3).`;
    case 'changedTerm':
      return `${f.server} stored ${entry(f.index, f.entryTerm)} from ${f.leader} as one of term ${f.ownTerm}: entries keep the term in which a leader received them (§5.3).`;
    case 'confirmedMore':
      return `${f.server} confirmed entry ${f.index} to ${f.leader}, whose message checked only ${f.checked === 0 ? 'that the log begins alike' : `up to entry ${f.checked}`}: what follows in its log may differ (§5.3).`;
    case 'stoodAgainstItself':
      return `${f.server} led term ${f.term} and started an election all the same: a leader has no election timer (§5.2).`;
    case 'impatient':
      return `${f.server} started an election ${Math.round(f.waited)} ms after it had heard from its leader, ${f.interval === null ? 'before the next heartbeat was sent' : `which sends heartbeats every ${Math.round(f.interval)} ms`}: each heartbeat must restart the election timer, and the election timeout must be longer than the heartbeat interval (§5.2).`;
    case 'clearedVote':
      return `${f.server} cleared votedFor ${f.message === null ? '' : `on ${f.message} `}in the same term ${f.term} in which it had voted for ${f.candidate}: only a newer term clears a vote (§5.2).`;
    case 'snapshotAhead':
      return `${f.server} put ${entries(f.applied + 1, f.index)} into its snapshot, though it had applied only up to entry ${f.applied} (§7).`;
    case 'appliedOutOfOrder':
      return `${f.server} applied ${f.before}, then ${f.index}: entries are applied in order, each once.`;
    case 'forgotTerm':
      return f.isRestarted
        ? `${f.server} restarted in term ${f.now}, though it had been in term ${f.term}: its term was not saved.`
        : `${f.server} went back from term ${f.term} to term ${f.now}: terms only grow (§5.1).`;
    case 'forgotVote':
      return `${f.server} restarted and had forgotten its vote for ${f.candidate === f.server ? 'itself' : f.candidate} in term ${f.term}: it was not saved.`;
    case 'forgotEntries':
      return `${f.server} restarted without ${entries(f.from, f.to)}, which it had acknowledged or sent: its log was not saved.`;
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
      return `No leader for ${lasted}, because hopeless candidacies of ${list(f.candidates)} keep resetting the election timer of ${f.server}, which refused them for their last log term or index: only granting a vote, or a message of the current leader, may reset it (§5.2).`;
    case 'splitVotes':
      return `No leader for ${lasted}: ${list(f.candidates)} split the votes in ${f.terms} terms, because their election timeouts are too similar.`;
    case 'refusedVotes':
      return `No leader for ${lasted}: ${list(f.candidates)} asked for votes, and ${list(f.servers)} refused, though they had not voted in that term and no log was behind: equal logs are good enough (§5.4.1).`;
    case 'neverAppends':
      return `${f.server} has led term ${f.term} for ${lasted}, and no entry is in any log${
        f.isAsked
          ? ', though it received a command: it must append it'
          : '. If the test called Start, Start does not append the command'
      } (§5.3).`;
    case 'nobodyStands':
      return `No leader for ${lasted}, and nobody starts an election: no election timer runs out.`;
    case 'unawareOfVictory':
      return `${f.server} has had the votes of a majority in term ${f.term} for ${lasted} and does not lead.`;
    case 'silent':
      return `${list(f.servers)} ${f.servers.length === 1 ? 'has' : 'have'} not replied for ${lasted}, as if a lock were held over a call.`;
    case 'neverCommits':
      return `${f.server} leads and has not committed entry ${f.index} for ${lasted}, though a majority has confirmed it.`;
    case 'neverApplies':
      return `${f.server} has not applied entry ${f.index} for ${lasted}, though it knows that it is committed.`;
    case 'neverGoesBack':
      return `${f.follower} has refused entries of ${f.server} ${f.times} times in ${lasted}, because it is missing entry ${f.index}: nextIndex does not go back.`;
  }
}
