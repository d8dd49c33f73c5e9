/** Leadership transfer: D§3.10. */
import type { ServerId } from './configuration';
import type { EffectSink } from './effects';
import { startElection } from './election';
import { isMembershipChanging } from './membership';
import type { TimeoutNow } from './message';
import { priorityOf } from './options';
import { sendMissingEntries } from './send-entries';
import { mayStartElection, type RaftServer } from './server';

/** After a failed transfer a leader starts none by itself for this many minimum election timeouts. */
const RETRY_AFTER_TIMEOUTS = 10;

/**
 * Brings the target up to date and rejects commands in the meantime. No transfer starts during a membership change,
 * because it would block clients for nothing.
 */
export function handleTransferRequest(server: RaftServer, to: ServerId, out: EffectSink): void {
  if (server.role !== 'leader' || server.transfer !== null || to === server.id) return;
  if (!server.configuration.voters.includes(to) || isMembershipChanging(server)) return;
  out.rule('beginTransfer');
  server.transfer = { to, since: server.clock, sent: false };
  sendMissingEntries(server, to, out);
  sendTimeoutNow(server, out);
}

/** Sends TimeoutNow as soon as the target has all entries. */
export function sendTimeoutNow(server: RaftServer, out: EffectSink): void {
  const { transfer } = server;
  if (transfer === null || transfer.sent || server.matchIndex[transfer.to] < server.log.index) return;
  server.transfer = { ...transfer, sent: true };
  server.toldToStand = true;
  rememberHandOver(server, transfer.to);
  out.rule('sendTimeoutNow');
  out.send({ type: 'TimeoutNow', id: 0, from: server.id, to: transfer.to, term: server.currentTerm });
}

/**
 * A target that can't win still deposes the leader with its higher term, so the pause has to begin before the outcome is
 * known. It doubles with each attempt that ends a term, or a target that stays cut off would cause elections forever.
 */
function rememberHandOver(server: RaftServer, to: ServerId): void {
  const { handOvers, currentTerm: term, clock, electionMin } = server;
  const last = handOvers?.[to];
  const pause = last !== undefined && last.term < term ? 2 * last.pause : RETRY_AFTER_TIMEOUTS * electionMin;
  server.handOvers = { ...handOvers, [to]: { term, at: clock, pause } };
}

function isPausedFor({ handOvers, clock }: RaftServer, id: ServerId): boolean {
  const last = handOvers?.[id];
  return last !== undefined && clock - last.at < last.pause;
}

/** Aborts a transfer if the server still leads after an election timeout, and accepts commands again. */
export function abortTimedOutTransfer(server: RaftServer, out: EffectSink): void {
  const { transfer } = server;
  if (transfer === null || server.clock - transfer.since < server.electionMin) return;
  out.rule('abandonTransfer');
  server.transfer = null;
  server.patienceUntil = server.clock + RETRY_AFTER_TIMEOUTS * server.electionMin;
}

/** Hands over to an up-to-date server with a higher priority. */
export function transferToHigherPriority(server: RaftServer, out: EffectSink): void {
  const { options } = server;
  if (options.priorities.length === 0 || server.transfer !== null || server.clock < server.patienceUntil) return;
  let best = server.id;
  for (const id of server.configuration.voters) {
    const wanted = priorityOf(options, id) > priorityOf(options, best) && !isPausedFor(server, id);
    if (wanted && server.matchIndex[id] === server.log.index && isResponsive(server, id)) best = id;
  }
  if (best === server.id || isMembershipChanging(server)) return;
  out.rule('yieldToPriority');
  handleTransferRequest(server, best, out);
}

function isResponsive(server: RaftServer, id: ServerId): boolean {
  return server.clock - server.heardAt[id] < server.electionMin;
}

/** Starts an election at once, without a pre-vote. */
export function handleTimeoutNow(server: RaftServer, request: TimeoutNow, out: EffectSink): void {
  if (request.term < server.currentTerm || server.role === 'leader' || !mayStartElection(server)) return;
  out.rule('electAtOnce');
  startElection(server, true, out);
}
