import { entriesBetween } from '../../engine/cluster-model';
import { RAFT_KIT } from '../../engine/protocols/raft';
import {
  createRaftCluster,
  createRaftRun,
  defaultRunConfig,
  type InitialServerState,
  type RaftTypes,
  type Run,
  type SimulatedCluster,
} from '../../engine/sim';
import type { TraceObserverFactory } from '../../engine/trace/trace-observer';
import { createTraceFromSource } from '../../engine/trace/trace-operations';
import type { RecordingOrigin, Trace, TraceSource } from '../../engine/trace/trace-types';
import { applyServerStatePatch, persistRecordedHost } from './apply-lines-to-host';
import type { ServerStatePatch } from './recorded-step';
import type { Recording } from './recording';
import { nextRecordedStepTime, replayRecording } from './replay';

/**
 * Creates the trace of a recording. The trace starts out empty, so call `extendTrace` to fill it.
 *
 * @param name the name of the file, or null
 */
export function traceOfRecording(
  recording: Recording,
  format: RecordingOrigin['format'],
  name: string | null,
  createCompanion: TraceObserverFactory<RaftTypes> | null = null,
  blindSpots: RecordingOrigin['blindSpots'] = [],
): Trace<RaftTypes> {
  const { steps, nodes, lines, remarks } = recording;
  const run = runOf(recording);
  const source: TraceSource<RaftTypes> = {
    origin: { format, name, nodes, lines, remarks, blindSpots },
    end: steps[steps.length - 1].at,
    known: Number.POSITIVE_INFINITY,
    start: () => startOf(recording, run),
    advance: (cluster, until, observe) => replayRecording(recording, cluster, until, observe),
    nextTime: (cluster) => nextRecordedStepTime(recording, cluster),
  };
  return createTraceFromSource(RAFT_KIT, run, source, createCompanion);
}

/** Builds a `Run` with the recording's servers, voters, and outside actions. The run is never simulated. */
function runOf({ atFirst, voters, initial, features, electionTimeout, steps }: Recording): Run {
  const config = defaultRunConfig(atFirst);
  const { heartbeat, electionMin, electionMax } = config.timing;
  const { preVote, stickyLeader } = features;
  return {
    ...createRaftRun(0, {
      ...config,
      voters,
      options: { ...config.options, preVote, stickyLeader },
      timing: {
        heartbeat,
        electionMin: electionTimeout?.min ?? electionMin,
        electionMax: electionTimeout?.max ?? electionMax,
      },
      clients: { ...config.clients, count: 0 },
      initial: initial.some((patch) => patch !== null) ? initial.map(initialServer) : null,
    }),
    actions: steps.flatMap(({ at, action }) => (action === null ? [] : [{ at, action }])),
  };
}

function initialServer(patch: ServerStatePatch | null): InitialServerState {
  const { currentTerm = 0, votedFor = null, log } = patch ?? {};
  return {
    currentTerm,
    votedFor,
    log: log === undefined ? [] : entriesBetween(log, 1, log.index).map(({ term }) => term),
  };
}

function startOf({ initial }: Recording, run: Run): SimulatedCluster {
  const cluster = createRaftCluster({ ...run, config: { ...run.config, initial: null } });
  for (const host of cluster.hosts) {
    const patch = initial[host.id - 1] ?? null;
    if (patch === null) continue;
    applyServerStatePatch(host, patch, 0, 0);
    persistRecordedHost(host, null);
  }
  return cluster;
}
