import type { ServerId } from '../../engine/cluster-model';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run, simulateRaftRun } from '../../engine/sim';
import { wonElection } from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';

const CRASH_AT = 100 * MILLISECOND;

/** S1 wins term 1 and crashes. The timeouts are in milliseconds. */
export function leaderCrash(seed: number, min: number, max: number, crashAt = CRASH_AT): Run {
  const config = defaultRunConfig(5);
  const timing = { ...config.timing, electionMin: min * MILLISECOND, electionMax: max * MILLISECOND };
  return {
    ...createRaftRun(seed, { ...config, timing }),
    actions: [
      { at: 0, action: { type: 'expireTimer', server: 1 }, by: 'script' },
      { at: crashAt, action: { type: 'crash', server: 1 }, by: 'script' },
    ],
  };
}

/** Whether the vote is split, which means that no server wins term 2. */
export function isVoteSplit(seed: number, min: number, max: number): boolean {
  let isWon = false;
  simulateRaftRun(leaderCrash(seed, min, max), CRASH_AT + (max + min) * MILLISECOND, (transition) => {
    isWon ||= wonElection(transition) && transition.after?.currentTerm === 2;
  });
  return !isWon;
}

/** A follower in the election for term 2. Times are in milliseconds since the last heartbeat first reached anyone. */
export interface Runner {
  readonly id: ServerId;
  /** When the follower's election timer was due to run out. */
  readonly deadline: number;
  readonly votedAt: number;
  readonly votedFor: ServerId;
}

export function raceOf(seed: number, min: number, max: number): Runner[] {
  const run = leaderCrash(seed, min, max);
  const silence = CRASH_AT + run.config.network.latency.max;
  const heardAt = new Map<ServerId, number>();
  const votes = new Map<ServerId, { at: number; votedFor: ServerId }>();
  simulateRaftRun(run, silence + max * MILLISECOND, ({ at, kind, server, after }) => {
    if (server === null || server === 1 || votes.has(server)) return;
    if (kind === 'deliver' && at <= silence) heardAt.set(server, at);
    if (after?.currentTerm === 2 && after.votedFor) votes.set(server, { at, votedFor: after.votedFor });
  });
  const toMs = (time: number) => (time - Math.min(...heardAt.values())) / MILLISECOND;
  return frameAt(createTrace(run), silence).servers.flatMap(({ id, timer }) => {
    const vote = votes.get(id);
    return vote && timer
      ? { id, deadline: toMs(silence + timer.remaining), votedAt: toMs(vote.at), votedFor: vote.votedFor }
      : [];
  });
}
