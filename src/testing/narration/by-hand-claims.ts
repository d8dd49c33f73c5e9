/** What the sentences about a move by hand claim, clause by clause. */
import type { Refusal, Replication } from '../../engine/board';
import type { Entry } from '../../engine/cluster-model';
import type { ByHandPart } from '../../steps/narration/narrated-situation';
import {
  type Clauses,
  committedIn,
  deletedIn,
  isBehind,
  isSameEntry,
  isWin,
  leads,
  sentIn,
  serverOf,
  votesIn,
} from './facts';
import { entriesOf, isBlocked, leadersIn, type RunPast, stores } from './history';

const wordsOf = (entries: readonly Entry[]) =>
  entries.map(({ command }) => (command.type === 'client' && Reflect.get(command.operation, 'value')) || null).join();

/** The last move by hand, the steps since, and the servers before it. */
function lastMove({ steps, worlds }: RunPast) {
  const i = steps.findLastIndex(({ action }) => action?.type === 'talk' || action?.type === 'submit');
  return { action: steps[i].action, steps: steps.slice(i), before: worlds[i].servers };
}

function refusalClauses(refusal: Refusal, from: number, to: number, term: number, past: RunPast): Clauses {
  const [asker, refuser] = [from, to].map((id) => serverOf(past, id));
  const hadLeader = past.worlds.some((world) => leadersIn(world).length > 0);
  switch (refusal.type) {
    case 'laterTerm':
      return { 'it is already in that term': refuser.currentTerm === refusal.term && refusal.term >= term };
    case 'voted':
      return { 'it had voted for another': votesIn(past, term).get(to) === refusal.candidate };
    case 'lastTerm':
      return { 'its log ends in a later term': refuser.log.term > asker.log.term };
    case 'length':
      return { 'its log is longer': isBehind(asker, refuser) && refuser.log.index > asker.log.index };
    case 'hasLeader':
      return { 'only a leader is in the way': hadLeader && !isBehind(asker, refuser) && refuser.currentTerm < term };
    case 'other':
      return { 'a reason is given': false };
    case 'silent': {
      const isCut = isBlocked(past.now, from, to) || isBlocked(past.now, to, from);
      const causes = { [refuser.status]: true, cut: isCut, hasLeader: hadLeader };
      return { 'this is why no answer came': refusal.cause !== null && causes[refusal.cause] };
    }
  }
}

function replicationClauses(what: Replication, from: number, to: number, past: RunPast): Clauses {
  const { before } = lastMove(past);
  const [leader, follower, old] = [serverOf(past, from), serverOf(past, to), before[to - 1]];
  const { waits } = what;
  const isCommitted = committedIn(past).some((one) => isSameEntry(one, leader.log));
  return {
    'it copied these': wordsOf(entriesOf(follower.log).filter((one) => !stores(old, one))) === what.copied.join(),
    'it deleted these': wordsOf(entriesOf(old.log).filter((one) => !stores(follower, one))) === what.deleted.join(),
    'it committed these':
      wordsOf(entriesOf(leader.log).slice(before[from - 1].commitIndex, leader.commitIndex)) === what.committed.join(),
    'the exchange is over': stores(follower, leader.log) || leader.log.index === 0,
    'it is waiting': waits === null || leader.commitIndex < leader.log.index,
    'only it doesn’t know of the commit': waits === null || isCommitted === (waits.type === 'unaware'),
    'the entry is old': waits?.type !== 'oldTerm' || leader.log.term < leader.currentTerm,
    'more copies would commit it': waits?.type !== 'copies' || leader.log.term === leader.currentTerm,
    'the copies are too few': waits?.type !== 'copies' || waits.copies * 2 <= waits.of,
  };
}

/** Null for a part that's also an ordinary situation. */
export function byHandClauses(part: ByHandPart, past: RunPast): Clauses | null {
  const { action, steps, before } = lastMove(past);
  const granted = (type: string, to: number, all = steps) =>
    all.flatMap(sentIn).filter((one) => one.type === type && one.to === to && Reflect.get(one, 'voteGranted'));
  switch (part.type) {
    case 'talking':
      return {
        'it is this exchange': action?.type === 'talk' && action.server === part.from && action.to === part.to,
        'only a leader sends its log': (before[part.from - 1].role === 'leader') === (part.kind === 'send'),
      };
    case 'stands': {
      if (!steps.some(({ kind }) => kind === 'electionTimeout')) return { 'it is about to': action?.type === 'talk' };
      const { role, currentTerm, votedFor } = serverOf(past, part.server);
      return {
        'it is running for this term': part.isPreVote
          ? role === 'precandidate' && currentTerm + 1 === part.term
          : role === 'candidate' && currentTerm === part.term && votedFor === part.server,
      };
    }
    case 'write':
      return { 'it appended this': wordsOf([serverOf(past, part.server).log]) === part.word };
    case 'dropped':
      return { 'the move lost these': steps[0].events.filter(({ type }) => type === 'lose').length === part.count };
    case 'noop': {
      const { log } = serverOf(past, part.server);
      const isNew = (one: Entry) => one.command.type === 'noop' && !stores(before[part.server - 1], one);
      return { 'it has appended a no-op since the move': entriesOf(log).some(isNew) };
    }
    case 'uncommitted': {
      const deleted = steps.flatMap(deletedIn);
      return {
        'they were deleted': wordsOf(deleted) === part.words.join(),
        'they were never committed': !committedIn(past).some((one) => deleted.some((lost) => isSameEntry(one, lost))),
      };
    }
    case 'preVote':
      return {
        'it got this pre-vote': granted('PreVoteResponse', part.from).some(({ from }) => from === part.to),
        'it needs more': part.votes < part.needed && serverOf(past, part.from).currentTerm + 1 === part.term,
      };
    case 'vote': {
      const votes = granted('RequestVoteResponse', part.from, [...past.steps]).filter(
        (one) => 'term' in one && one.term === part.term,
      );
      return {
        'it got this vote': votesIn(past, part.term).get(part.to) === part.from,
        'it needs more': part.votes < part.needed && part.votes <= votes.length + 1,
      };
    }
    case 'stepsDown':
      return {
        'it has stepped down': before[part.server - 1].role === 'leader' && !leads(past, part.server),
        'it sent nothing': steps.flatMap(sentIn).every(({ from }) => from !== part.server),
        'only CheckQuorum can have done it':
          past.now.options.checkQuorum &&
          serverOf(past, part.server).currentTerm === before[part.server - 1].currentTerm,
      };
    case 'noVote':
    case 'noPreVote':
    case 'notTaken':
      return {
        'it sent a request': steps.flatMap(sentIn).some(({ from, to }) => from === part.from && to === part.to),
        'it didn’t win': !steps.some(isWin),
        ...refusalClauses(part.refusal, part.from, part.to, part.term, past),
      };
    case 'won':
    case 'taken':
      return {
        'it won in this move': steps.some(isWin) === (part.type === 'won'),
        ...replicationClauses(part, part.from, part.to, past),
      };
    default:
      return null;
  }
}
