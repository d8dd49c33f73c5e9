import type { RuleId } from '../../engine/raft';
import type { Transition } from '../../engine/sim';
import { explanationStepOf } from '../../engine/trace/explain/explain-transition';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { type ExplanationTexts, serverName, topicTextsOf } from '../../i18n';

/**
 * A step of log replication in the paper's terms, or null for any other event. The reasons are the ones that the
 * Algorithm pane gives, with the variables and the request's fields added.
 */
export function inVariables(trace: RaftTrace, transition: Transition, texts: ExplanationTexts): string | null {
  const { rules, server, flight, events, before, after, at } = transition;
  if (server === null || before === null || after === null) return null;
  const { variables: words, mismatch } = texts;
  const factsOf = (rule: RuleId) => explanationStepOf(trace, transition, rule).facts;
  const why = (...wanted: RuleId[]) => {
    const rule = wanted.find((one) => rules.includes(one));
    return rule && topicTextsOf(texts, rule).why(factsOf(rule));
  };
  if (rules.includes('initLeader')) return words.elected(serverName(server), before.log.index + 1);
  const packet = flight?.packet;
  if (packet?.type === 'AppendEntries') {
    const { prevLogIndex, prevLogTerm } = packet;
    if (rules.includes('failConsistencyCheck'))
      return words.join([
        words.rejects(serverName(server), prevLogIndex, prevLogTerm),
        mismatch(factsOf('failConsistencyCheck')),
      ]);
    const stored = why('truncateConflict', 'appendEntries');
    return stored ? words.join([words.passes(prevLogIndex), stored]) : null;
  }
  if (packet?.type !== 'AppendEntriesResponse') return null;
  const backedUp = why('stepBack', 'jumpBack');
  if (backedUp) {
    const requests = events.flatMap((event) =>
      event.type === 'send' && event.flight.packet.type === 'AppendEntries' ? event.flight.packet : [],
    );
    return words.join([backedUp, ...requests.map((sent) => words.request(sent.prevLogIndex, sent.prevLogTerm))]);
  }
  const nextIndex = () => clusterAt(trace, at).hosts[server - 1].server.nextIndex[packet.from];
  const isLate = !packet.success && after.role === 'leader' && packet.term === after.currentTerm;
  if (isLate && packet.prevLogIndex >= nextIndex() && !clusterAt(trace, at).options.pipeline)
    return words.late(serverName(packet.from), nextIndex());
  const advanced = after.role === 'leader' && why('advanceMatch');
  if (!advanced) return null;
  const result = after.commitIndex > before.commitIndex ? words.commits(after.commitIndex) : words.next(nextIndex());
  return words.join([advanced, result]);
}
