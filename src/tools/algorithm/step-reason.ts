/** Explains what a server handled in a step, and why the highlighted line did what it did. */
import { decisiveLine } from '../../engine/listing/decisive-line';
import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import type { ListingStep } from '../../engine/listing/listing-step';
import { type AppendEntries, type RequestVote, type RuleId, termAt } from '../../engine/raft';
import { explainTransition } from '../../engine/trace/explain/explain-transition';
import { frameAt } from '../../engine/trace/frame-at';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import { type AlgorithmTexts, type ExplanationTexts, type ListingTexts, serverName, topicTextsOf } from '../../i18n';
import type { StepFacts } from '../../i18n/en/sandbox/algorithm';
import { followsRules } from '../../steps/narration/per-action';
import { lineValues } from './line-values';

/** Describes a step's event as the phrase that follows the server's name, such as "receives RequestVote from S4". */
export function eventOf({ transition: { kind, flight } }: ListingStep, { events }: AlgorithmTexts): string {
  if (kind === 'electionTimeout' || kind === 'heartbeatTimeout') return events[kind];
  if (flight === null) return events.restart;
  const { type, from } = flight.packet;
  if (type === 'ClientRequest') return events.command;
  return type.endsWith('Response')
    ? events.reply(type.replace('Response', ''), serverName(from))
    : events.request(type, serverName(from));
}

/**
 * The engine's rules whose explanations fit a line, best first. They state only what the server itself can see, so they
 * stay true while another rule is off.
 */
const RULES_OF_LINE: Readonly<Record<string, readonly RuleId[]>> = {
  load: ['restartFromDisk'],
  newerTerm: ['ignoreLateVote', 'ignoreStaleResponse'],
  adoptTerm: ['adoptNewerTerm'],
  stepDown: ['leaderStepsDown'],
  staleReply: ['ignoreOlderResponse'],
  staleCandidate: ['refuseOlderTerm'],
  staleLeader: ['refuseOlderTerm'],
  oneVote: ['refuseSecondVote'],
  grantVote: ['grantVoteAgain'],
  majorityOfVotes: ['countVote'],
  becomeLeader: ['winElection'],
  initProgress: ['initLeader'],
  appendNoop: ['appendNoop'],
  replicateToAll: ['heartbeat'],
  retriedCommand: ['awaitCommand'],
  appendCommand: ['acceptCommand'],
  followLeader: ['yieldToLeader', 'resetTimerByLeader'],
  consistencyCheck: ['failConsistencyCheck'],
  stepBack: ['stepBack'],
  latestProbe: ['ignoreStaleResponse'],
  nothingNew: ['ignoreStaleResponse'],
  advanceMatch: ['advanceMatch'],
};

function factsOfStep(trace: Trace, { transition, before, after }: ListingStep): StepFacts {
  const [old, now] = [before.server, after.server];
  const m = (transition.flight?.packet ?? {}) as Partial<Omit<AppendEntries, 'type'> & Omit<RequestVote, 'type'>>;
  const { from = 0, entries = [], prevLogIndex = 0, lastLogIndex = 0, lastLogTerm = 0 } = m;
  const conflict = entries.find(({ index, term }) => index <= old.log.index && termAt(old.log, index) !== term);
  const stored = [now.log.index, ...now.peers.map((p) => now.matchIndex[p] ?? 0)].sort((a, b) => b - a);
  const countedAt = (index: number) => ({
    index,
    term: termAt(now.log, Math.min(index, now.log.index)),
    count: stored.filter((one) => one >= index).length,
  });
  return {
    me: serverName(now.id),
    from: from === 0 ? '' : serverName(from),
    term: now.currentTerm,
    theirTerm: m.term ?? 0,
    servers: stored.length,
    wasCandidate: old.role === 'candidate',
    oldVote: old.votedFor === null ? null : old.votedFor === old.id ? 'itself' : serverName(old.votedFor),
    hasGranted: now.votedFor === from,
    // This is lazy because building an earlier frame replays the run from a keyframe, and few reasons need it.
    get isByRules() {
      return followsRules(trace, frameAt(trace, transition.at));
    },
    leader: now.leader === null ? null : serverName(now.leader),
    ownLast: { index: old.log.index, term: old.log.term },
    theirLast: { index: lastLogIndex, term: lastLogTerm },
    conflict: conflict && { index: conflict.index, theirs: conflict.term, own: termAt(old.log, conflict.index) },
    prev: prevLogIndex,
    match: prevLogIndex + entries.length,
    lastIndex: now.log.index,
    committed: { from: old.commitIndex + 1, to: now.commitIndex },
    acknowledged: countedAt(now.matchIndex[from] ?? 0),
    onMajority: countedAt(now.commitIndex > old.commitIndex ? now.commitIndex : stored[stored.length >> 1]),
  };
}

