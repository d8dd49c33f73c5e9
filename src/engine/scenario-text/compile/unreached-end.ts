/** Explains why the event that a line's `until` clause waits for never happened. */

import { entryAt, type LogIndex, type ServerId } from '../../cluster-model';
import { refuse } from '../scenario-errors';
import type { Until } from '../scenario-types';
import type { ScenarioServers } from './scenario-servers';

/**
 * @param subject the server that the line is about, if any
 * @param seconds how long a `wait` line waited, or null for any other line
 */
export function refuseUnreached(
  servers: ScenarioServers,
  subject: ServerId | null,
  until: Until | null,
  seconds: number | null,
): void {
  if (until === null) return;
  const sender = subject ?? servers.currentLeader();
  if (until.type === 'commits')
    refuseUncommitted(servers, sender ?? refuse({ type: 'neverCommits', index: until.index }), until.index);
  const awaited = 'server' in until && until.server !== null ? servers.id(until.server) : null;
  if (seconds !== null && (until.type === 'leads' || until.type === 'timesOut'))
    refuseBecauseOfLeader(servers, until.type, awaited);
  const others = servers.named().flatMap((host) => (host.id === awaited ? [] : host.id));
  // If the line waits for one server, suspect only that server and the sender, unless it has to win an election.
  const suspects = awaited === null || until.type === 'leads' ? others : [sender ?? awaited];
  const absence = (awaited === null ? null : servers.absenceAmong([awaited])) ?? servers.absenceAmong(suspects);
  const server = awaited === null ? null : servers.name(awaited);
  refuse({ type: 'never', what: until.type, server, seconds, absence });
}

/** Refuses a wait for an election or a timeout if a working leader is the reason that it never came. */
function refuseBecauseOfLeader(servers: ScenarioServers, what: 'leads' | 'timesOut', id: ServerId | null): void {
  const leader = servers.currentLeader();
  if (id !== null) {
    if (servers.leads(id)) refuse({ type: 'leaderHasNoTimeout', server: servers.name(id) });
    if (servers.host(id).status !== 'up') return;
    servers.standing(id);
  }
  if (leader === null || (id === null ? what === 'leads' : servers.silenceOf(id, leader))) return;
  const server = id ?? servers.named().find((host) => host.id !== leader && host.status === 'up')?.id;
  const type = what === 'timesOut' ? 'heartbeats' : 'otherWins';
  if (server !== undefined) refuse({ type, server: servers.name(server), other: servers.name(leader) });
}

function refuseUncommitted(servers: ScenarioServers, id: ServerId, index: LogIndex): never {
  const { log, currentTerm } = servers.host(id).server;
  const server = servers.name(id);
  const entry = entryAt(log, index) ?? refuse({ type: 'noSuchEntry', server, index });
  const isOld = servers.leads(id) && log.term < currentTerm;
  return refuse(isOld ? { type: 'oldTermEntry', server, index, term: entry.term } : { type: 'neverCommits', index });
}
