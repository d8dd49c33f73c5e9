/** Compares a report with the ground truth. A report may leave things out, but must claim nothing false. */
import type { LogReport, RaftGroupReport, ReportFinding } from '../../diagnose/logs';
import type { RealClusterGroundTruth, RealClusterOperation } from './ground-truth';

type Leadership = RaftGroupReport['leaderships'][number];

/** Members are polled ten times a second, and some log lines have only whole seconds. */
const TOLERANCE_MS = 1400;
/** etcd logs the result of a failed probe up to this much later. */
const PROBE_DELAY_MS = 5000;
const LEARNER = 'm4';

/** How the logs were distorted. A claim that explicitly assumes that this didn't happen isn't checked. */
export interface LogDistortion {
  readonly lacksLines?: boolean;
  readonly isSkewed?: boolean;
  readonly isPasted?: boolean;
}

/** One sentence for each claim that is false. */
export function findFalseReportClaims(
  { groups, findings, silent, files, assumesOneWriter }: LogReport,
  truth: RealClusterGroundTruth,
  distortion: LogDistortion = {},
): string[] {
  if (distortion.isPasted && assumesOneWriter) return [];
  const past = new Past(truth);
  const leaderships = groups.flatMap((group) => group.leaderships);
  const servers = groups.flatMap((group) => group.servers.map((server) => past.member(server)));
  const terms = leaderships.flatMap(({ server, term }) => (term === null ? [] : `${past.member(server)} ${term}`));
  const removed = findings.flatMap((one) =>
    one.type === 'removed' || (one.type === 'ended' && one.end === 'removed') ? past.member(one.server) : [],
  );
  const isToldTooOften = (name: string) =>
    leaderships.filter(({ server }) => server === name).length >
    truth.leaderships.filter(({ member }) => member === past.member(name)).length;
  return [
    ...servers.filter((member) => !(member in truth.ids)).map((member) => `there is no ${member}`),
    ...servers.filter((one, i) => servers.indexOf(one) !== i).map((one) => `${one} is named twice`),
    ...removed.filter((one, i) => removed.indexOf(one) !== i).map((one) => `${one} is removed twice`),
    ...silent
      .filter((server) => files.some(({ name, raftLines }) => raftLines > 0 && name === `${past.member(server)}.log`))
      .map((server) => `there is a log from ${server}`),
    ...(groups.length > 1 ? ['there is only one cluster'] : []),
    ...[...new Set(leaderships.map(({ server }) => server))]
      .filter(isToldTooOften)
      .map((one) => `${past.member(one)} is told too often`),
    ...terms.filter((one, i) => terms.indexOf(one) !== i).map((one) => `told twice: ${one}`),
    ...(groups.some(({ runs }) => runs > 1) ? ['the cluster was not created again'] : []),
    ...leaderships.flatMap((one) =>
      faultsOfLeadership(one, past, distortion).map(
        (fault) => `${past.member(one.server)} in term ${one.term}: ${fault}`,
      ),
    ),
    ...findings
      .filter((one) => !isTrue(one, past, distortion))
      .map((one) => `false: ${JSON.stringify({ ...one, proof: undefined })}`),
  ];
}

class Past {
  readonly truth: RealClusterGroundTruth;

  constructor(truth: RealClusterGroundTruth) {
    this.truth = truth;
  }

  /** A member's name, given its name, ID, or address. */
  member(server: string | null): string {
    const { ids, addresses = {} } = this.truth;
    return [...Object.entries(ids), ...Object.entries(addresses)].find(([, id]) => id === server)?.[0] ?? server ?? '';
  }

  did(type: RealClusterOperation, member: string, from = 0, to = Number.POSITIVE_INFINITY): boolean {
    return this.truth.operations.some(
      (one) => one.type === type && one.member === member && one.at >= from && one.at <= to,
    );
  }

  /** Whether a member was down, paused, or removed at any time in an interval. */
  wasAway(member: string, from: number, to: number): boolean {
    const own = this.truth.operations.filter((one) => one.member === member && one.type !== 'transferTo');
    const relevant = [own.findLast(({ at }) => at <= from), ...own.filter(({ at }) => at > from && at <= to)];
    return relevant.some((one) => one === undefined || (one.type !== 'start' && one.type !== 'resume'));
  }

