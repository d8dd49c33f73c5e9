/** Compares a report's sentences with its own list of leaders, which needs no ground truth. */
import type { LogReport, RaftGroupReport, ReportFinding } from '../../diagnose/logs';
import { logReportTexts } from '../../i18n/en/diagnose/log-report';

type Leadership = RaftGroupReport['leaderships'][number];

/** Lines this close together may be out of order. */
const TOLERANCE_MS = 1500;

export function findContradictions({ groups, findings }: LogReport): string[] {
  return groups.flatMap(({ name, leaderships, runs }) =>
    findings
      .filter(({ group }) => groups.length === 1 || (group !== null && group === name))
      .flatMap((finding) =>
        leaderships
          .filter((leadership) => contradicts(finding, leadership, runs))
          .map(({ server, term }) => `${server} led term ${term}, but: ${logReportTexts.finding(finding)}`),
      ),
  );
}

function contradicts(finding: ReportFinding, { server, term, seenAt, file }: Leadership, runs: number): boolean {
  const sentence = logReportTexts.finding(finding);
  const isSeenWithin = (ms: number) =>
    finding.at !== null &&
    seenAt !== null &&
    seenAt > finding.at + TOLERANCE_MS &&
    seenAt < finding.at + ms - TOLERANCE_MS;
  switch (finding.type) {
    case 'searched':
      if (sentence.includes('no leader is known after that')) return isSeenWithin(Infinity);
      // Another server's log may have another clock.
      return server === finding.server && file === finding.file && isSeenWithin(finding.lasted ?? 0);
    case 'leaderless':
      return isSeenWithin(finding.lasted.ms);
    case 'failed':
      return runs === 1 && term !== null && finding.from !== null && term >= finding.from && term <= finding.to;
    case 'notice':
      return /didn’t start an election|couldn’t hold an election/.test(sentence) && server === finding.server;
    default:
      return false;
  }
}
