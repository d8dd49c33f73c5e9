import { MILLISECOND, SECOND } from '../../../engine/sim';
import { farApartScenario, farPatientScenario } from '../../scenarios';
import { type Chapter, numberFact, serversFact } from '../chapter-types';
import { cue, ms, onAction, onCandidacy, onCommit, onElected, pointAtServer } from '../cue-matchers';
import type { CueState } from '../cue-state';

const inMs = (duration: number) => numberFact(Math.round(duration / MILLISECOND));
/** The minimum network latency. */
const latency = (at: CueState) => at.cluster.network.quality.latency.min;
const isFar = (at: CueState) => latency(at) > 50 * MILLISECOND;
const CRASH_AT = 2200 * MILLISECOND;

export const chapter: Chapter = {
  id: 'election-timeouts',
  logs: false,
  client: true,
  acts: [
    {
      scenario: farApartScenario,
      cues: [
        cue('far', onElected(1), '§5.6', {
          part: 'short',
          facts: (at) => ({ trip: inMs(latency(at)), wait: inMs(at.cluster.timing.electionMax) }),
          holds: (at) => isFar(at) && at.leaders.join() === '1' && at.term === 1,
          point: pointAtServer(1),
        }),
        cue('impatient', onCandidacy(2), '§5.6', {
          holds: (at) => at.leaders.join() === '1' && at.flights('AppendEntries', { from: 1, to: 2 }).length > 0,
          point: pointAtServer(2),
        }),
        cue('next', onElected(3), '§5.2', {
          facts: () => ({ old: serversFact(1) }),
          holds: (at) => at.leaders[0] === 3 && at.crashed.length === 0 && at.term === 3,
          point: pointAtServer(3),
        }),
        cue('churn', onElected(3), '§5.6', {
          question: 'many-elections',
          facts: (at) => ({ time: inMs(at.time) }),
          holds: (at) =>
            at.term === 10 && at.crashed.length === 0 && at.ids.every((id) => at.server(id).commitIndex === 0),
          point: pointAtServer(3),
        }),
      ],
    },
    {
      scenario: farPatientScenario,
      cues: [
        cue('matched', onCommit(2, 1), '§5.6', {
          part: 'long',
          question: 'timeouts-across-sites',
          facts: (at) => ({
            wait: inMs(at.cluster.timing.electionMin),
            trips: numberFact(10),
          }),
          holds: (at) => isFar(at) && at.leaders.join() === '1' && at.cluster.timing.electionMin >= 20 * latency(at),
          point: pointAtServer(1),
        }),
        cue('calm', onAction('crash', 1), '§5.6', {
          question: 'many-elections',
          pause: ms(-50),
          facts: (at) => ({ seconds: numberFact(Math.floor(at.time / SECOND)) }),
          holds: (at) => at.leaders.join() === '1' && at.term === 1 && at.time > 2 * SECOND,
          point: pointAtServer(1),
        }),
        cue('pause', onCandidacy(3), '§5.6', {
          facts: (at) => ({ dead: serversFact(1), pause: inMs(at.time - CRASH_AT) }),
          holds: (at) => at.crashed.join() === '1' && at.leaders.length === 0,
          point: pointAtServer(3),
        }),
        cue('defaults', onElected(3), '§5.6', {
          question: 'timeouts-across-sites',
          facts: () => ({ etcd: numberFact(1), kafka: numberFact(2), consul: numberFact(5) }),
          holds: (at) => at.leaders.join() === '3' && at.crashed.join() === '1' && at.term === 2,
          point: pointAtServer(3),
        }),
      ],
    },
  ],
};
