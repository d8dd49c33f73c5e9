import { MILLISECOND, type Microseconds, type Run, simulateRaftRun } from '../../sim';

/** The deadline for the first election, which is five seconds of real time at the default speed of 1/20. */
const LEADER_BY: Microseconds = 250 * MILLISECOND;

/** Whether the first candidate wins term 1 unopposed by the time `LEADER_BY`. */
export function hasCleanFirstElection(run: Run): boolean {
  const servers = simulateRaftRun(run, LEADER_BY).hosts.map(({ server }) => server);
  const stood = servers.filter(({ id, votedFor, currentTerm }) => votedFor === id || currentTerm > 1);
  return stood.length === 1 && stood[0].role === 'leader';
}
