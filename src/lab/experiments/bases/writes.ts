/** Clients that write again soon after they get an answer. Some followers may have slow links. */
import { createRaftCluster, createRaftRun, MILLISECOND, type RecordedAction } from '../../../engine/sim';
import type { ExperimentSettings } from '../experiment-parameters';
import {
  durationRangeOf,
  onlyLeaders,
  secondsToMicroseconds,
  type TrialSetup,
  trialConfig,
  trialLinkQuality,
} from '../trial-setup';

/** About how long a client waits before its next write. */
const THINK_TIME = MILLISECOND;

export const writeLoadTrialSetup: TrialSetup = {
  parameters: [
    'servers',
    'writers',
    'batch',
    'pipeline',
    'slow',
    'slowFollowers',
    'latency',
    'jitter',
    'loss',
    'diskMin',
    'diskMax',
    'electionMin',
    'electionMax',
    'heartbeat',
    'length',
  ],
  prepare(settings) {
    const config = trialConfig(settings);
    const clients = { ...config.clients, count: settings.writers, interval: THINK_TIME };
    const actions = actionsOf(settings);
    const brokenPremise = onlyLeaders((id) => settings.slow === 0 || id <= settings.servers - settings.slowFollowers);
    return (seed) => {
      const run = { ...createRaftRun(seed, { ...config, clients }), actions };
      return { run, cluster: createRaftCluster(run), limit: secondsToMicroseconds(settings.length), brokenPremise };
    };
  },
};

/** S1 is the leader, and the servers with the highest IDs are slow. */
function actionsOf(settings: ExperimentSettings): RecordedAction[] {
  const { servers, slow, slowFollowers, latency, jitter } = settings;
  const quality = { ...trialLinkQuality(settings), latency: durationRangeOf(latency + slow, latency + slow + jitter) };
  const actions: RecordedAction[] = [{ at: 1, action: { type: 'expireTimer', server: 1 } }];
  if (slow === 0) return actions;
  let at = 2;
  for (let id = servers; id > servers - slowFollowers && id > 1; id--) {
    for (let other = 1; other <= servers; other++) {
      if (other === id) continue;
      actions.push({ at: at++, action: { type: 'setLink', from: other, to: id, quality } });
      actions.push({ at: at++, action: { type: 'setLink', from: id, to: other, quality } });
    }
  }
  return actions;
}
