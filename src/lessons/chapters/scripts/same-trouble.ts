import type { AnyTransition } from '../../../engine/sim';
import { type LastRequest, lastRequest } from '../../protocols/chapter-helpers';
import {
  COMPARED_PROTOCOLS,
  type ComparedFailure,
  type ComparedProtocol,
  runWithFailure,
} from '../../protocols/comparison-runs';
import { type TransitionMatcher, whenActionDone, whenRuleFires } from '../../protocols/scenario-plan';
import { type CaptionFacts, type Chapter, type ChapterAct, countFact, numberFact } from '../chapter-types';
import type { CueState } from '../cue-state';

/** The maximum time from the start of the failure to the last cue. */
const ACT_LENGTH = 3_000_000;

/** The runs of all compared protocols with the same failure. */
function together(trouble: ComparedFailure): Pick<ChapterAct, 'scenario' | 'beside'> {
  const [own, ...others] = COMPARED_PROTOCOLS.map((id) => runWithFailure(id, trouble));
  return {
    scenario: { id: null, run: own.run, from: own.since, until: own.since + ACT_LENGTH },
    beside: others.map(({ run, since }) => ({ run, shift: since - own.since })),
  };
}

const MAJORITIES = ['paxos', 'zab', 'raft'] as const satisfies readonly ComparedProtocol[];

const all = <Id extends ComparedProtocol>(
  ids: readonly Id[],
  wanted: TransitionMatcher,
): Partial<Record<ComparedProtocol, TransitionMatcher>> => Object.fromEntries(ids.map((id) => [id, wanted]));

/** Matches a response to a client. */
const answered: TransitionMatcher = ({ events }: AnyTransition) => events.some(({ type }) => type === 'return');

/** Matches the election of a new leader. */
const TAKEN_OVER = { paxos: whenRuleFires('lead'), zab: whenRuleFires('activate'), raft: whenRuleFires('winElection') };

const askedOf = (at: CueState, id: ComparedProtocol): LastRequest | null => {
  const { cluster, time } = at.of(id);
  return lastRequest(cluster.clients, time);
};
const statuses = (at: CueState) => COMPARED_PROTOCOLS.map((id) => askedOf(at, id)?.status).join(' ');
const waitedIn = (at: CueState, id: ComparedProtocol): number => Math.round((askedOf(at, id)?.waited ?? 0) / 1000);
/** The longest wait of a client among the majority-based protocols. */
const longest = (at: CueState) => numberFact(Math.max(...MAJORITIES.map((id) => waitedIn(at, id))));

/** Whether all five servers of every protocol still have the first write. */
const keepsAll = (at: CueState): boolean => COMPARED_PROTOCOLS.every((id) => at.of(id).keepers('x=1').length === 5);

const SOURCE = 'Gray & Lamport (2006)';

export const chapter: Chapter = {
  id: 'same-trouble',
  logs: true,
  client: false,
  still: 'taken-over',
  acts: [
    {
      ...together('leader-dies'),
      cues: [
        {
          id: 'dies',
          part: 'dies',
          when: all(COMPARED_PROTOCOLS, whenActionDone('crash')),
          section: SOURCE,
          holds: (at) =>
            COMPARED_PROTOCOLS.every(
              (id) => at.of(id).who('crashed').length === 1 && at.of(id).keepers('x=2').length === 5,
            ) && statuses(at) === 'waits waits waits waits',
        },
        {
          id: 'taken-over',
          when: TAKEN_OVER,
          section: SOURCE,
          holds: (at) =>
            MAJORITIES.every((id) => at.of(id).who('leading', 'leads', 'leader').length === 1) &&
            at.of('two-phase-commit').who('inDoubt').length === 4,
        },
        {
          id: 'answered',
          verdict: true,
          when: all(MAJORITIES, answered),
          pause: 20_000,
          section: SOURCE,
          facts: (at): CaptionFacts => ({ wait: longest(at) }),
          holds: (at) =>
            statuses(at) === 'waits done done done' && at.of('two-phase-commit').who('inDoubt').length === 4,
        },
        {
          id: 'back',
          when: { 'two-phase-commit': answered },
          pause: 60_000,
          section: SOURCE,
          holds: (at) =>
            statuses(at) === 'refused done done done' &&
            at.of('two-phase-commit').keepers('x=2', 'void').length === 5 &&
            keepsAll(at),
        },
      ],
    },
    {
      ...together('split'),
      cues: [
        {
          id: 'splits',
          part: 'splits',
          when: all(COMPARED_PROTOCOLS, whenActionDone('partition')),
          section: SOURCE,
          facts: (at) => ({ few: countFact(sides(at)[0]), many: countFact(sides(at)[1]) }),
          holds: (at) => sides(at).join() === '2,3',
        },
        {
          id: 'both-sides',
          when: { ...TAKEN_OVER, 'two-phase-commit': whenRuleFires('abortOnSilence') },
          section: SOURCE,
          holds: (at) =>
            MAJORITIES.every((id) => at.of(id).who('leading', 'leads', 'leader').length >= 1) &&
            at.of('raft').who('leader').length === 2,
        },
        {
          id: 'through',
          verdict: true,
          when: all(COMPARED_PROTOCOLS, answered),
          pause: 20_000,
          section: SOURCE,
          holds: (at) => statuses(at) === 'refused done done done',
        },
        {
          id: 'heals',
          when: all(COMPARED_PROTOCOLS, whenActionDone('heal')),
          pause: 200_000,
          section: SOURCE,
          holds: (at) =>
            keepsAll(at) &&
            MAJORITIES.every((id) => at.of(id).keepers('x=2').length === 5) &&
            at.of('raft').who('leader').length === 1,
        },
      ],
    },
    {
      ...together('majority-gone'),
      cues: [
        {
          id: 'gone',
          part: 'gone',
          when: all(COMPARED_PROTOCOLS, whenActionDone('clientRequest')),
          section: SOURCE,
          facts: (at) => ({ gone: countFact(at.of('raft').who('crashed').length) }),
          holds: (at) => COMPARED_PROTOCOLS.every((id) => at.of(id).who('crashed').length === 3),
        },
        {
          id: 'nobody',
          verdict: true,
          when: { 'two-phase-commit': answered },
          pause: 200_000,
          section: SOURCE,
          holds: (at) => statuses(at) === 'refused waits waits waits',
        },
        {
          id: 'return',
          when: all(MAJORITIES, answered),
          pause: 20_000,
          section: SOURCE,
          holds: (at) => statuses(at) === 'refused done done done' && keepsAll(at),
        },
      ],
    },
    {
      ...together('slow-disk'),
      cues: [
        {
          id: 'slow',
          part: 'slow',
          when: all(COMPARED_PROTOCOLS, whenActionDone('clientRequest')),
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
          verdict: true,
          when: { 'two-phase-commit': answered },
          section: SOURCE,
          facts: (at) => ({
            slow: numberFact(waitedIn(at, 'two-phase-commit')),
            raft: numberFact(waitedIn(at, 'raft')),
          }),
          holds: (at) => statuses(at) === 'done done done done',
        },
        {
          id: 'beside',
          part: 'beside',
          when: { 'two-phase-commit': whenRuleFires('forget') },
          section: SOURCE,
          figure: { type: 'verdicts' },
          holds: (at) => at.of('two-phase-commit').who('coordinator').length === 1,
        },
      ],
    },
  ],
};

/** How many servers are on each side of the cut, the leader's first. */
const sides = (at: CueState): readonly number[] => {
  const { groups } = at.of('raft').cluster.network;
  return [...new Set(groups)].map((side) => groups.filter((each) => each === side).length).sort();
};
