/** Works out what a Raft server decided in a transition, and what it compared or counted. */
import { type AppendEntries, entryAt, type RequestVote, type RuleId } from '../../raft';
import type { PreVote } from '../../raft/message';
import type { ServerSummary, Transition } from '../../sim';
import {
  commitDecisionOf,
  type DecisionEvidence,
  numberComparisonEvidence,
  type ProtocolDecision,
  quorumCountOf,
  voteTalliesPerVoterSet,
} from '../../trace/decision-evidence';
import { truncatedEntriesOf } from '../../trace/explain/detect-server-changes';
import type { ProtocolServerView } from '../../trace/frame-types';

interface Step {
  readonly before: ServerSummary;
  readonly after: ServerSummary;
  readonly fired: (...rules: readonly RuleId[]) => boolean;
}

export function raftDecisionOf(
  { before, after, rules, flight, kind, action }: Transition,
  view: ProtocolServerView,
): ProtocolDecision | null {
  if (before === null || after === null) return null;
  if (action?.type === 'wipe') return { question: { type: 'startEmpty' }, answer: 'open', evidence: { type: 'wiped' } };
  const step: Step = { before, after, fired: (...some) => some.some((rule) => rules.includes(rule)) };
  const { fired } = step;
  const packet = flight?.packet;
  const isRead = kind === 'deliver' && packet?.type === 'ClientRequest' && packet.command.operation.type === 'read';
  // A read is answered without any rule firing only if the leader skips confirming its leadership.
  if (rules.length === 0) return isRead && after.role === 'leader' ? answersRead({ type: 'unasked' }) : null;
  const other = snapshot(step) ?? read(step, view) ?? change(step) ?? transfer(step, view);
  if (other !== null) return other;
  if (packet?.type === 'RequestVote' || packet?.type === 'PreVote') return vote(step, packet);
  if (packet?.type === 'AppendEntries') return append(step, packet);
  if (fired('leaderStepsDown') && packet !== undefined && 'term' in packet) {
    return stepDown(numberComparisonEvidence('term', packet.term, before.currentTerm));
  }
  if (fired('quorumLost')) return stepDown({ type: 'noQuorum' });
  if (fired('redirectClient')) {
    return { question: { type: 'redirect', leader: view.leader }, answer: 'no', evidence: { type: 'notLeader' } };
  }
  if (fired('stepBack', 'jumpBack') && packet?.type === 'AppendEntriesResponse') {
    const evidence = { type: 'mismatch', index: packet.prevLogIndex } as const;
    return { question: { type: 'stepBack', follower: packet.from }, answer: 'open', evidence };
  }
  // Counts are read from the server's current state, so they are valid only while its role and term are the same.
  if (view.role !== after.role || view.term !== after.currentTerm) return null;
  if (fired('winElection', 'beginElection', 'electAgain', 'askPreVote', 'countVote', 'countPreVote', 'countRefusal')) {
    return election(step, view);
  }
  if (after.role !== 'leader') return null;
  if (after.commitIndex > before.commitIndex) return commitDecisionOf(after.commitIndex, view);
  if (fired('advanceMatch') && packet !== undefined && 'matchIndex' in packet)
    return commitDecisionOf(packet.matchIndex, view);
  return after.log.index > before.log.index ? commitDecisionOf(after.log.index, view) : null;
}

const stepDown = (evidence: DecisionEvidence): ProtocolDecision => ({
  question: { type: 'stepDown' },
  answer: 'no',
  evidence,
});

const answersRead = (evidence: DecisionEvidence, answer: 'yes' | 'open' = 'yes'): ProtocolDecision => ({
  question: { type: 'read' },
  answer,
  evidence,
});

function read({ after, fired }: Step, { configuration, leaderActivity }: ProtocolServerView): ProtocolDecision | null {
  if (fired('readStale')) return answersRead({ type: 'unasked' });
  if (fired('readByLease')) return answersRead({ type: 'lease' });
  if (fired('followerRead')) return answersRead({ type: 'applied', index: after.lastApplied });
  if (fired('readAwaitsOwnTerm')) return answersRead({ type: 'noOwnCommit' }, 'open');
  const isConfirmed = fired('serveRead', 'sendReadIndex');
  if (leaderActivity === null || !(isConfirmed || fired('beginRead', 'noteReadIndex'))) return null;
  return answersRead(quorumCountOf('answers', configuration, leaderActivity.confirmedBy), isConfirmed ? 'yes' : 'open');
}

function snapshot({ before, after, fired }: Step): ProtocolDecision | null {
  if (!fired('takeSnapshot', 'installSnapshot', 'keepAfterSnapshot', 'ignoreOldSnapshot')) return null;
  const covered = { from: (before.snapshot?.last.index ?? 0) + 1, to: after.snapshot?.last.index ?? 0 };
  const applied = { type: 'applied', index: after.lastApplied } as const;
  if (fired('takeSnapshot')) return { question: { type: 'compact', ...covered }, answer: 'yes', evidence: applied };
  const question = { type: 'install', ...covered } as const;
  if (fired('ignoreOldSnapshot')) return { question, answer: 'open', evidence: applied };
  const keeps = after.log.index > covered.to;
  return { question, answer: 'yes', evidence: keeps ? { type: 'keeps', index: after.log.index } : { type: 'behind' } };
}

function change({ fired }: Step): ProtocolDecision | null {
  if (fired('leaveCluster')) return stepDown({ type: 'notMember' });
  if (!fired('refuseEarlyChange', 'refuseSecondChange', 'giveUpCatchUp')) return null;
  const type = fired('giveUpCatchUp') ? 'tooSlow' : fired('refuseEarlyChange') ? 'noOwnCommit' : 'changeOpen';
  return { question: { type: 'changeMembers' }, answer: 'no', evidence: { type } };
}