  get end(): number {
    return Math.max(...this.truth.operations.map(({ at }) => at));
  }

  /**
   * The leaderships, each with a range of valid end times. A paused leader's may end at the pause or when it's
   * replaced.
   */
  get leaderships() {
    return this.truth.leaderships.map((one, i, all) => {
      const pause = this.truth.operations.find(
        ({ type, member, at }) => type === 'pause' && member === one.member && at > one.from,
      );
      const next = all[i + 1];
      const earliest = Math.min(one.to, pause?.at ?? one.to);
      const isPaused = pause !== undefined && pause.at < one.to + TOLERANCE_MS;
      return { ...one, next, earliest, latest: isPaused ? Math.max(one.to, next?.from ?? pause.at) : one.to };
    });
  }
}

function faultsOfLeadership(claim: Leadership, past: Past, { lacksLines, isSkewed }: LogDistortion): string[] {
  const { term, at, lasted, end, leftAfter, lostBy } = claim;
  const [member, next] = [past.member(claim.server), past.member(claim.next)];
  const candidates = past.leaderships.filter(
    (one) => one.member === member && (term === null || one.term === term || (claim.isTermGuessed && lacksLines)),
  );
  if (candidates.length === 0) return ['it did not lead'];
  if (isSkewed && claim.comparesClocks) return [];
  const faults = candidates.map((real) => {
    const around = [real.earliest - TOLERANCE_MS, real.latest + TOLERANCE_MS] as const;
    const isOver = real.next !== undefined || real.to < past.end - TOLERANCE_MS;
    const others = Object.keys(past.truth.ids).filter((one) => one !== member && one !== LEARNER);
    const when = claim.isEndDirect ? around : ([around[0], Number.POSITIVE_INFINITY] as const);
    const isEnd: Record<Leadership['end'], boolean> = {
      open: true,
      unsure: true,
      challenged: isOver || past.did('remove', next),
      anew: false,
      resigned: false,
      crashed: false,
      shared: false,
      deposed: isOver,
      stopped: past.did('terminate', member, ...when),
      restarted: past.did('start', member, real.from),
      removed: past.did('remove', member, ...when),
      lostQuorum: past.wasAway(member, ...when) || others.every((one) => past.wasAway(one, ...when)),
      handedOver:
        real.next?.member === next && (past.did('transferTo', next, ...when) || past.did('terminate', member)),
      madeWay: past.did('transferTo', next, ...when) || past.did('terminate', member),
      outvoted: isOver,
      replaced: past.leaderships.some((one) => one.member === next && one.term > real.term),
      newerTerm: isOver,
      unknown: isOver,
    };
    const [least, most] = around.map((time) => time - real.from);
    const isTooShort = lasted !== null && lasted.bound !== 'atLeast' && lasted.ms < least;
    const isTooLong = lasted !== null && lasted.bound !== 'atMost' && lasted.ms > most;
    return [
      ...(isEnd[end] ? [] : [`it did not end as ${end}`]),
      ...(end !== 'open' && (isTooShort || isTooLong) ? [`it did not last ${lasted.bound} ${lasted.ms} ms`] : []),
      ...(!isSkewed && claim.isElectionKnown && Math.abs((at ?? 0) - real.from) > 2 * TOLERANCE_MS
        ? ['it began at another time']
        : []),
      ...(leftAfter !== null &&
      !past.did(
        end === 'stopped' ? 'terminate' : 'remove',
        member,
        real.from + leftAfter - 2 * TOLERANCE_MS,
        real.from + leftAfter + TOLERANCE_MS,
      )
        ? [`it did not leave after ${leftAfter} ms`]
        : []),
      ...(lostBy !== null && lostBy.after < least ? [`it was not lost after ${lostBy.after} ms`] : []),
      ...(claim.isRestartedLater && !past.did('start', member, real.from) ? ['it was not started again'] : []),
    ];
  });
  return faults.sort((a, b) => a.length - b.length)[0];
}

