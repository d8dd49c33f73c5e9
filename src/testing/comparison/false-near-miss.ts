/**
 * Checks the English texts of a near miss against plain records of three runs. Like `falseSentences`, it uses none of
 * the code that finds a near miss, and it rejects any sentence that it doesn't recognize.
 */
import { isLinkCut, MILLISECOND, type SimulatedCluster, simulateRaftRun, type Transition } from '../../engine/sim';
import { cellsOf, falseSentences, lostCommits, type RunRecord } from './false-sentences';

export interface NearMissRecords {
  readonly own: RunRecord;
  /** The two runs with bad luck. */
  readonly withRule: RunRecord;
  readonly without: RunRecord;
}

const timeoutsOf = ({ transitions }: RunRecord, id?: number) =>
  transitions.filter(({ kind, server }) => kind === 'electionTimeout' && server === (id ?? server));

const clusterBefore = ({ run }: RunRecord, { at }: Pick<Transition, 'at'>) => simulateRaftRun(run, at - 1);

function hasMajority({ hosts, network }: SimulatedCluster, id: number): boolean {
  const reached = hosts.filter(
    (other) => other.status === 'up' && (other.id === id || !isLinkCut(network, id, other.id)),
  );
  return 2 * reached.length > hosts.length;
}

const logOf = ({ hosts }: SimulatedCluster, id: number) => hosts[id - 1].server.log;
const isOlder = (one: { term: number; index: number }, other: typeof one) =>
  (one.term - other.term || one.index - other.index) < 0;
const isBehind = (cluster: SimulatedCluster, id: number) =>
  cluster.hosts.some(({ server }) => isOlder(logOf(cluster, id), server.log));

const writesToCutOffLeader = (record: RunRecord, id: number) =>
  record.transitions.filter(
    (one) =>
      one.server === id &&
      one.before?.role === 'leader' &&
      one.flight?.packet.type === 'ClientRequest' &&
      one.flight.packet.command.operation.type === 'put' &&
      !hasMajority(clusterBefore(record, one), id),
  );

/** When the bad luck begins, which is at the first action that the reader's run doesn't have. */
const startOf = ({ own, withRule }: NearMissRecords) =>
  withRule.run.actions.find(({ at }, i) => own.run.actions[i]?.at !== at) ?? { at: Number.NaN };

/** The server's timeouts that happen in a run with bad luck while it's behind. */
const earlyTimeouts = (all: NearMissRecords, record: RunRecord, id: number) =>
  timeoutsOf(record, id).filter((one) => one.at >= startOf(all).at && isBehind(clusterBefore(record, one), id));

type Check = (records: NearMissRecords, ...parts: string[]) => boolean;

/** Bad luck has to be in both runs that are compared, and not in the reader's. */
const onlyWithLuck =
  (test: (all: NearMissRecords, record: RunRecord, ...parts: string[]) => boolean): Check =>
  (all, ...parts) =>
    String([all.own, all.withRule, all.without].map((record) => test(all, record, ...parts))) === 'false,true,true';

const together = onlyWithLuck((all, record, a, b) =>
  [a, b].every(
    (id) => a !== b && timeoutsOf(record, +id).some(({ at }) => Math.abs(at - startOf(all).at) < MILLISECOND / 10),
  ),
);
const timesOutBehind = onlyWithLuck((all, record, id, twice) => {
  const forced = all.withRule.run.actions.filter(
    ({ at, action }) => action.type === 'expireTimer' && all.own.run.actions.every((one) => one.at !== at),
  );
  const early = earlyTimeouts(all, record, +id).filter(({ at }) =>
    forced.some((one) => Math.abs(at - one.at) < MILLISECOND),
  );
  return early.length === (twice ? 2 : 1);
});
const missesWrite: Check = (all, id, twice) =>
  timesOutBehind(all, id, twice) &&
  [all.withRule, all.without].every((record) => {
    const cluster = clusterBefore(record, earlyTimeouts(all, record, +id)[0]);
    const own = cellsOf(logOf(cluster, +id)).map(({ request }) => request);
    return cluster.hosts.some(({ server }) =>
      cellsOf(server.log).some(({ text, request }) => text.includes('←') && !own.includes(request)),
    );
  });
