/** Drafts a story's title from its steps' summaries: what sets the story off, and the most telling thing that follows. */
import { NOOP_TEXT } from '../../engine/sim/raft-cluster';
import { frameAt } from '../../engine/trace/frame-at';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { DraftTexts } from '../../i18n';
import type { TitleFact } from '../../i18n/draft-text-params';
import { withServerNames } from '../../i18n/server-display-names';
import { writeOf } from '../narration/writes';
import { traceOfStep } from '../step-stage';
import { type Stretch, summaryOfStretch } from './run-steps';
import type { SummaryPart } from './step-moves';

/** What a title can say, from the most telling to the least. */
const RANKS: readonly TitleFact['type'][] = [
  'lostCommit',
  'sharedTerm',
  'staleRead',
  'overwritten',
  'splitVote',
  'committed',
  'won',
  'stopped',
  'cutOff',
  'brokenLink',
  'appended',
  'restarted',
  'running',
];

const actorOf = (fact: TitleFact) => ('leader' in fact ? fact.leader : 'server' in fact ? fact.server : null);

const isFault = ({ type }: TitleFact) => type === 'stopped' || type === 'cutOff' || type === 'brokenLink';

/** Whether the server was a leader with an uncommitted write when it last crashed in this step. */
function crashesDuringWrite({ run, from, at }: Stretch, id: number): boolean {
  const trace = traceOfStep({ run });
  const crash = transitionsBetween(trace as RaftTrace, from, at).findLast(
    ({ action }) => action?.type === 'crash' && action.server === id,
  );
  if (crash === undefined) return false;
  const { role, log, term, commitIndex } = frameAt(trace, crash.at - 1).servers[id - 1];
  const isWrite = ![null, '', NOOP_TEXT].includes(writeOf(log));
  return role === 'leader' && log.term === term && log.index > commitIndex && isWrite;
}

function factOf(part: SummaryPart, stretch: Stretch): TitleFact | null {
  switch (part.type) {
    case 'statusChange': {
      const { change, servers, site } = part;
      if (change === 'resume') return null;
      if (change === 'restart') return { type: 'restarted', servers };
      const isDuringWrite = change === 'crash' && servers.some((id) => crashesDuringWrite(stretch, id));
      return { type: 'stopped', change, servers, site, isDuringWrite };
    }
    case 'replicated': {
      const { leader, write, outcome, appended } = part;
      if (write === null) return null;
      if (outcome === 'onMajority' || outcome === 'commits') return { type: 'committed', leader, write };
      return appended > 0 ? { type: 'appended', leader, write } : null;
    }
    case 'lostCommit':
    case 'sharedTerm':
    case 'staleRead':
    case 'overwritten':
    case 'splitVote':
    case 'won':
    case 'cutOff':
    case 'brokenLink':
    case 'running':
      return part;
    default:
      return null;
  }
}

export const titleFactsOf = (step: Stretch, summary = summaryOfStretch(step)): TitleFact[] =>
  summary.flatMap(({ part, from, at }) => factOf(part, { ...step, from, at }) ?? []);

/** One or two facts, in the story's order. Empty if nothing happens that a title could name. */
export function tellingFactsOf(facts: readonly TitleFact[]): TitleFact[] {
  const rankOf = ({ type }: TitleFact) => RANKS.indexOf(type);
  // Of two that are equally telling, the later is closer to how the story ends.
  const bestOf = (some: readonly TitleFact[]) => some.toReversed().toSorted((a, b) => rankOf(a) - rankOf(b))[0];
  const best = bestOf(facts);
  const isHarm = best !== undefined && rankOf(best) < RANKS.indexOf('committed');
  const candidates = isHarm ? facts.slice(0, facts.indexOf(best) + 1) : facts;
  const start = candidates.find(isFault) ?? candidates[0];
  if (start === undefined) return [];
  const end = bestOf(facts.slice(facts.indexOf(start) + 1));
  if (end !== undefined) return [start, end];
  // A story that ends with its only fault is told apart by what leads up to it.
  const before = facts.at(-2);
  const isEnough = start.type === 'stopped' && start.isDuringWrite;
  return before === undefined || isEnough ? [start] : [before, start];
}

/** @param count how many servers there are, which is all that there is to say if nothing happens */
export function titleOfFacts(
  bySteps: readonly (readonly TitleFact[])[],
  names: readonly string[] | undefined,
  count: number,
  texts: DraftTexts,
): string {
  const { clauses, join, idle } = texts.title;
  const facts = tellingFactsOf(bySteps.flat());
  if (facts.length === 0) return idle(count);
  const [start, end = start] = facts;
  const isComeback =
    (start.type === 'stopped' || start.type === 'cutOff') &&
    start.servers.some((id) => id === actorOf(end)) &&
    !bySteps.some((ofStep) => ofStep.includes(start) && ofStep.includes(end));
  return withServerNames(names ?? [], () => {
    const [first, second] = facts.map((fact) => clauses[fact.type](fact as never));
    return join(first, second, isComeback).replace(/\s+/g, ' ');
  });
}

export const draftTitle = (steps: readonly Stretch[], count: number, texts: DraftTexts): string =>
  titleOfFacts(
    steps.map((step) => titleFactsOf(step)),
    steps[0]?.run.config.names,
    count,
    texts,
  );
