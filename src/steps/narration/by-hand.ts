/** Narrates a cluster that's directed by hand, in the puzzle board's words. Only runs with such moves load this. */
import { talkKindOf, termOfTalk } from '../../engine/board/board-move';
import { type MoveRecord, outcomeOf, wordOf } from '../../engine/board/move-outcome';
import type { ServerId } from '../../engine/cluster-model';
import { isOptionOn } from '../../engine/protocols/raft/effective-options';
import type { RuleId } from '../../engine/raft';
import { moveAt, type Transition } from '../../engine/sim';
import { isReadOperation } from '../../engine/sim/operation-text';
import type { Frame } from '../../engine/trace/frame-types';
import { clusterAt, transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { BoardTexts } from '../../i18n';
import type { Situation } from '../../i18n/situation-text-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { election, newCrown } from './elections';
import type { ByHand } from './narrated-situation';
import { type ActionOfRun, followsRules, frameBefore, perAction } from './per-action';
import { newsSince, type RecentEvent, situationAt, violationIn } from './situation';
import { heldBack, holds } from './writes';

/** The rules that "Why?" explains after a move, most important first. */
const DECIDING: readonly RuleId[] = [
  'truncateConflict',
  'holdBackOldTerm',
  'commitByCounting',
  'winElection',
  'quorumLost',
  'refuseOlderTerm',
  'refuseSecondVote',
  'refuseStaleLog',
  'refusePreVote',
  'ignoreWhileLed',
  'grantVote',
  'appendNoop',
];

/** The situations whose sentences assume that the timers or the clients are running. */
const TIMED: readonly string[] = ['leaderless', 'heartbeats', 'stream', 'termClimbs', 'termStays', 'removed', 'deaf'];

const copyAt = (trace: RaftTrace, time: number) => trace.kit.copy(clusterAt(trace, time));

const hostsBefore = perAction((trace, { at }) => copyAt(trace as RaftTrace, Math.max(0, at - 1)).hosts);

function told(parts: ByHand['parts'], transitions: readonly Transition[] = []): ByHand {
  const rule = DECIDING.find((one) => transitions.some(({ rules }) => rules.includes(one)));
  const deciding = rule && transitions.findLast(({ rules }) => rules.includes(rule));
  return { type: 'byHand', parts, transition: deciding && { ...deciding, rules: [rule] } };
}

/** What to say while the cluster is held, or just after a leader has appended the no-op that it held back. */
export function byHandAt(trace: Trace, frame: Frame): ByHand | Situation | RecentEvent | null {
  const recorded = moveAt(trace.run, frame.time)?.actions[0];
  if (recorded === undefined) return null;
  if (frame.isByHand) return ofMove(trace, frame, recorded) ?? whileHeld(trace, frame, recorded);
  const lead = transitionsBetween(
    trace as RaftTrace,
    Math.max(recorded.at, newsSince(trace, frame)),
    frame.time,
  ).findLast(
    ({ action, rules, server }) =>
      action?.type === 'lead' && rules.includes('appendNoop') && frame.servers[(server ?? 0) - 1].role === 'leader',
  );
  return lead?.server ? told([{ type: 'noop', server: lead.server }], [lead]) : null;
}

/** Narrates an ordinary action, such as a crash, without promising anything that takes a timer. */
function whileHeld(trace: Trace, frame: Frame, { at, action }: ActionOfRun): Situation | RecentEvent {
  const usual = situationAt(trace, frame);
  const transition = transitionAt(trace as RaftTrace, at) as Transition;
  if (usual.type === 'brokenLink') return { ...usual, unled: null };
  if (usual.type === 'recovered') return newCrown(trace, frame, at) ?? { type: 'event', transition };
  if (!TIMED.includes(usual.type)) return usual;
  return action.type === 'crash' || action.type === 'pause'
    ? { type: 'stopped', server: action.server, isPaused: action.type === 'pause' }
    : { type: 'event', transition };
}

function ofMove(trace: Trace, frame: Frame, recorded: ActionOfRun): ByHand | null {
  const { at, action } = recorded;
  if (action.type !== 'talk' && action.type !== 'submit') return null;
  const { server: from } = action;
  const before = hostsBefore(trace, recorded);
  if (before[from - 1]?.status !== 'up') return null;
  const transitions = transitionsBetween(trace as RaftTrace, at - 1, frame.time);
  const { hosts: after, flights } = copyAt(trace as RaftTrace, frame.time);
  const record: MoveRecord = {
    before,
    after,
    transitions,
    wasCommitted: (entry) => committedEntries(trace, frame).some((last) => holds(last, entry)),
  };
  const isOver = transitions.length > 1 && flights.length === 0 && frame.servers.every(isIdle);
  const dropped = droppedBy(transitions[0]);
  if (action.type === 'submit') {
    if (isReadOperation(action.operation))
      return isOver ? told([outcomeOf({ type: 'read', server: from }, record), ...dropped]) : null;
    const accepted = transitions.findLast(({ server, rules }) => server === from && rules.includes('acceptCommand'));
    return accepted?.after
      ? told([{ type: 'write', server: from, word: wordOf(accepted.after.log) }, ...dropped])
      : null;
  }
  const { to } = action;
  if (to === null) {
    if (after[from - 1].server.role === 'leader') return null;
    const { currentTerm, options } = before[from - 1].server;
    return told([
      { type: 'stands', server: from, term: currentTerm + 1, isPreVote: isOptionOn(options, 'preVote') },
      ...dropped,
    ]);
  }
  if (after[to - 1] === undefined) return null;
  const host = before[from - 1];
  if (!isOver)
    return told([{ type: 'talking', kind: talkKindOf(host, to), from, to, term: termOfTalk(host, to) }, ...dropped]);
  return told(outcomeOfTalk(trace, frame, recorded, [from, to], record), transitions);
}

/** The messages that a move drops when it holds a running cluster. */
function droppedBy(move: Transition | undefined): ByHand['parts'] {
  const count = move?.events.filter((event) => event.type === 'lose' && event.reason === 'dropped').length;
  return count ? [{ type: 'dropped', count }] : [];
}

const isIdle = ({ status, writing }: Frame['servers'][number]) => status !== 'up' || writing === null;

/** The board's outcome, along with what it means for the whole cluster. */
function outcomeOfTalk(
  trace: Trace,
  frame: Frame,
  recorded: ActionOfRun,
  [from, to]: readonly [ServerId, ServerId],
  record: MoveRecord,
): ByHand['parts'] {
  const outcome = outcomeOf({ type: 'talk', from, to }, record);
  const deleted = 'deleted' in outcome ? outcome.deleted : [];
  if (!followsRules(trace, frame)) {
    const violation = violationIn(trace, frame);
    const isNews = deleted.length > 0 || violation?.type !== violationIn(trace, frameBefore(trace, recorded))?.type;
    return violation && isNews ? [outcome, violation] : [outcome];
  }
  if (outcome.type !== 'won' && outcome.type !== 'taken') {
    const voting = election(trace, frame);
    const isHopeless = voting?.type === 'splitVote' || (voting?.type === 'staleCandidate' && voting.server === from);
    return isHopeless && voting.term === frame.servers[from - 1].term
      ? [outcome, voting.type === 'splitVote' ? voting : { ...voting, deposed: undefined }]
      : [outcome];
  }
  if (deleted.length > 0)
    return [
      { ...outcome, waits: null },
      { type: 'uncommitted', words: deleted },
    ];
  const old = outcome.type === 'taken' && outcome.waits?.type !== 'copies' ? heldBack(trace, frame) : null;
  const isAboutIt = old?.leader.id === from && outcome.committed.length === 0;
  return isAboutIt ? [old] : [outcome];
}

/** @param sentenceOf words a part that the board has no sentence for */
export const byHandSentence = ({ parts }: ByHand, texts: BoardTexts, sentenceOf: (situation: Situation) => string) =>
  texts.byHand.together(
    parts.map((part) => {
      switch (part.type) {
        case 'talking':
          return texts.byHand.talking(texts.talk(part.kind, part.from, part.to, part.term));
        case 'stands':
          return texts.byHand.stands(part.server, part.term, part.isPreVote);
        case 'dropped':
          return texts.byHand.dropped(part.count);
        case 'noop':
          return texts.byHand.noop(part.server);
        case 'uncommitted':
          return texts.byHand.uncommitted(part.words);
        case 'heldBack':
        case 'splitVote':
        case 'staleCandidate':
        case 'sharedTerm':
        case 'lostCommit':
          return sentenceOf(part);
        default:
          return texts.outcome(part);
      }
    }),
  );
