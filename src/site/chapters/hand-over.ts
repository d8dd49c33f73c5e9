/** "Break it yourself": from a tour's last picture to an ordinary cluster with the same words. */
import { entriesBetween } from '../../engine/cluster-model';
import { type AnyRun, createRaftRun, defaultRunConfig, type Microseconds, type Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { SERVER_COUNT_RANGE } from '../../store/new-cluster-run';
import type { ChapterLink } from '../../store/route';
import { leadersOf } from '../../views/raft/reach';

export interface HandedScene {
  readonly run: AnyRun;
  readonly time: Microseconds;
  /** How the reader sees the run's values. */
  readonly words?: Readonly<Record<string, string>> | undefined;
}

/**
 * A normal Raft cluster with the scene's size, leader and committed words. The scene's own run is unsuitable, because
 * it stops timers, leaves requests open and may have a rule off.
 */
export function ordinaryRun({ run, time, words = {} }: HandedScene): Run {
  const frame = frameAt(createTrace(run), time);
  const { log, commitIndex, configuration } = frame.servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  const values = entriesBetween(log, 1, commitIndex).flatMap(({ command }) =>
    command.type === 'client' && command.operation.type === 'put' ? command.operation.value : [],
  );
  const commands = values.map((value) => ({ type: 'put', key: 'x', value: words[value] ?? value }) as const);
  const servers = Math.max(SERVER_COUNT_RANGE.min, configuration.voters.length);
  const { id, term } = leadersOf(frame)[0] ?? { id: 1, term: 1 };
  const leader = Math.min(id, servers);
  const initial = Array.from({ length: servers }, (_, i) => ({
    currentTerm: term,
    votedFor: leader,
    // A leader changes members only after it has committed in its own term.
    log: commands.map(() => term),
    commands,
    committed: commands.length,
    leader: i + 1 === leader,
  }));
  return createRaftRun(run.seed, { ...defaultRunConfig(servers), initial: commands.length > 0 ? initial : null });
}

export const handOver = (scene: HandedScene, back: ChapterLink): Promise<void> =>
  continueInSandbox({ run: ordinaryRun(scene), time: 0 }, back);
