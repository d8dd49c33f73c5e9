/** Keeps a steady state moving while the reader reads. Only the picture loops, so the page's time stays at the step. */
import { useEffect, useState } from 'react';
import type { Microseconds, Run } from '../engine/sim';
import type { Step } from '../steps/step';
import { useAppStore } from '../store';
import { lazyComponent } from '../store/loading/lazy-component';

// An embed starts without the texts that the button needs.
const LoopButton = lazyComponent(async () => (await import('./LoopButton')).LoopButton);

/** How long one heartbeat interval takes, in real milliseconds. */
const ROUND_MS = 2600;

/** The time to draw after this many rounds. The second round repeats, because the first may still differ from it. */
export const timeInLoop = ({ time, run }: Step, rounds: number): Microseconds =>
  time + Math.round((rounds < 1 ? rounds : 1 + (rounds % 1)) * (run as Run).config.timing.heartbeat);

/** @param step the step to loop, if the picture is at rest on one */
export function useSteadyLoop(step: Step | undefined) {
  const { animate } = useAppStore();
  const [rounds, setRounds] = useState(0);
  const [isPaused, setPaused] = useState(false);
  if (step === undefined && rounds > 0) setRounds(0);
  const isRunning = step !== undefined && !isPaused;
  useEffect(() => {
    if (!isRunning) return;
    return animate((passed) => {
      setRounds((before) => before + passed / ROUND_MS);
      return true;
    });
  }, [animate, isRunning]);
  if (step === undefined) return undefined;
  const button = <LoopButton isPaused={isPaused} onClick={() => setPaused(!isPaused)} />;
  return { time: timeInLoop(step, rounds), button };
}
