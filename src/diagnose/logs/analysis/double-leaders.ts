import type { LoggedEvent } from './logged-event';
import { type AnalyzedTerm, analyzeTerms } from './term-leaders';

interface DoubleLeaderTerm {
  readonly term: AnalyzedTerm;
  /** Servers known to have voted for both. */
  readonly twice: readonly string[];
  /** Whether other explanations, such as logs mixed from several clusters, have been ruled out. */
  readonly isCertain: boolean;
}

/** Matches server IDs that are unique across clusters, which are long hexadecimal numbers and UUIDs. */
const GLOBALLY_UNIQUE_ID = /^[0-9a-f]{14,16}$|^[0-9a-f]{8}-[0-9a-f-]{27}$/;

/**
 * Finds terms with two leaders. The violation is only certain if each leader logged its own candidacy and win, neither
 * could be several servers, and both are in the same cluster. Globally unique IDs, a shared log, or a shared voter
 * count as evidence of that.
 */
export function termsWithTwoLeaders(
  run: readonly LoggedEvent[],
  idsOf: (server: string) => readonly string[],
): DoubleLeaderTerm[] {
  const doubles = analyzeTerms(run).filter(({ leaders, term }) => leaders.length > 1 && Number.isInteger(term));
  if (doubles.length === 0) return [];
  const doubtful = doubtfulServers(run);
  return doubles.map((term) => {
    const { leaders, stood } = term;
    const votes = run.filter((one) => one.kind === 'voted' && one.isOwn && one.term === term.term);
    const voters = new Set(votes.map(({ server }) => server));
    const twice = [...voters].filter((voter) =>
      leaders.every((leader) => votes.some((vote) => vote.server === voter && vote.other === leader.server)),
    );
    const isSound = leaders.every(
      ({ server, isOwn, termRange }) =>
        isOwn &&
        termRange === undefined &&
        !doubtful.has(server) &&
        stood.some((one) => one.server === server && one.isOwn),
    );
    const isOneLog = new Set(leaders.map(({ log }) => log)).size === 1;
    const isOne = isOneLog || leaders.every(({ server }) => idsOf(server).some((id) => GLOBALLY_UNIQUE_ID.test(id)));
    return { term, twice, isCertain: isSound && (isOne || twice.length > 0) };
  });
}

/** Servers that return to an earlier term or write two logs at once. Each of them may really be several servers. */
function doubtfulServers(run: readonly LoggedEvent[]): Set<string> {
  const terms = new Map<string, number>();
  const logs = new Map<string, { open: string; readonly ended: Set<string> }>();
  const doubtful = new Set<string>();
  for (const { server, term, isOwn, log } of run) {
    if (!isOwn) continue;
    if (term !== null) {
      if (term < (terms.get(server) ?? 0)) doubtful.add(server);
      terms.set(server, term);
    }
    const own = logs.get(server);
    if (own === undefined) logs.set(server, { open: log, ended: new Set() });
    else if (own.open !== log) {
      if (own.ended.has(log)) doubtful.add(server);
      own.ended.add(own.open);
      own.open = log;
    }
  }
  return doubtful;
}