const restarts = onlyWithLuck((all, { run }, id) =>
  run.actions.some(({ at, action }) => at >= startOf(all).at && action.type === 'restart' && action.server === +id),
);
const restartsBehind: Check = (all, id, twice) => restarts(all, id) && timesOutBehind(all, id, twice);
const restartsWithoutWrite: Check = (all, id, twice) => restarts(all, id) && missesWrite(all, id, twice);
const writeArrives = onlyWithLuck((_, record, id) => writesToCutOffLeader(record, +id).length > 0);

const FACTS: readonly (readonly [string, Check])[] = [
  [
    'In your run, S# timed out with ([\\d.]+)\\s(m?s) still left on S#’s timer(, and it won the election)?',
    (all, a, left, unit, b, won) => {
      const timeout = timeoutsOf(all.own, +a).findLast(({ at }) => at < startOf(all).at);
      if (timeout === undefined) return false;
      const actual = (clusterBefore(all.own, timeout).hosts[+b - 1].electionAt - timeout.at) / MILLISECOND;
      const hasWon = all.own.wins.some(
        ({ server, after }) => server === +a && after?.currentTerm === timeout.after?.currentTerm,
      );
      return (
        (unit === 's' ? Math.abs(actual - 1000 * +left) <= 5 : Math.abs(actual - +left) <= 0.5) && (hasWon || !won)
      );
    },
  ],
  [
    'In your run, S# fell behind, but it caught up before its timer ran out',
    (all, id) => {
      const cluster = clusterBefore(all.own, startOf(all));
      const caughtUp = all.own.transitions.find(
        ({ at, server, after }) =>
          at >= startOf(all).at &&
          server === +id &&
          after &&
          cluster.hosts.every((host) => !isOlder(after.log, host.server.log)),
      );
      const isEarlier = ({ at }: Transition) => at >= startOf(all).at && at <= (caughtUp?.at ?? 0);
      return isBehind(cluster, +id) && caughtUp !== undefined && !timeoutsOf(all.own, +id).some(isEarlier);
    },
  ],
  [
    'In your run, S# missed nothing while it was away',
    (all, id) => {
      const back = all.own.run.actions.find(
        ({ at, action }) => at > startOf(all).at && /restart|heal|rejoin|resume|repair/.test(action.type),
      );
      const { hosts } = clusterBefore(all.own, startOf(all));
      const wasAway = hosts[+id - 1].status !== 'up' || !hasMajority(clusterBefore(all.own, startOf(all)), +id);
      if (!wasAway || back === undefined) return false;
      // Whatever it's behind by has to have been sent while it was away, and to arrive on the first try.
      const cluster = clusterBefore(all.own, back);
      const arrival = all.own.transitions.find(
        ({ flight }) =>
          flight?.packet.type === 'AppendEntries' &&
          flight.packet.to === +id &&
          flight.packet.entries.length > 0 &&
          flight.packet.prevLogIndex + flight.packet.entries.length > logOf(cluster, +id).index,
      );
      const { log } =
        arrival?.kind === 'deliver' && (arrival.flight?.sentAt ?? 0) < back.at ? (arrival.after ?? {}) : {};
      return cluster.hosts.every(({ server }) => !isOlder(log ?? logOf(cluster, +id), server.log));
    },
  ],
  [
    'In your run, no write reached S# while it was a leader without a majority',
    (all, id) => {
      const cluster = clusterBefore(all.own, startOf(all));
      const isCutOff = cluster.hosts[+id - 1].server.role === 'leader' && !hasMajority(cluster, +id);
      return isCutOff && writesToCutOffLeader(all.own, +id).length === 0;
    },
  ],
  [
    'In your run, S# had its majority back before any follower timed out',
    (all, id) => {
      const { at: start } = startOf(all);
      const cut = all.own.run.actions.findLast(({ at }) => at < start)?.at ?? 0;
      const back = all.own.run.actions.find(
        ({ at }) => at > start && hasMajority(clusterBefore(all.own, { at: at + 1 }), +id),
      );
      const isBetween = ({ at }: Transition) => at > cut && at < (back?.at ?? 0);
      const cluster = clusterBefore(all.own, { at: start });
      return (
        cluster.hosts[+id - 1].server.role === 'leader' &&
        !hasMajority(cluster, +id) &&
        back !== undefined &&
        !timeoutsOf(all.own).some(isBetween)
      );
    },
  ],
  [
    'In your run, S# stayed down',
    (all, id) =>
      [startOf(all), ...all.own.transitions.slice(-1)].every(
        (time) => clusterBefore(all.own, time).hosts[+id - 1].status === 'crashed',
      ),
  ],
  ['What if S# had restarted and timed out( twice)? before catching up', restartsBehind],
  ['What if S# had missed a write, restarted, and timed out( twice)?', restartsWithoutWrite],
  ['What if S# and S# had timed out together', together],
  ['What if S# had timed out( twice)? before catching up', timesOutBehind],
  ['What if S# had missed a write and then timed out( twice)?', missesWrite],
  ['What if a write had reached S# while it was cut off', writeArrives],
];

