/** Says how each side of a comparison turned out. */
import { entriesBetween, type Operation, type ServerId, type Term } from '../../engine/cluster-model';
import { movesOf, SECOND } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import type { ComparedRuns } from '../../engine/trace/compare/compared-runs';
import { protectsLeader } from '../../engine/trace/compare/contrast';
import { hasWrite, isByHand } from '../../engine/trace/compare/find-harm';
import type { Frame } from '../../engine/trace/frame-types';
import { type RunHarm, serversThatOverwrote } from '../../engine/trace/harm';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import { violationsOf } from '../../engine/trace/trace-violations';
import type { DialogTexts, NoticeTexts } from '../../i18n';
import { committedEntries } from '../../picture/logs/committed-entries';
import { propertyTextsOf, whatBroke } from '../../store/texts/violation-text';

/** How long after the other run's leader was deposed an attempt in this run still counts as the same disruption. */
const LATEST_ATTEMPT = 2 * SECOND;

export interface OutcomeTexts extends Pick<NoticeTexts, 'safety'> {
  readonly comparison: DialogTexts['comparison'];
}

/**
 * The rule's decision on one side and what came of it, as far as either has happened by this frame. It's empty if
 * neither has.
 */
export function outcomeOf(runs: ComparedRuns, side: number, frame: Frame, texts: OutcomeTexts): string {
  const { harms, decisions, scene } = runs.contrast;
  const { comparison } = texts;
  // Once a later term has begun, a sentence about who won this one no longer describes the picture.
  if (harms.some((harm) => harm?.type === 'twoLeaders' && isPastTerm(harm.term, frame, scene?.end))) return '';
  const sentences: string[] = [];
  const decision = decisions[side];
  // The outcome of a disruption already says what the servers did.
  if (decision !== null && frame.time >= decision.at && !protectsLeader(decision.rule))
    sentences.push(comparison.decision(decision));
  const [own, avoided] = [harms[side], harms[1 - side]];
  if (own !== null && frame.time >= own.at) {
    sentences.push(own.type === 'violation' ? whatBroke(own.violation, texts) : comparison.harm(own));
    // Without this sentence, the logs would seem to contradict the previous one.
    const overwrote = serversThatOverwrote(own, frame);
    if (overwrote.length > 0) sentences.push(comparison.overwritten(overwrote));
  } else if (avoided !== null && frame.time >= avoided.at) sentences.push(spared(avoided, runs, side, frame, texts));
  // Without any harm, the decision is old news once the scene is over.
  else if (scene === null || frame.time > scene.end) return '';
  return comparison.sentences(sentences.filter(Boolean));
}

const isPastTerm = (past: Term, { time, servers }: Frame, sceneEnd = 0): boolean =>
  time > sceneEnd && servers.some(({ term }) => term > past);

/** What happened instead of the other run's harm. It's empty if this run has trouble of its own. */
function spared(harm: RunHarm, runs: ComparedRuns, side: number, frame: Frame, texts: OutcomeTexts): string {
  const trace = runs.traces[side];
  const say = texts.comparison.spared;
  if (violationsOf(trace).some(({ at }) => at <= frame.time)) return '';
  const reigns = trace.spans.flat().filter(({ role, from }) => role === 'leader' && from <= frame.time);
  switch (harm.type) {
    case 'lostWrite': {
      // An automatic client's serial numbers may stand for other writes in this run.
      if (!isByHand(trace as RaftTrace, harm.write)) return say.nothingLost;
      const isCommitted = committedEntries(trace, frame).some((log) => hasWrite(log, harm.write));
      return (isCommitted ? say.writeCommitted : say.writeUncommitted)(harm.write.text);
    }
    case 'twoLeaders':
      return say.oneLeader(harm.term, reigns.find(({ term }) => term === harm.term)?.server ?? null);
    case 'missingEntry': {
      const text = harm.write;
      const isWrite = ({ operation }: { operation: Operation }) => formatOperation(operation) === text;
      const isSent = frame.clients.some(({ pending, recent }) => [...pending, ...recent].some(isWrite));
      const isCommitted = committedEntries(trace, frame).some((log) =>
        entriesBetween(log, 1, log.index).some(({ command }) => command.type === 'client' && isWrite(command)),
      );
      return text !== null && isSent && !isCommitted ? say.writeUncommitted(text) : say.nothingLost;
    }
    case 'leaderLosesEntries':
      return say.nothingLost;
    case 'differentCommands':
      return say.sameCommands;
    case 'differentLogs':
      return say.sameLogs;
    case 'wrongAnswer': {
      const { text, at } = harm;
      const answer = transitionAt(runs.traces[1 - side], at)?.events.find((event) => event.type === 'return');
      if (answer === undefined) return '';
      const { client, serial } = answer;
      const { pending, recent } = frame.clients[client - 1];
      const same = [...pending, ...recent].find(
        (one) => one.serial === serial && formatOperation(one.operation) === text,
      );
      if (same === undefined) return '';
      return 'status' in same && same.status !== 'unknown' ? say.answer(text, same.value) : say.noAnswer(text);
    }
    case 'violation':
      return say.holds(propertyTextsOf(harm.violation.property, texts).name);
    case 'deposed': {
      const reign = reigns.find(
        ({ server, from, to }) => server === harm.survivor && from <= harm.at && frame.time < to,
      );
      if (reign?.status !== 'up') return '';
      const since = Math.max(reign.from, movesOf(trace.run)[0]?.from ?? 0);
      const until = Math.min(frame.time, harm.at + LATEST_ATTEMPT);
      return say.stillLeader(reign.server, whyUndisturbed(trace, reign.server, harm.by, since, until), harm.by);
    }
  }
}

/** What kept a server from deposing the leader between two times, if the trace shows that it tried. */
function whyUndisturbed(trace: Trace, leader: ServerId, by: ServerId, from: number, until: number) {
  const transitions = transitionsBetween(trace, from, until);
  const answers = transitions.filter(({ flight }) => flight?.packet.from === by);
  if (answers.some(({ server, rules }) => server === leader && rules.includes('ignoreWhileLed'))) return 'ignored';
  const hasAsked = transitions.some(({ server, rules }) => server === by && rules.includes('askPreVote'));
  return hasAsked && !answers.some(({ rules }) => rules.includes('grantPreVote')) ? 'noPreVotes' : null;
}