interface Texts {
  readonly words: AlgorithmTexts;
  readonly explanations: ExplanationTexts;
  readonly listing: ListingTexts;
}

interface LitLine {
  readonly id: string;
  /** Whether the step would have gone differently if no rule switch had changed this line. */
  readonly isFault: boolean;
  readonly reason: string;
}

/**
 * The line to highlight for a step, and its reason.
 *
 * @param sought a line that the reader asked for, which replaces the decisive one if the step reached it
 */
export function litLineOf(trace: Trace, step: ListingStep, texts: Texts, sought?: string): LitLine | null {
  const decisive = decisiveLine(step);
  const id = step.lines.some((line) => line.id === sought) ? sought : decisive?.id;
  if (id === undefined) return null;
  const isFault = id === decisive?.id && decisive.kind === 'fault';
  const reason = isFault
    ? faultOf(trace, step, id, texts.words)
    : reasonOf(trace, step, id, id === decisive?.id, texts);
  // The no-op appears in the picture in the same step, so it can't go unmentioned.
  const addsNoop = id === 'becomeLeader' && step.after.server.log.index > step.before.server.log.index;
  return { id, isFault, reason: addsNoop ? texts.words.withNoop(reason) : reason };
}

function faultOf(trace: Trace, step: ListingStep, id: string, { faults, needed }: AlgorithmTexts): string {
  const isBySwitch = step.before.server.options.off.every((rule) => Object.values(LINE_SWITCHES).flat().includes(rule));
  return (isBySwitch && faults[id]?.(factsOfStep(trace, step))) || needed;
}

function isOfCurrentTerm(trace: Trace, step: ListingStep): boolean {
  const { term, theirTerm } = factsOfStep(trace, step);
  return term === theirTerm;
}

function reasonOf(trace: Trace, step: ListingStep, id: string, isDecisive: boolean, texts: Texts): string {
  const { words, explanations, listing } = texts;
  const { transition } = step;
  const values = lineValues(step, id, words.values);
  const rule = RULES_OF_LINE[id]?.find(
    // A late vote's explanation names the server's own term, but with a rule off, the vote may be from an earlier one.
    (one) => transition.rules.includes(one) && (one !== 'ignoreLateVote' || isOfCurrentTerm(trace, step)),
  );
  if (rule !== undefined && (isDecisive || values?.tookEffect))
    return topicTextsOf(explanations, rule).why(explainTransition(trace as RaftTrace, transition, rule).facts);
  if (isDecisive)
    return words.reasons[id]?.(factsOfStep(trace, step)) ?? words.nothingChanges(serverName(step.after.id));
  if (id === 'apply') return words.applies(factsOfStep(trace, step));
  // Any other line that took effect gets its general reason, if it has one.
  const general = (listing.reasons as Readonly<Record<string, string>>)[id];
  if (!values?.tookEffect) return words.conditionIsFalse;
  return general ?? words.ranWith([values.read, ...values.did].filter(Boolean));
}
