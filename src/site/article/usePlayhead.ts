import { useEffect, useRef, useState } from 'react';
import { prefersReducedMotion } from '../../figure/useHostPage';
import { type AnimationClock, browserAnimationFrames, createAnimationClock } from '../../steps/animation-clock';
import { type Leg, positionAlong } from './timeline';

/**
 * Tracks a figure's playback position, with functions to seek and play. If the reader prefers reduced motion, playback
 * jumps between whole-number positions instead of moving smoothly.
 */
export function usePlayhead(initial: number) {
  const [state, setState] = useState({ position: initial, isPlaying: false });
  const clock = useRef<AnimationClock>(null);
  useEffect(() => () => clock.current?.dispose(), []);
  const seek = (position: number) => {
    clock.current?.dispose();
    setState({ position, isPlaying: false });
  };
  const play = (from: number, legs: readonly Leg[]) => {
    seek(from);
    const cuts = prefersReducedMotion();
    let elapsed = 0;
    clock.current = createAnimationClock(browserAnimationFrames(), (sinceLastFrame) => {
      elapsed += sinceLastFrame;
      const position = positionAlong(from, legs, elapsed);
      if (position === null) seek(legs.at(-1)?.to ?? from);
      else setState({ position: cuts ? Math.ceil(position) : position, isPlaying: true });
    });
    clock.current.start();
  };
  return { ...state, seek, play };
}
