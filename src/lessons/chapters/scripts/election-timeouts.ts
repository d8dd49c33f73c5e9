import { MILLISECOND, SECOND } from '../../../engine/sim';
import { highLatencyLongTimeoutsScenario, highLatencyScenario } from '../../scenarios';
import { type Chapter, numberCaptionValue, serversCaptionValue } from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnCommit,
  cueOnElected,
  cueOnElectionStart,
  defineCue,
  ms,
  serverHighlightTarget,
} from '../cue-matchers';

const inMs = (duration: number) => numberCaptionValue(Math.round(duration / MILLISECOND));
/** The minimum network latency. */
const latency = (at: ClusterAtCue) => at.cluster.network.quality.latency.min;
const isFar = (at: ClusterAtCue) => latency(at) > 50 * MILLISECOND;
const CRASH_AT = 2200 * MILLISECOND;

export const chapter: Chapter = {
  id: 'election-timeouts',
  logs: false,
  client: true,
  acts: [
    {
      scenario: highLatencyScenario,
      cues: [
        defineCue('far', cueOnElected(1), '§5.6', {
          part: 'short',
          facts: (at) => ({ trip: inMs(latency(at)), wait: inMs(at.cluster.timing.electionMax) }),
          about: { servers: [1] },
          holds: (at) => isFar(at) && at.leaders.join() === '1' && at.term === 1,
          point: serverHighlightTarget(1),
        }),
        defineCue('impatient', cueOnElectionStart(2), '§5.6', {
          about: { servers: [1, 2] },
          holds: (at) => at.leaders.join() === '1' && at.flights('AppendEntries', { from: 1, to: 2 }).length > 0,
          point: serverHighlightTarget(2),
        }),
        defineCue('next', cueOnElected(3), '§5.2', {
          facts: () => ({ old: serversCaptionValue(1) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders[0] === 3 && at.crashed.length === 0 && at.term === 3,
          point: serverHighlightTarget(3),
        }),
        defineCue('churn', cueOnElected(3), '§5.6', {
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
      cues: [
        defineCue('matched', cueOnCommit(2, 1), '§5.6', {
          part: 'long',
          question: 'timeouts-across-sites',
          facts: (at) => ({
            wait: inMs(at.cluster.timing.electionMin),
            trips: numberCaptionValue(10),
          }),
          holds: (at) => isFar(at) && at.leaders.join() === '1' && at.cluster.timing.electionMin >= 20 * latency(at),
          point: serverHighlightTarget(1),
        }),
        defineCue('calm', cueOnAction('crash', 1), '§5.6', {
          question: 'many-elections',
          pause: ms(-50),
          facts: (at) => ({ seconds: numberCaptionValue(Math.floor(at.time / SECOND)) }),
          holds: (at) => at.leaders.join() === '1' && at.term === 1 && at.time > 2 * SECOND,
          point: serverHighlightTarget(1),
        }),
        defineCue('pause', cueOnElectionStart(3), '§5.6', {
          facts: (at) => ({ dead: serversCaptionValue(1), pause: inMs(at.time - CRASH_AT) }),
          about: { servers: [1, 3] },
          holds: (at) => at.crashed.join() === '1' && at.leaders.length === 0,
          point: serverHighlightTarget(3),
        }),
        defineCue('defaults', cueOnElected(3), '§5.6', {
          question: 'timeouts-across-sites',
          facts: () => ({ etcd: numberCaptionValue(1), kafka: numberCaptionValue(2), consul: numberCaptionValue(5) }),
          about: { servers: [3] },
          holds: (at) => at.leaders.join() === '3' && at.crashed.join() === '1' && at.term === 2,
          point: serverHighlightTarget(3),
        }),
      ],
    },
  ],
};
