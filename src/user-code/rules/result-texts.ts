import type { RuleSwitch } from '../../engine/raft';
import type { UnknownFieldAccess, UserFunctionCallReport } from './call-report';
import type { UserCodeError } from './errors';
import type { FunctionFuzzResult } from './fuzz';
import type { DeviationFromRaft } from './run-user-function';
import { USER_FUNCTION_SPECS, type UserFunctionId } from './user-functions';

/** Localized sentences for the results of a user function. */
interface HuntTexts {
  right(clusters: number, decisions: number): string;
  differs(clusters: number): string;
  readonly stuck: Readonly<Record<'leader' | 'commit', string>>;
  readonly errors: ErrorTexts;
}

interface ErrorTexts {
  syntax(line: number): string;
  missing(name: string): string;
  endless(line: number): string;
  memory(line: number): string;
  stuck(): string;
  unloaded(): string;
  thrown(line: number | null, detail: string): string;
  boolean(found: string): string;
  index(found: string): string;
  candidacy(found: string): string;
  durable(found: string): string;
}

export function userCodeErrorSentence(
  { type, line, detail }: UserCodeError,
  id: UserFunctionId,
  { errors }: { readonly errors: ErrorTexts },
): string {
  if (type === 'answer') return errors[USER_FUNCTION_SPECS[id].returns](detail);
  if (type === 'thrown') return errors.thrown(line, detail);
  return type === 'missing' ? errors.missing(detail) : errors[type](line ?? 1);
}

/** @param broken describes the violation */
export function functionFuzzSentence(
  found: FunctionFuzzResult,
  id: UserFunctionId,
  texts: HuntTexts,
  broken: (found: Extract<FunctionFuzzResult, { type: 'broken' }>) => string,
): string {
  switch (found.type) {
    case 'right':
      return texts.right(found.clusters, found.decisions);
    case 'differs':
      return texts.differs(found.clusters);
    case 'stuck':
      return texts.stuck[found.what];
    case 'broken':
      return broken(found);
    case 'failed':
      return userCodeErrorSentence(found.error, id, texts);
  }
}

interface HintTexts {
  unknownField(field: UnknownFieldAccess): string;
  readonly slotZero: string;
}

/**
 * Hints about coding errors in a call, such as reading an unknown field or counting `matchIndex[0]`, which isn't a
 * server.
 */
export const codingHintSentences = (
  { unknownFields, countsSlotZero }: UserFunctionCallReport,
  texts: HintTexts,
): readonly string[] => [
  ...unknownFields.slice(0, 3).map(texts.unknownField),
  ...(countsSlotZero ? [texts.slotZero] : []),
];

interface ReasonTexts {
  readonly exercises: Readonly<Record<UserFunctionId, { readonly reasons: Readonly<Record<string, string>> }>>;
}

/** Why Raft answers differently. Empty if the call had a coding error, which says nothing about the rule. */
export function raftReasonSentence(
  id: UserFunctionId,
  deviation: DeviationFromRaft,
  call: UserFunctionCallReport,
  texts: ReasonTexts,
): string {
  return call.readsUnknownField || call.countsSlotZero ? '' : (texts.exercises[id].reasons[reasonOf(deviation)] ?? '');
}

/** The rule switch that causes the same kind of mistake. Null if there's none, or if the call had a coding error. */
export function switchLike(deviation: DeviationFromRaft, report: UserFunctionCallReport): RuleSwitch | null {
  if (report.readsUnknownField || report.countsSlotZero) return null;
  const { decision, call } = deviation;
  const { me, request = {} } = call.given;
  switch (decision.type) {
    case 'grantVote':
      return reasonOf(deviation) === 'laterLastTerm' && Number(request.lastLogIndex) < me.lastLogIndex
        ? 'termAndLength'
        : null;
    case 'keepEntries':
      return decision.answer < Number(call.returnedByRaft) ? 'overTruncate' : null;
    case 'commitEntries':
      return reasonOf(deviation) === 'holdBackOldTerm' ? 'commitOldTerm' : null;
    case 'storeTerm':
    case 'storeVote':
      return 'noPersistVote';
    case 'storeLog':
      return 'ackBeforeFsync';
    default:
      return null;
  }
}

/** A key for the Raft rule, or the part of it, that this call is about. */
function reasonOf({ rule, decision, call }: DeviationFromRaft): string {
  const { me, request = {} } = call.given;
  const isMajority = (count: number) => count > me.servers.length / 2;
  if (rule === 'grantVote' || rule === 'refuseStaleLog') {
    const byTerm = Number(request.lastLogTerm) - me.lastLogTerm;
    const byLength = Number(request.lastLogIndex) - me.lastLogIndex;
    if (byTerm !== 0) return byTerm > 0 ? 'laterLastTerm' : 'earlierLastTerm';
    return byLength === 0 ? 'equalLog' : byLength > 0 ? 'longerLog' : 'shorterLog';
  }
  if (rule === 'countVote') return 2 * me.votes.length === me.servers.length ? 'exactlyHalf' : rule;
  if (decision.type === 'takeSnapshot') return decision.answer < me.commitIndex ? 'tooFew' : rule;
  if (decision.type !== 'commitEntries') return rule;
  const index = decision.answer;
  if (index < me.commitIndex) return 'staysCommitted';
  if (index < Number(call.returnedByRaft)) return 'takeHighest';
  return isMajority(me.servers.filter((id) => me.matchIndex[id] >= index).length) ? 'holdBackOldTerm' : 'noMajority';
}
