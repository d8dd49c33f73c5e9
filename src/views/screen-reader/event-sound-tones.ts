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
  /**
   * The highest commit index that has been played. Each entry plays once, however many servers learn that it's
   * committed.
   */
  readonly commit: number;
}

/** The tones for each new role, in hertz. A leader gets a rising fifth, and a follower gets the lowest tone. */
const ROLES = { candidate: [392], precandidate: [349], leader: [523, 784], follower: [330] } as const;
const COMMIT = 988;
const DOWN = 165;
const UP = 247;

/** The most tones to play at once. A listener couldn't tell any more apart. */
const MAX_TONES = 4;

/** The state in which everything up to this frame counts as played, so that earlier events stay silent. */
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
