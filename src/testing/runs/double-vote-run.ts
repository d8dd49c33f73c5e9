/** A short run that violates a property, because a rule is off. */
import { defaultRaftOptions } from '../../engine/raft';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run } from '../../engine/sim';

/** Two of three servers start elections at once and vote for each other, so both are elected in term 1. */
export function doubleVoteRun(): Run {
  const config = { ...defaultRunConfig(3), options: { ...defaultRaftOptions(), off: ['voteTwice'] as const } };
  const stand = (at: number, server: number) => ({
    at: at * MILLISECOND,
    action: { type: 'expireTimer', server } as const,
  });
  return { ...createRaftRun(5, config), actions: [stand(50, 1), stand(51, 2)] };
}