function isTrue(finding: ReportFinding, past: Past, { lacksLines, isSkewed }: LogDistortion): boolean {
  const from = finding.at ?? 0;
  const isLed = (since: number, until: number) =>
    past.leaderships.some((one) => Math.min(one.earliest, until) - Math.max(one.from, since) > TOLERANCE_MS);
  switch (finding.type) {
    case 'leaderless':
      if (lacksLines && finding.mayHaveHadLeader) return true;
      if (!isSkewed) return !isLed(from, from + finding.lasted.ms);
      return (
        finding.comparesClocks ||
        past.leaderships.some(
          (one) => one.term === (finding.term ?? one.term) && !isLed(one.from - finding.lasted.ms, one.from),
        )
      );
    case 'searched': {
      const { server, lasted, silent, returned, unreachable, refusals, voters, isRemoved } = finding;
      const until = from + (lasted ?? 0);
      const isAway = (one: string) =>
        isSkewed
          ? past.truth.operations.some(({ type, member }) => type !== 'start' && member === past.member(one))
          : past.wasAway(past.member(one), from - TOLERANCE_MS, until + TOLERANCE_MS);
      const wasRunning =
        until - from < 2 * TOLERANCE_MS ||
        past.did('remove', past.member(server)) ||
        (isSkewed
          ? past.leaderships.some(
              ({ earliest, next }) => (next?.from ?? past.end) - earliest + 2 * TOLERANCE_MS >= until - from,
            )
          : !past.wasAway(past.member(server), from + TOLERANCE_MS, until - TOLERANCE_MS));
      return (
        (lacksLines || wasRunning) &&
        [...(lacksLines ? [] : [...silent, ...returned]), ...unreachable].every(
          (one) => past.member(one) !== LEARNER && isAway(one),
        ) &&
        refusals.every(({ servers }) => servers.every((one) => past.member(one) in past.truth.ids)) &&
        (voters === null ||
          lacksLines ||
          voters === 3 - past.truth.operations.filter(({ type }) => type === 'remove').length) &&
        (!isRemoved || past.did('remove', past.member(server)))
      );
    }
    case 'steppedDown': {
      const server = finding.server || finding.suspect;
      return past.leaderships.some(
        (one) => (server === null || one.member === past.member(server)) && (isSkewed || one.from <= from),
      );
    }
    case 'transfer':
      return past.did('transferTo', past.member(finding.target)) || past.did('terminate', past.member(finding.server));
    case 'removed':
      return (
        past.did('remove', past.member(finding.server)) ||
        past.did('kill', past.member(finding.server), 0, isSkewed ? past.end : from) ||
        past.did('terminate', past.member(finding.server), 0, isSkewed ? past.end : from)
      );
    case 'lostData':
      return (finding.server === '' ? Object.keys(past.truth.ids) : [past.member(finding.server)]).some((one) =>
        past.did('wipe', one),
      );
    case 'clock':
      return isSkewed === true;
    case 'notice':
      if (finding.notice === 'announced') return past.leaderships.some(({ member }) => member === finding.other);
      if (finding.notice === 'noLeader')
        return (
          isSkewed ||
          !past.leaderships.some(
            (one) =>
              one.member === past.member(finding.server) &&
              from > one.from + TOLERANCE_MS &&
              from < one.earliest - TOLERANCE_MS,
          )
        );
      // A wiped member crashes by itself whenever it starts.
      if (
        finding.notice === 'cannotReach' &&
        past.did('wipe', past.member(finding.other), 0, isSkewed ? past.end : from)
      )
        return true;
      if (finding.notice === 'cannotReach')
        return [finding.other, finding.server].some((one) =>
          past.wasAway(
            past.member(one),
            isSkewed ? 0 : from - PROBE_DELAY_MS,
            isSkewed ? past.end : from + (finding.over ?? 0) + TOLERANCE_MS,
          ),
        );
      if (finding.notice === 'cannotStand')
        return (
          past.member(finding.server) in past.truth.ids ? [past.member(finding.server)] : Object.keys(past.truth.ids)
        ).some((one) => past.did('remove', one));
      return finding.notice === 'noPeers';
    case 'broken':
    case 'mistake':
      return false;
    // These findings only repeat or count lines, or say what's unknown. Leaderships are compared above.
    case 'ended':
    case 'failed':
    case 'unsteady':
    case 'slow':
    case 'drift':
    case 'warning':
      return true;
  }
}
