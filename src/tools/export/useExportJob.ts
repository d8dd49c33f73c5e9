import { useEffect, useRef, useState } from 'react';
import type { VideoJob } from './render-video';

/** Makes one file at a time. A job ends when it's canceled, when another begins, or when its component unmounts. */
export function useExportJob<Kind>() {
  const [running, setRunning] = useState<{ readonly kind: Kind; readonly part: number } | null>(null);
  const latest = useRef<AbortController | null>(null);
  useEffect(() => () => latest.current?.abort(), []);
  const cancel = () => {
    latest.current?.abort();
    setRunning(null);
  };
  const start = async (kind: Kind, make: (progress: VideoJob['progress']) => Promise<void>, onFailed: () => void) => {
    cancel();
    latest.current = new AbortController();
    const { signal } = latest.current;
    const progress = (part: number) => {
      if (!signal.aborted) setRunning({ kind, part });
      return !signal.aborted;
    };
    progress(0);
    await make(progress).catch(() => signal.aborted || onFailed());
    if (!signal.aborted) setRunning(null);
  };
  return { running, start, cancel };
}
