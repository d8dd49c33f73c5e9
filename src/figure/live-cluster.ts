/**
 * Sets up the cluster of a scenario that says `figure live`, and decides how fast it runs and what its readers write.
 */

import type { ServerId } from '../engine/cluster-model';
import type { Microseconds } from '../engine/sim';
import { virtualTimeAtAutoSpeed } from '../engine/trace/auto-speed';
import type { Frame } from '../engine/trace/frame-types';
import { leadersOf, reachesMajority } from '../engine/trace/reach';
import type { Trace } from '../engine/trace/trace-types';
import type { StageView } from '../picture/stage/stage-view';
import { type ClusterMove, clusterMovesAt, siteMovesAt } from '../steps/cluster-actions';
import { unusedValue, valuesWrittenIn } from '../steps/requests-by-hand';
import type { TextStep } from '../steps/scenario-steps';
import { SILENCE } from '../steps/step';

/**
 * The scenario that the README and the Embed page offer. S4 is on the majority side of the first partition, and its
 * short timeout lets it win there before a rival can split the vote.
 */
export const LIVE_CLUSTER = 'servers 5\nelect S1\ntimeout S4 120 ms\nfigure live';

/** Five servers in three sites, with typical round trips between Amazon's regions in Virginia, Ohio, and Oregon. */
export const threeSites = ([virginia, ohio, oregon]: readonly string[]): string => `servers 5
site ${virginia}: S1 S2
site ${ohio}: S3 S4
site ${oregon}: S5
round trip ${virginia} ${ohio} 12 ms
round trip ${ohio} ${oregon} 50 ms
round trip ${virginia} ${oregon} 70 ms
as ring
hide clock`;

/** The cluster continues from the author's last step, with a client for each side of a partition. */
export function liveStepOf({ run, time, scene, voice, picture }: TextStep): TextStep {
  const clients = { ...run.config.clients, count: Math.max(2, run.config.clients.count) };
  const hasOwnKeys = valuesWrittenIn(run).length > 0 || picture?.expectsClient;
  const without: StageView['without'] = [
    ...(picture?.without ?? []),
    'values',
    'verdicts',
    ...(hasOwnKeys ? [] : ['keys' as const]),
  ];
  return {
    id: '0',
    number: 0,
    line: null,
    sentence: SILENCE,
    run: { ...run, config: { ...run.config, clients } },
    time,
    scene,
    voice,
    picture: { arrangement: picture?.arrangement ?? 'ring', wording: picture?.wording, without, expectsClient: true },
  };
}

export const liveViewOf = ({ picture }: TextStep): StageView => ({
  arrangement: 'ring',
  ...picture,
  look: 'figure',
});

/** Someone skimming a post won't wait as long for an election as someone who opened the sandbox. */
const SPEEDUP = 1.5;

/** How much simulated time passes in `elapsed` real milliseconds. */
export function livePace(trace: Trace, time: Microseconds, elapsed: number): Microseconds {
  return virtualTimeAtAutoSpeed(trace, time, elapsed * SPEEDUP);
}

/** The moves in a figure. Client 2 writes to a leader that can't reach a majority, if the figure has two clients. */
export function figureMovesAt(
  trace: Trace,
  frame: Frame,
  words: readonly string[],
  isInWords?: boolean,
): ClusterMove[] {
  const clientFor = (to: ServerId | null) => {
    const receiver = to === null ? leadersOf(frame)[0] : frame.servers[to - 1];
    return receiver && frame.clients.length > 1 && !reachesMajority(frame, receiver) ? 2 : 1;
  };
  return clusterMovesAt(trace, frame, { clientFor, value: unusedValue(valuesWrittenIn(trace.run), words, isInWords) });
}

/** The moves that crash or restart each site. */
export function siteCrashesAt(trace: Trace, frame: Frame): ClusterMove[] {
  return frame.network.sites?.map((_, i) => siteMovesAt(trace, frame, i)[0]) ?? [];
}