/** Each condition, with how many servers it leaves unnamed. Those are the ones in the sentence before it. */
const CONDITIONS: readonly (readonly [string, Check, number])[] = [
  ['they had timed out together', together, 2],
  ['S# and S# had timed out together', together, 0],
  ['it had timed out( twice)? first', timesOutBehind, 1],
  ['it had missed a write and then timed out( twice)?', missesWrite, 1],
  ['it had restarted and timed out( twice)? before catching up', restartsBehind, 1],
  ['it had missed a write, restarted, and timed out( twice)?', restartsWithoutWrite, 1],
  ['one had', writeArrives, 1],
];

const SWITCHES: Readonly<Record<string, string>> = {
  'one vote per term': 'voteTwice',
  'the election restriction': 'noElectionRestriction',
  'waiting for acknowledgments': 'countSentAsAcked',
};

const HARMS: Readonly<Record<string, (record: RunRecord) => boolean>> = {
  'two leaders in one term': ({ wins }) => new Set(wins.map(({ after }) => after?.currentTerm)).size < wins.length,
  'a lost write': (record) => lostCommits(record).some(({ text }) => text.includes('←')),
  'a leader that’s missing a committed entry': (record) =>
    record.commits.some(({ index }) =>
      record.wins.some(
        ({ server }) =>
          falseSentences(`S${server} led a later term without entry ${index}, which was committed`, record).length ===
          0,
      ),
    ),
  'servers from applying different entries': (record) =>
    falseSentences('No two servers have applied different entries at any index', record).length > 0,
};

const partsOf = (pattern: string, text: string) =>
  new RegExp(`^${pattern.replaceAll('S#', 'S(\\d)')}$`).exec(text)?.slice(1);

/** The sentences about a near miss that aren't true of its runs. */
export function falseNearMissSentences(text: string, all: NearMissRecords): string[] {
  const sentences = text.split(/[.?](?: |$)/).filter(Boolean);
  return sentences.filter((sentence, i) => {
    const holds = (pattern: string, check: Check, part: string, unnamed: readonly string[] = []) => {
      const parts = partsOf(pattern, part);
      return parts !== undefined && check(all, ...unnamed, ...parts);
    };
    const [condition, rule, harm] = partsOf('If (.+), (.+) is what would have prevented (.+)', sentence) ?? [];
    if (condition === undefined) return !FACTS.some(([pattern, check]) => holds(pattern, check, sentence));
    const servers = [...(sentences[i - 1] ?? '').matchAll(/S(\d)/g)].map(([, id]) => id);
    const [on, off] = [all.withRule, all.without].map(({ servers: [{ options }] }): readonly string[] => options.off);
    const isOnlyDifference =
      String(off.filter((one) => !on.includes(one))) === SWITCHES[rule] && off.length === on.length + 1;
    const isPrevented = HARMS[harm]?.(all.without) && !HARMS[harm](all.withRule);
    return !(
      isOnlyDifference &&
      isPrevented &&
      CONDITIONS.some(([pattern, check, count]) => holds(pattern, check, condition, servers.slice(0, count)))
    );
  });
}
