/** Chooses the tones for the latest events. */
import type { EventHighlight, Frame } from '../../engine/trace/frame-types';

export interface EventSoundTone {
  /** In hertz. */
  readonly frequency: number;
  /** In seconds. */
  readonly length: number;
}

/** What has already been played. */
interface SoundCursor {
  readonly seq: number;
  /** The commit index already played: each entry plays once, however many servers learn of it. */
  readonly commit: number;
}

/** A fifth up for a new leader, a step down for one that steps down; commits are high and short. */
const ROLES = { candidate: [392], precandidate: [349], leader: [523, 784], follower: [330] } as const;
const COMMIT = 988;
const DOWN = 165;
const UP = 247;

/** More simultaneous tones could not be told apart. */
const MAX_TONES = 4;

/** The state when sound starts at this frame, so that the past stays silent. */
export function initialToneState({ eventHighlights, servers }: Frame): SoundCursor {
  return {
    seq: Math.max(0, ...eventHighlights.map(({ seq }) => seq)),
    commit: Math.max(0, ...servers.map(({ commitIndex }) => commitIndex)),
  };
}

/** The new tones, oldest first, and the updated state. */
export function newTonesAt(
  echoes: readonly EventHighlight[],
  played: SoundCursor,
): { readonly tones: readonly EventSoundTone[]; readonly played: SoundCursor } {
  let { seq, commit } = played;
  const tones: EventSoundTone[] = [];
  for (const echo of echoes) {
    if (echo.seq <= played.seq) continue;
    seq = Math.max(seq, echo.seq);
    if (echo.type === 'role') tones.push(...ROLES[echo.to].map((frequency) => ({ frequency, length: 0.16 })));
    if (echo.type === 'status' && echo.to !== 'paused' && echo.from !== 'paused')
      tones.push({ frequency: echo.to === 'crashed' ? DOWN : UP, length: 0.22 });
    if (echo.type === 'commit' && echo.to > commit) {
      commit = echo.to;
      tones.push({ frequency: COMMIT, length: 0.08 });
    }
  }
  return { tones: tones.slice(0, MAX_TONES), played: { seq, commit } };
}
