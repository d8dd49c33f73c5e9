import { MILLISECOND, SECOND } from '../../../engine/sim';
import { highLatencyLongTimeoutsScenario, highLatencyScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, serverHighlightTarget } from '../step-builders';

const inMs = (duration: number) => fact.number(Math.round(duration / MILLISECOND));
/** The minimum network latency. */
const latency = (at: ClusterAtStep) => at.cluster.network.quality.latency.min;
const isFar = (at: ClusterAtStep) => latency(at) > 50 * MILLISECOND;
const CRASH_AT = 2200 * MILLISECOND;

export const chapter: Chapter = {
  id: 'election-timeouts',
  showsAll: true,
  logs: false,
  client: true,
  acts: [
    {
      scenario: highLatencyScenario,
      steps: [
        defineStep('far', on.elected(1), '§5.6', {
          part: 'short',
          facts: (at) => ({ trip: inMs(latency(at)), wait: inMs(at.cluster.timing.electionMax) }),
          about: { servers: [1], heartbeats: true, timers: true },
          holds: (at) => isFar(at) && at.leaders.join() === '1' && at.term === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('impatient', on.electionStart(2), '§5.6', {
          about: { servers: [1, 2], timers: true, heartbeats: true, messages: true },
          holds: (at) => at.leaders.join() === '1' && at.flights('AppendEntries', { from: 1, to: 2 }).length > 0,
          point: serverHighlightTarget(2),
        }),
        defineStep('next', on.elected(3), '§5.2', {
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders[0] === 3 && at.crashed.length === 0 && at.term === 3,
          point: serverHighlightTarget(3),
        }),
        defineStep('churn', on.elected(3), '§5.6', {
          question: 'many-elections',
          facts: (at) => ({ time: inMs(at.time) }),
          holds: (at) =>
            at.term === 10 && at.crashed.length === 0 && at.ids.every((id) => at.server(id).commitIndex === 0),
          point: serverHighlightTarget(3),
        }),
      ],
    },
    {
      scenario: highLatencyLongTimeoutsScenario,
      steps: [
        defineStep('matched', on.commit(2, 1), '§5.6', {
          part: 'long',
          question: 'timeouts-across-sites',
          facts: (at) => ({
            wait: inMs(at.cluster.timing.electionMin),
            trips: fact.number(10),
          }),
          about: { timers: true, client: true },
          holds: (at) => isFar(at) && at.leaders.join() === '1' && at.cluster.timing.electionMin >= 20 * latency(at),
          point: serverHighlightTarget(1),
        }),
        defineStep('calm', on.action('crash', 1), '§5.6', {
          question: 'many-elections',
          pause: ms(-50),
          facts: (at) => ({ seconds: fact.number(Math.floor(at.time / SECOND)) }),
          about: { timers: true, heartbeats: true, messages: true },
          holds: (at) => at.leaders.join() === '1' && at.term === 1 && at.time > 2 * SECOND,
          point: serverHighlightTarget(1),
        }),
        defineStep('pause', on.electionStart(3), '§5.6', {
          facts: (at) => ({ dead: fact.servers(1), pause: inMs(at.time - CRASH_AT) }),
          about: { servers: [1, 3], timers: true },
          holds: (at) => at.crashed.join() === '1' && at.leaders.length === 0,
          point: serverHighlightTarget(3),
        }),
        defineStep('defaults', on.elected(3), '§5.6', {
          question: 'timeouts-across-sites',
          facts: () => ({ etcd: fact.number(1), kafka: fact.number(2), consul: fact.number(5) }),
          about: { servers: [3] },
          holds: (at) => at.leaders.join() === '3' && at.crashed.join() === '1' && at.term === 2,
          point: serverHighlightTarget(3),
        }),
      ],
    },
  ],
};
