/** Hooks that hide the pointer and keep the screen on while the instructor isn't touching the computer. */
import { useEffect, useRef, useState } from 'react';
import { useEventListener } from '../ui/useEventListener';

/** The pointer hides after this many milliseconds without movement. */
const IDLE = 2500;

export function useIdlePointer(): boolean {
  const [isIdle, setIdle] = useState(true);
  const timer = useRef(0);
  const onMove = () => {
    setIdle(false);
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => setIdle(true), IDLE);
  };
  useEventListener('document', 'pointermove', onMove);
  useEventListener('document', 'pointerdown', onMove);
  return isIdle;
}

/** Keeps the screen on while the page is visible, if the browser supports it. */
export function useWakeLock(): void {
  useEffect(() => {
    let lock: WakeLockSentinel | null = null;
    let isOver = false;
    const ask = () => {
      if (document.hidden || navigator.wakeLock === undefined) return;
      navigator.wakeLock.request('screen').then(
        (granted) => {
          if (isOver) void granted.release();
          else lock = granted;
        },
        () => undefined,
      );
    };
    ask();
    document.addEventListener('visibilitychange', ask);
    return () => {
      isOver = true;
      document.removeEventListener('visibilitychange', ask);
      void lock?.release();
    };
  }, []);
}
