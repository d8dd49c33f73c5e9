/**
 * Challenges in which the reader applies a remedy from the third tour. Their situations are written as scenario text.
 */
import { compileScenario } from '../../../engine/scenario-text/compile/compile-scenario';
import type { Run } from '../../../engine/sim';
import { startedElection } from '../../../engine/trace/explain/detect-server-changes';
import { assert } from '../../../engine/utils';
import { fact, on } from '../../vocabulary';
import {
  type Challenge,
  matchesNumberChoice,
  pausedRun,
  rangeAnswerChoice,
  singleChoiceQuestion,
  whichValueQuestion,
  whichWordQuestion,
  yesOrNoQuestion,
} from '../challenge-builders';
import { runStateAt, runTransitionsBetween, serversExcept, withRaftOptions } from '../run-queries';

/** Compiles scenario lines into a run that's paused between `before` and `after`. */
function situationOf(before: readonly string[], after: readonly string[]) {
  const scene = compileScenario([...before, '>', ...after].join('\n'));
  assert(scene.ok, 'the lines of a challenge can be carried out');
  const { run, start, end } = scene.value;
  return pausedRun<Run>({ ...run, text: undefined }, start, end);
}

const named = (ids: readonly number[]) => ids.map((id) => `S${id}`).join(' ');

/** A client repeats a write after another client has written. */
export const serialNumberChallenge: Challenge = {
  id: 'same-number',
  logs: true,
  client: true,
  draw: (random) => {
    const isFirstLost = random.cycle([false, true, false]);
    const [old, leader] = random.shuffle(serversExcept(3));
    const [own, other] = random.shuffle([1, 2, 3, 4]).map((value) => `x=${value}`);
    const situation = situationOf(
      [
        'servers 3',
        'with no-op',
        `elect S${old}`,
        `copy S${old} to ${named(serversExcept(3, old))}`,
        `write ${own} at S${old}, ${isFirstLost ? 'only to nobody' : 'answer lost'}`,
        `crash S${old}`,
        `elect S${leader}`,
        `write ${other} at S${leader}, from client 2`,
      ],
      // The heartbeat lets the follower apply the last entry, so that both show the final value.
      [`retry at S${leader}`, `S${leader} sends heartbeats`],
    );
    const { run, instant, play } = situation;
    const value = `x=${runStateAt(run, play.until).value(leader, 'x')}`;
    return {
      ...situation,
      parts: [whichValueQuestion('value', [own, other], value)],
      facts: { leader: fact.servers(leader), old: fact.servers(old), own: fact.text(own), other: fact.text(other) },
      outcome: value === own ? 'applied' : 'skipped',
      rule: 'awaitCommand',
      section: '§8; D§6.3',
      change: { run: withRaftOptions(run, { off: ['noDedup'] }), time: instant },
    };
  },
};

/** A leader is asked for a value, and may have to make the read wait. */
export const safeReadChallenge: Challenge = {
  id: 'safe-read',
  logs: true,
  client: true,
  draw: (random) => {
    const [reached, hasOwnEntry] = random.cycle([
      [1, true],
      [2, true],
      [3, false],
      [3, true],
      [2, false],
    ] as const);
    const [old, leader, ...others] = random.shuffle(serversExcept(5));
    const situation = situationOf(
      [
        'servers 5',
        `elect S${old}`,
        `write x=1 at S${old}`,
        `crash S${old}`,
        `elect S${leader}`,
        `restart S${old}`,
        hasOwnEntry ? `write x=2 at S${leader}` : `S${leader} sends heartbeats`,
        `cut ${named([leader, ...others.slice(0, reached)])}`,
      ],
      [`read x at S${leader}`],
    );
    const { run, instant, play } = situation;
    const fires = (rule: 'serveRead' | 'readAwaitsOwnTerm') =>
      runTransitionsBetween(run, instant, play.until).some(on.rule(rule));
    const outcome = fires('serveRead') ? 'answers' : fires('readAwaitsOwnTerm') ? 'ownTerm' : 'majority';
    return {
      ...situation,
      decidedAt: runTransitionsBetween(run, instant, play.until).find(on.rule('serveRead'))?.at,
      parts: [whichWordQuestion('read', ['answers', 'majority', 'ownTerm'], outcome)],
      facts: { leader: fact.servers(leader), side: fact.count(reached + 1), all: fact.count(5) },
      outcome,
      rule: 'serveRead',
      change: { run: withRaftOptions(run, { off: ['readLocal'] }), time: instant },
    };
  },
};

/** Ranges of election timeouts, in milliseconds. */
const TIMEOUTS = [
  [50, 100],
  [150, 300],
  [500, 1000],
  [1500, 3000],
] as const;

/** Broadcast times outside all of these ranges, so that the outcome does not depend on chance. */
const BROADCAST_TIMES = [400, 120, 1200, 20, 340, 40];

/** A candidate's votes race its own timer. */
export const slowVotesChallenge: Challenge = {
  id: 'slow-votes',
  logs: false,
  client: false,
  draw: (random) => {
    const broadcast = random.cycle(BROADCAST_TIMES);
    const candidate = random.int(1, 3);
    const electionWith = ([min, max]: readonly [number, number]) => {
      const situation = situationOf(
        ['servers 3', 'with no-op', `delay ${broadcast / 2} ms`, `timeout ${min} to ${max} ms`, 'wait 1 ms'],
        [`S${candidate} times out, until sent`, `wait ${broadcast + 10} ms`],
      );
      const { role, currentTerm } = runStateAt(situation.run, situation.play.until).server(candidate);
      return { situation, wins: role === 'leader' && currentTerm === 1 };
    };
    const elections = TIMEOUTS.map(electionWith);
    const [, usual, , longest] = elections;
    const [min, max] = TIMEOUTS[1];
    const [enough] = TIMEOUTS[elections.findIndex(({ wins }) => wins)];
    const ranges = TIMEOUTS.map(([from, to]) => rangeAnswerChoice(from, to));
    const { run, instant } = (usual.wins ? elections[0] : longest).situation;
    const { run: played, instant: from, play } = usual.situation;
    const again = runTransitionsBetween(played, from, play.until).filter(
      (one) => one.server === candidate && startedElection(one),
    )[1];
    const flights = runTransitionsBetween(played, from, play.until).flatMap(({ events }) =>
      events.flatMap((event) => (event.type === 'send' ? event.flight : [])),
    );
    const isOfElection = ({ packet }: (typeof flights)[number]) =>
      'term' in packet && packet.term === 1 && (packet.type === 'RequestVote' ? packet.from : packet.to) === candidate;
    return {
      ...usual.situation,
      decidedAt: again?.at,
      // Later elections would hide the requests and votes that come too late.
      untold: again && flights.filter((one) => !isOfElection(one)).map(({ key }) => key),
      // The requests in flight would cover the tally.
      tally: usual.wins ? undefined : null,
      parts: [
        yesOrNoQuestion('wins', usual.wins),
        singleChoiceQuestion('timeout', ranges, matchesNumberChoice(enough)),
      ],
      facts: {
        candidate: fact.servers(candidate),
        broadcast: fact.number(broadcast),
        min: fact.number(min),
        max: fact.number(max),
        enough: fact.number(enough),
      },
      outcome: usual.wins ? 'wins' : 'late',
      rule: 'beginElection',
      section: '§5.6',
      change: { run, time: instant },
    };
  },
};
