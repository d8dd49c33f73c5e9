/**
 * Experiments that the sandbox suggests for a healthy cluster. Each is simulated first, and its finding is shown only
 * if it holds.
 */
import type { Operation, ServerId } from '../../engine/cluster-model';
import {
  type Action,
  type DurationRange,
  type LinkQuality,
  lastActionTime,
  MILLISECOND,
  type Microseconds,
  pairsOf,
  qualityOfLink,
  roundTripBetween,
  SECOND,
  withMove,
} from '../../engine/sim';
import { firstFaultOf } from '../../engine/trace/faults';
import { createLookaheadTrace } from '../../engine/trace/find-transitions';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, leadersOf, talksTo } from '../../engine/trace/reach';
import { forkTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { ProposalId, Situation, Trouble } from '../../i18n/situation-text-params';
import { unusedNumber, valuesWrittenIn } from '../../steps/requests-by-hand';

const STRIDE = 5 * MILLISECOND;
const PATIENCE = 3 * SECOND;

/** Makes an experiment's first move in the real store, so that the reader can undo it, and returns the new trace. */
type Begin = (actions: readonly Action[]) => Trace;

/** Runs an experiment's actions on a copy of the trace, ahead of the play head. */
class Rehearsal {
  trace: Trace;
  time: Microseconds;
  /** Whether a call to `until` timed out. */
  hasFailed = false;
  private begin: Begin | null;

  constructor(trace: Trace, time: Microseconds, begin: Begin) {
    this.trace = createLookaheadTrace(trace);
    this.time = time;
    this.begin = begin;
  }

  get frame(): Frame {
    return frameAt(this.trace, this.time);
  }

  /** Makes one move. */
  act(...actions: Action[]): void {
    const { trace, time, begin } = this;
    this.trace = begin
      ? createLookaheadTrace(begin(actions))
      : forkTrace(trace, withMove(trace.run, time + 1, actions));
    this.time = lastActionTime(this.trace.run);
    this.begin = null;
  }

  until(isReached: (frame: Frame) => boolean): void {
    const deadline = this.time + PATIENCE;
    while (!this.hasFailed && !isReached(this.frame)) {
      this.time += STRIDE;
      this.hasFailed = this.time > deadline;
    }
  }

  /** Waits for one heartbeat interval, which gives the reader time to read the caption. */
  rest(): void {
    this.time += this.frame.timing.heartbeat;
  }

  untilLeaderAfter(term: number): ServerId {
    this.until((frame) => (ableLeaderOf(frame)?.term ?? 0) > term);
    return ableLeaderOf(this.frame)?.id ?? 1;
  }

  /** Sends a client request and returns a predicate for whether it has succeeded. */
  ask(to: ServerId, operation: Operation): (frame: Frame) => boolean {
    this.act({ type: 'clientRequest', client: 1, operation, to, once: true });
    const { serial } = this.frame.clients[0];
    return ({ clients }) => clients[0].recent.some((one) => one.serial === serial && one.status === 'ok');
  }

  write(to: ServerId) {
    return this.ask(to, { type: 'put', key: 'x', value: unusedNumber(valuesWrittenIn(this.trace.run), 1) });
  }
}

interface Cast {
  readonly leader: ServerId;
  readonly term: number;
  readonly followers: readonly ServerId[];
}

interface Proposal {
  /** The situation that this experiment demonstrates. A reader who has already seen it counts as having tried it. */
  readonly shows: Situation['type'] | Trouble['cause'] | null;
  /** Returns the server that the finding names. */
  play(run: Rehearsal, cast: Cast): ServerId;
}

const each = (type: 'crash' | 'restart', servers: readonly ServerId[]) =>
  servers.map((server): Action => ({ type, server }));

export const PROPOSALS: Readonly<Record<ProposalId, Proposal>> = {
  cutLeader: {
    shows: 'twoLeaders',
    play(run, { leader, term }) {
      run.act({ type: 'partition', groups: [[leader]] });
      run.untilLeaderAfter(term);
      run.rest();
      return leader;
    },
  },
  fallBehind: {
    shows: 'caughtUp',
    play(run, { leader, followers: [server] }) {
      run.act({ type: 'crash', server });
      run.until(run.write(leader));
      run.until(run.write(leader));
      run.act({ type: 'restart', server });
      run.until(({ servers }) => servers[server - 1].commitIndex === servers[leader - 1].log.index);
      return server;
    },
  },
  readOld: {
    shows: 'staleRead',
    play(run, { leader, term }) {
      run.until(run.write(leader));
      run.act({ type: 'partition', groups: [[leader]] });
      const next = run.untilLeaderAfter(term);
      run.rest();
      run.until(run.write(next));
      run.until(run.ask(leader, { type: 'read', key: 'x', mode: 'stale' }));
      run.rest();
      return leader;
    },
  },
  slowDown: {
    shows: 'slowMessages',
    play(run, { leader, term }) {
      const { network, timing } = run.frame;
      const latency = { min: timing.electionMax, max: timing.electionMax + timing.heartbeat };
      const { sites = [], quality } = network;
      const roundTrips = (time?: DurationRange) =>
        pairsOf(sites).map(
          ({ one, other }): Action => ({
            type: 'setRoundTrip',
            one,
            other,
            time: time ?? roundTripBetween(network, sites[one], sites[other]),
          }),
        );
      run.act(...roundTrips({ min: 2 * latency.min, max: 2 * latency.max }), {
        type: 'setNetwork',
        quality: { ...quality, latency },
      });
      run.until(({ servers }) => servers.some((one) => one.term > term + 2));
      run.rest();
      run.act(...roundTrips(), { type: 'setNetwork', quality });
      return leader;
    },
  },
  cutLink: {
    shows: 'brokenLink',
    play(run, { leader, term, followers: [server] }) {
      run.act({ type: 'cut', from: leader, to: server }, { type: 'cut', from: server, to: leader });
      run.untilLeaderAfter(term);
      run.act({ type: 'heal' });
      return server;
    },
  },
  crashMajority: {
    shows: 'tooFewUp',
    play(run, { leader, followers }) {
      const victims = followers.slice(0, Math.floor((followers.length + 1) / 2) + 1);
      run.act(...each('crash', victims));
      const isAnswered = run.write(leader);
      run.rest();
      run.rest();
      run.act(...each('restart', victims));
      run.until(isAnswered);
      return leader;
    },
  },
  cutFollower: {
    shows: 'disrupted',
    play(run, { term, followers: [server] }) {
      run.act({ type: 'partition', groups: [[server]] });
      run.until(({ servers }) => servers[server - 1].term > term + 1);
      run.rest();
      run.act({ type: 'heal' });
      run.untilLeaderAfter(term);
      return server;
    },
  },
  crashAll: {
    shows: null,
    play(run, { leader, term, followers }) {
      run.until(run.write(leader));
      const written = run.frame.servers[leader - 1].values.get('x');
      run.act(...each('crash', [leader, ...followers]));
      run.rest();
      run.act(...each('restart', [leader, ...followers]));
      const next = run.untilLeaderAfter(term);
      // Without a no-op, the new leader doesn't apply the write until it commits another.
      run.until(({ servers, options }) => !options.noop || servers[next - 1].values.get('x') === written);
      return next;
    },
  },
};

/** Whether a follower will hear from the leader before it times out. Just after a repair, it may not. */
function hearsLeaderInTime(frame: Frame, { id, timer }: ServerView, leader: ServerView): boolean {
  const latency = qualityOfLink(frame.network, leader.id, id).latency.max;
  const arrivals = frame.messages
    .filter(({ from, to, dropReason }) => from === leader.id && to === id && dropReason === null)
    .map(({ arrivesAt }) => arrivesAt - frame.time);
  return timer === null || timer.remaining > Math.min((leader.timer?.remaining ?? 0) + latency, ...arrivals);
}

/**
 * Whether the cluster is ready for the experiments, which are written for ordinary Raft with at least three voters that
 * all follow one leader, and for a log that only the experiment adds to.
 */
export function isReadyForProposals(frame: Frame): boolean {
  const { time, servers, network, timing, options, clients } = frame;
  const leader = ableLeaderOf(frame);
  const { electionMin, electionMax, heartbeat } = timing;
  const isQuick = ({ loss, latency: { max } }: LinkQuality) =>
    loss === 0 && 4 * max <= Math.min(electionMin, electionMax - electionMin) && heartbeat + max < electionMin;
  const isHealthy = (one: ServerView) =>
    isUp(one) &&
    one.term === leader?.term &&
    one.commitIndex === leader.log.index &&
    one.membership === 'voter' &&
    (one === leader || hearsLeaderInTime(frame, one, leader)) &&
    one.clockRate === 1_000_000 &&
    servers.every(({ id }) => talksTo(frame, one.id, id) && isQuick(qualityOfLink(network, one.id, id)));
  // A request that a follower turned away stays pending for seconds, although it won't reach the log unless it's resent.
  const isTurnedAway = ({ once, attempts, invokedAt }: Frame['clients'][number]['pending'][number]) =>
    once && attempts === 1 && time - invokedAt > electionMin;
  return (
    servers.length > 2 &&
    servers.every(isHealthy) &&
    leader?.configuration.voters.length === servers.length &&
    clients[0]?.crashed === false &&
    clients.every(({ interval, pending }) => interval === 0 && pending.every(isTurnedAway)) &&
    !network.holds.includes(true) &&
    6 * electionMax <= PATIENCE &&
    !(options.off.length || options.priorities?.length || options.snapshotEvery) &&
    !(options.preVote || options.stickyLeader || options.checkQuorum)
  );
}

/**
 * Returns the run with the proposal's actions, its end time, and the server that the finding names. That server is null
 * if the experiment didn't go as planned.
 */
export function rehearse(id: ProposalId, trace: Trace, time: Microseconds, begin: Begin) {
  const run = new Rehearsal(trace, time, begin);
  const leader = ableLeaderOf(run.frame);
  const followers = run.frame.servers.map((one) => one.id).filter((one) => one !== leader?.id);
  const server = leader ? PROPOSALS[id].play(run, { leader: leader.id, term: leader.term, followers }) : null;
  return { run: run.trace.run, end: run.time, server: run.hasFailed ? null : server };
}

const RECOVERIES: readonly string[] = ['leader', 'heal', 'restart'];

/** Whether the cluster has come through a failure and has one working leader again. */
export function hasRecovered({ run, marks }: Trace, frame: Frame): boolean {
  const fault = firstFaultOf(run);
  if (fault === undefined || leadersOf(frame).length !== 1 || ableLeaderOf(frame) === undefined) return false;
  return marks.some(({ type, at }) => at > fault.to && at <= frame.time && RECOVERIES.includes(type));
}
