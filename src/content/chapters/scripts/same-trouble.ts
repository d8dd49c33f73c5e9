import type { AnyTransition } from '../../../engine/sim';
import { lastClientRequestAt } from '../../protocols/chapter-helpers';
import {
  COMPARED_PROTOCOLS,
  type ComparedFailure,
  type ComparedProtocol,
  protocolComparisonRun,
} from '../../protocols/comparison-runs';
import { fact, on } from '../../vocabulary';
import type { Chapter, ChapterAct } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';

/** The maximum time from the start of an act to its last step. */
const ACT_LENGTH = 3_000_000;

/** The runs of all compared protocols with the same failure. */
function together(trouble: ComparedFailure): Pick<ChapterAct, 'scenario' | 'sideBySide'> {
  const [own, ...others] = COMPARED_PROTOCOLS.map((id) => protocolComparisonRun(id, trouble));
  return {
    scenario: { id: null, run: own.run, from: own.since, until: own.since + ACT_LENGTH },
    sideBySide: others.map(({ run, since }) => ({ run, shift: since - own.since })),
  };
}

const MAJORITIES = ['paxos', 'zab', 'raft'] as const satisfies readonly ComparedProtocol[];

const all = <Id extends ComparedProtocol>(
  ids: readonly Id[],
  wanted: on.TransitionMatcher,
): Partial<Record<ComparedProtocol, on.TransitionMatcher>> => Object.fromEntries(ids.map((id) => [id, wanted]));

/** Matches a response to a client. */
const answered: on.TransitionMatcher = ({ events }: AnyTransition) => events.some(({ type }) => type === 'return');

/** Matches the election of a new leader. */
const TAKEN_OVER = {
  paxos: on.rule('lead'),
  zab: on.rule('activate'),
  raft: on.rule('winElection'),
};

const statuses = (at: ClusterAtStep) =>
  COMPARED_PROTOCOLS.map((id) => lastClientRequestAt(at.of(id).cluster.clients)?.status).join(' ');

/** Whether all five servers of every protocol still have the first write. */
const keepsAll = (at: ClusterAtStep): boolean =>
  COMPARED_PROTOCOLS.every((id) => at.of(id).serversStoring('x=1').length === 5);

const SOURCE = 'Gray & Lamport (2006)';

export const chapter: Chapter = {
  id: 'same-trouble',

  acts: [
    {
      ...together('leader-dies'),
      steps: [
        {
          id: 'dies',
          part: 'dies',
          when: all(COMPARED_PROTOCOLS, on.action('crash')),
          section: SOURCE,
          holds: (at) =>
            COMPARED_PROTOCOLS.every(
              (id) => at.of(id).who('crashed').length === 1 && at.of(id).serversStoring('x=2').length === 5,
            ) && statuses(at) === 'waits waits waits waits',
        },
        {
          id: 'taken-over',
          aside: true,
          when: TAKEN_OVER,
          section: SOURCE,
          holds: (at) =>
            MAJORITIES.every((id) => at.of(id).who('leading', 'leads', 'leader').length === 1) &&
            at.of('two-phase-commit').who('inDoubt').length === 4,
        },
        {
          id: 'answered',
          when: all(MAJORITIES, answered),
          pause: 20_000,
          section: SOURCE,
          holds: (at) =>
            statuses(at) === 'waits done done done' && at.of('two-phase-commit').who('inDoubt').length === 4,
        },
        {
          id: 'back',
          aside: true,
          when: { 'two-phase-commit': answered },
          pause: 60_000,
          section: SOURCE,
          holds: (at) =>
            statuses(at) === 'refused done done done' &&
            at.of('two-phase-commit').serversStoring('x=2', 'void').length === 5 &&
            keepsAll(at),
        },
      ],
    },
    {
      ...together('split'),
      steps: [
        {
          id: 'splits',
          part: 'splits',
          when: all(COMPARED_PROTOCOLS, on.action('partition')),
          section: SOURCE,
          holds: (at) => sides(at).join() === '2,3',
        },
        {
          id: 'both-sides',
          aside: true,
          when: { ...TAKEN_OVER, 'two-phase-commit': on.rule('abortOnSilence') },
          section: SOURCE,
          holds: (at) =>
            MAJORITIES.every((id) => at.of(id).who('leading', 'leads', 'leader').length >= 1) &&
            at.of('raft').who('leader').length === 2,
        },
        {
          id: 'through',
          when: all(COMPARED_PROTOCOLS, answered),
          pause: 20_000,
          section: SOURCE,
          holds: (at) => statuses(at) === 'refused done done done',
        },
        {
          id: 'heals',
          aside: true,
          when: all(COMPARED_PROTOCOLS, on.action('heal')),
          pause: 200_000,
          section: SOURCE,
          holds: (at) =>
            keepsAll(at) &&
            MAJORITIES.every((id) => at.of(id).serversStoring('x=2').length === 5) &&
            at.of('raft').who('leader').length === 1,
        },
      ],
    },
    {
      ...together('majority-gone'),
      steps: [
        {
          id: 'gone',
          part: 'gone',
          when: all(COMPARED_PROTOCOLS, on.action('clientRequest')),
          section: SOURCE,
          facts: (at) => ({ gone: fact.count(at.of('raft').who('crashed').length) }),
          holds: (at) => COMPARED_PROTOCOLS.every((id) => at.of(id).who('crashed').length === 3),
        },
        {
          id: 'nobody',
          when: { 'two-phase-commit': answered },
          pause: 200_000,
          section: SOURCE,
          holds: (at) => statuses(at) === 'refused waits waits waits',
        },
        {
          id: 'return',
          aside: true,
          when: all(MAJORITIES, answered),
          pause: 20_000,
          section: SOURCE,
          holds: (at) => statuses(at) === 'refused done done done' && keepsAll(at),
        },
      ],
    },
    {
      ...together('slow-disk'),
      steps: [
        {
          id: 'slow',
          part: 'slow',
          when: all(COMPARED_PROTOCOLS, on.action('clientRequest')),
          section: SOURCE,
          holds: (at) =>
            COMPARED_PROTOCOLS.every((id) => at.of(id).cluster.hosts.filter(({ disk }) => disk.min > 1e5).length === 1),
        },
        {
          id: 'not-waiting',
          when: all(MAJORITIES, answered),
          section: SOURCE,
          holds: (at) => statuses(at) === 'waits done done done',
        },
        {
          id: 'last',
          aside: true,
          when: { 'two-phase-commit': answered },
          section: SOURCE,
          holds: (at) => statuses(at) === 'done done done done',
        },
        {
          id: 'beside',
          part: 'beside',
          when: { 'two-phase-commit': on.rule('forget') },
          section: SOURCE,
          holds: (at) => at.of('two-phase-commit').who('coordinator').length === 1,
          showsVerdicts: true,
        },
      ],
    },
  ],
};

/** How many servers are on each side of the partition, smallest side first. */
const sides = (at: ClusterAtStep): readonly number[] => {
  const { groups } = at.of('raft').cluster.network;
  return [...new Set(groups)].map((side) => groups.filter((each) => each === side).length).sort();
};
