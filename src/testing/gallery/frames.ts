/** Frames for the gallery. */
import { type Action, createRaftRun, defaultRunConfig, type Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';

/** A run with `servers` servers and actions at these milliseconds of virtual time. */
export function galleryRun(servers: number, seed: number, actions: readonly (readonly [number, Action])[] = []): Run {
  const recorded = actions.map(([ms, action]) => ({ at: Math.round(ms * 1000), action }));
  return { ...createRaftRun(seed, defaultRunConfig(servers)), actions: recorded };
}

export function galleryFrame(run: Run, ms: number): Frame {
  const trace = createTrace(run);
  extendTrace(trace, (ms + 1) * 1000);
  return frameAt(trace, Math.round(ms * 1000));
}
