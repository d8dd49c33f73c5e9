/** The elections, votes, rejections, commits, deletions, and step-downs that happen while a step plays. */
import type { ServerId } from '../../engine/cluster-model';
import type { AnyTransition } from '../../engine/sim';
import type { ProtocolDecision } from '../../engine/trace/decision-evidence';
import {
  commitIndexAdvance,
  leaderSteppedDown,
  startedElection,
  truncatedEntriesOf,
  wonElection,
} from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import { traceOfStep } from '../../steps/step-stage';
import type { PlayedStep } from './played-steps';

interface StepEvent {
  readonly kind: 'runs' | 'wins' | 'votes' | 'denies' | 'rejects' | 'commits' | 'deletes' | 'steps down';
  readonly server: ServerId;
  readonly detail: string;
}

/** When a step starts playing. If the player cuts to it, that's the step's own time. */
export const startOfPlay = ({ before, step }: PlayedStep) =>
  step.playsFrom ?? (before.run === step.run ? before.time : step.time);

export function eventsDuring(played: PlayedStep): StepEvent[] {
  const [{ step }, start] = [played, startOfPlay(played)];
  if (start >= step.time) return [];
  const trace = traceOfStep(step);
  const { servers } = frameAt(trace, step.time);
  return transitionsBetween(trace, start, step.time).flatMap((transition) => {
    const { server } = transition;
    if (server === null) return [];
    const decision = trace.kit.decisionOf?.(transition, servers[server - 1]) ?? null;
    return [...eventsIn(transition, decision)].map(([kind, detail]) => ({ kind, server, detail }));
  });
}

function* eventsIn(
  transition: AnyTransition,
  decision: ProtocolDecision | null,
): Generator<[StepEvent['kind'], string]> {
  const { before, after } = transition;
  const term = `in term ${after?.currentTerm}`;
  if (startedElection(transition)) yield ['runs', term];
  if (wonElection(transition)) yield ['wins', term];
  const committed = commitIndexAdvance(transition);
  if (committed && before?.role === 'leader' && before.currentTerm === after?.currentTerm)
    yield ['commits', `up to entry ${committed.to}`];
  if (leaderSteppedDown(transition)) yield ['steps down', term];
  if (decision?.question.type === 'vote') {
    const candidate = `S${decision.question.candidate}`;
    yield decision.answer === 'yes' ? ['votes', `for ${candidate}`] : ['denies', `${candidate} its vote`];
  }
  if (decision?.question.type === 'append' && decision.answer === 'no')
    yield [
      'rejects',
      decision.evidence?.type === 'slot' ? `at entry ${decision.evidence.theirs.index}` : 'an old term',
    ];
  const deleted = truncatedEntriesOf(transition);
  if (deleted) yield ['deletes', `from entry ${deleted.kept + 1}`];
}

/** One line for each step in which something happens. */
export const listEvents = (steps: readonly PlayedStep[]): string =>
  steps
    .flatMap((step) => {
      const events = eventsDuring(step).map(({ server, kind, detail }) => `S${server} ${kind} ${detail}`);
      return events.length === 0 ? [] : `${step.id}: ${events.join(', ')}`;
    })
    .join('\n');
