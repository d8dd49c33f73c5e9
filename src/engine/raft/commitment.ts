/** Committing and applying entries, and the snapshots that replace them: §5.3, §5.4.2, §7. */
import { isQuorum, membersOf } from './configuration';
import { RAFT_DECISION_FUNCTIONS } from './decision-functions';
import { decideWithOverride } from './decision-override';
import type { EffectSink } from './effects';
import { entriesBetween, entryAt } from './log';
import { handleConfigurationCommitted } from './membership';
import { answerLeaderReads } from './reads';
import { configurationAt, type RaftServer, snapshotLastIndex } from './server';
import type { Snapshot } from './snapshot-types';

/** Commits what a majority stores, as far as the leader may conclude that by counting copies. */
export function commitReplicatedOnMajority(server: RaftServer, out: EffectSink): void {
  const { answer, rule } = decideWithOverride(
    'commitEntries',
    RAFT_DECISION_FUNCTIONS.commitEntries,
    server,
    null,
    out,
  );
  const index = Math.min(answer, server.log.index);
  if (index <= server.commitIndex) {
    if (rule !== 'commitByCounting') out.rule(rule);
    return;
  }
  out.rule(rule);
  if (index > server.commitIndex + 1) out.rule('commitEarlier');
  server.commitIndex = index;
  applyCommitted(server, out);
  if (server.reads.length > 0) answerLeaderReads(server, out);
  if (server.configurationIndex > 0) handleConfigurationCommitted(server, out);
}

/** A leader that is a majority by itself commits at its next timeout, when its own copy is on disk. */
export function commitAsSoleVoter(server: RaftServer, out: EffectSink): void {
  const { log, commitIndex, configuration, id } = server;
  if (commitIndex < log.index && isQuorum(configuration, [id])) commitReplicatedOnMajority(server, out);
}

/** Applies every committed entry in log order and answers the clients waiting for them. */
export function applyCommitted(server: RaftServer, out: EffectSink): void {
  if (server.lastApplied >= server.commitIndex) return;
  out.rule('applyCommitted');
  for (const entry of entriesBetween(server.log, server.lastApplied + 1, server.commitIndex)) {
    server.lastApplied = entry.index;
    out.apply(entry);
    if (server.requests.length > 0 && server.requests[0] === entry.index) {
      server.requests.shift();
      out.rule('respondAfterApply');
      out.respond({ type: 'applied', entry });
    }
  }
  if (server.options.snapshotEvery > 0) snapshotWhenDue(server, out);
}

/** Takes a snapshot once the log is long enough. */
function snapshotWhenDue(server: RaftServer, out: EffectSink): void {
  if (server.lastApplied - snapshotLastIndex(server) >= server.options.snapshotEvery) takeSnapshot(server, out);
}

/** Replaces all applied entries by the state they led to. Each server does this independently (§7). */
export function takeSnapshot(server: RaftServer, out: EffectSink): void {
  if (server.lastApplied <= snapshotLastIndex(server)) return;
  const last = entryAt(
    server.log,
    decideWithOverride('takeSnapshot', RAFT_DECISION_FUNCTIONS.takeSnapshot, server, null, out).answer,
  );
  if (last === null) return;
  if (last.index > server.lastApplied) {
    // An override may choose an index beyond lastApplied. A snapshot is the state at its last entry, so apply up to it.
    server.commitIndex = last.index;
    applyCommitted(server, out);
  }
  if (last.index <= snapshotLastIndex(server)) return;
  const configuration = configurationAt(server, last.index);
  // A snapshot includes the configuration (§7), so a new server takes none before it has received one.
  if (membersOf(configuration.configuration).length === 0) return;
  out.rule('takeSnapshot');
  const snapshot: Snapshot = { last, configuration, image: null };
  out.takeSnapshot(snapshot);
  server.snapshot = snapshot;
  out.persist();
}