function transfer({ fired }: Step, { leaderActivity, membership }: ProtocolServerView): ProtocolDecision | null {
  if (fired('holdForTransfer'))
    return { question: { type: 'redirect', leader: null }, answer: 'no', evidence: { type: 'handsOver' } };
  if (fired('abandonTransfer'))
    return { question: { type: 'handOver', heir: null }, answer: 'open', evidence: { type: 'noTakeover' } };
  if (fired('stayQuiet') && membership === 'voter')
    return { question: { type: 'abstain' }, answer: 'open', evidence: { type: 'noPriority' } };
  const to = leaderActivity?.transferTo ?? null;
  if (!fired('beginTransfer') || to === null) return null;
  const evidence = fired('yieldToPriority') ? ({ type: 'priority' } as const) : null;
  return { question: { type: 'handOver', heir: to }, answer: 'open', evidence };
}

function vote({ before, fired }: Step, request: RequestVote | PreVote): ProtocolDecision {
  const isPreVote = request.type === 'PreVote';
  const isGranted = fired('grantVote', 'grantVoteAgain', 'grantPreVote', 'resetTimerByVote');
  // A leader stepping down matters more than the vote that it denies.
  if (!isGranted && before.role === 'leader' && fired('leaderStepsDown'))
    return stepDown(numberComparisonEvidence('term', request.term, before.currentTerm));
  return {
    question: { type: 'vote', candidate: request.from, isPreVote },
    answer: isGranted ? 'yes' : 'no',
    evidence: fired('ignoreWhileLed') ? { type: 'hearsLeader' } : voteEvidence(before, request, isGranted),
  };
}

/** The first of the voter's checks that the candidate fails, or the last check if it passes them all. */
function voteEvidence(voter: ServerSummary, request: RequestVote | PreVote, isGranted: boolean): DecisionEvidence {
  const { currentTerm, votedFor, log } = voter;
  const theirs = { index: request.lastLogIndex, term: request.lastLogTerm };
  const logs = { type: 'lastEntries', theirs, local: { index: log.index, term: log.term } } as const;
  if (request.type === 'PreVote') {
    if (request.nextTerm <= currentTerm) return numberComparisonEvidence('term', request.term, currentTerm);
    const isBehind = theirs.term < log.term || (theirs.term === log.term && theirs.index < log.index);
    return isGranted || isBehind ? logs : { type: 'hearsLeader' };
  }
  if (request.term < currentTerm) return numberComparisonEvidence('term', request.term, currentTerm);
  const hasVoted = request.term === currentTerm && votedFor !== null && votedFor !== request.from;
  return hasVoted ? { type: 'voted', candidate: votedFor, term: currentTerm } : logs;
}

function append({ before, after, fired }: Step, request: AppendEntries): ProtocolDecision {
  const { term, prevLogIndex, prevLogTerm, entries } = request;
  const question = { type: 'append', from: prevLogIndex + 1, to: prevLogIndex + entries.length } as const;
  const answer = fired('acceptHeartbeat', 'appendEntries', 'keepEntries', 'truncateConflict') ? 'yes' : 'no';
  const terms = numberComparisonEvidence('term', term, before.currentTerm);
  if (term < before.currentTerm) return { question, answer, evidence: terms };
  if (fired('leaderStepsDown')) return stepDown(terms);
  const [lost] = truncatedEntriesOf({ before, after })?.lost ?? [];
  if (lost !== undefined) {
    const theirs = entryAt(after.log, lost.index);
    return {
      question: { type: 'overwrite', from: lost.index, to: before.log.index },
      answer: 'yes',
      evidence: theirs && { type: 'slot', theirs: { index: theirs.index, term: theirs.term }, found: lost.term },
    };
  }
  if (fired('yieldToLeader')) return stepDown({ type: 'leads', term });
  const isRoutine = answer === 'yes' && after.log === before.log;
  if (isRoutine && fired('followCommit')) {
    const evidence = { type: 'committed', index: request.leaderCommit } as const;
    return { question: { type: 'commit', index: after.commitIndex }, answer, evidence };
  }
  const found = entryAt(before.log, prevLogIndex)?.term ?? null;
  const evidence = { type: 'slot', theirs: { index: prevLogIndex, term: prevLogTerm }, found } as const;
  return { question, answer, evidence, isRoutine };
}

function election({ before, after, fired }: Step, { votes, configuration }: ProtocolServerView): ProtocolDecision {
  const isPreVote = after.role === 'precandidate';
  const term = after.currentTerm + (isPreVote ? 1 : 0);
  if (after.role !== 'leader' && fired('beginElection', 'electAgain', 'askPreVote')) {
    const isTimeout = !fired('electAtOnce') && (isPreVote || before.role !== 'precandidate');
    const evidence = isTimeout
      ? ({ type: 'timeout' } as const)
      : fired('electAtOnce')
        ? ({ type: 'told' } as const)
        : null;
    return { question: { type: 'stand', term, isPreVote }, answer: 'open', evidence };
  }
  const rows = voteTalliesPerVoterSet(configuration, (id) => votes?.[id - 1] ?? 'unknown');
  return {
    question: { type: 'win', term, isPreVote },
    answer: after.role === 'leader' ? 'yes' : 'open',
    evidence: { type: 'count', of: isPreVote ? 'prevotes' : 'votes', rows },
  };
}
