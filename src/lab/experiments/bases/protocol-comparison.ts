/** Runs of two-phase commit, Paxos, Zab and Raft in which a value is stored, then the leader or coordinator crashes. */
import { COMPARED_PROTOCOLS, leaderCrashRun } from '../../../content/protocols/comparison-runs';
import { type ProtocolTrialSetup, secondsToMicroseconds, trialConfig } from '../trial-setup';

export const protocolComparisonTrialSetup: ProtocolTrialSetup = {
  parameters: [
    'protocol',
    'servers',
    'downtime',
    'electionMin',
    'electionMax',
    'heartbeat',
    'latency',
    'jitter',
    'diskMin',
    'diskMax',
  ],
  compare: (settings) => {
    const { servers, timing, network, disk } = trialConfig(settings);
    const id = COMPARED_PROTOCOLS[settings.protocol - 1];
    return (seed) =>
      leaderCrashRun(id, { seed, servers, timing, network, disk, downtime: secondsToMicroseconds(settings.downtime) });
  },
};
