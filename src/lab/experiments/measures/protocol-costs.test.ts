import { expect, test } from 'vitest';
import { leaderCrashRun } from '../../../content/protocols/comparison-runs';
import { defaultRunConfig, MILLISECOND } from '../../../engine/sim';
import { serverViewsAt } from '../../../engine/trace/frame-at';
import { downtimeAfterCrash } from './protocol-costs';

test('on a slow network, too, the leader crashes, and the next write takes messages back and forth', () => {
  const config = defaultRunConfig(3);
  const network = { ...config.network, latency: { min: 90 * MILLISECOND, max: 90 * MILLISECOND } };
  for (let seed = 1; seed <= 20; seed++) {
    const run = leaderCrashRun('raft', { ...config, network, seed, downtime: 2000 * MILLISECOND });
    if (run.moments === null) continue;
    const { crashed } = run.moments;
    const leaders = serverViewsAt(run.trace, crashed - 1).filter(({ role }) => role === 'leader');
    const [, { action }] = run.trace.run.actions;
    expect(leaders.map(({ id }) => id)).toContain('server' in action && action.server);
    expect(downtimeAfterCrash(run).value ?? 1000).toBeGreaterThan(4 * 90);
  }
});
