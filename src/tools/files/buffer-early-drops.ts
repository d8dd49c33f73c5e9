/** Buffers drops until the page can handle them, because the browser would otherwise navigate to the file. */

/** A copy of what was dropped. Unlike a `DataTransfer`, it can still be read after the event. */
export interface DroppedData {
  readonly files: readonly File[];
  /** The same files as entries, through which the contents of folders can be read. */
  readonly entries: readonly FileSystemEntry[];
}

declare global {
  interface Window {
    /** The buffered drop. It's null if there's none yet, and undefined once the page handles drops itself. */
    earlyDrop?: DroppedData | null | undefined;
  }
}

export const captureDropData = ({ files, items }: DataTransfer): DroppedData => ({
  files: [...files],
  entries: [...items].flatMap((item) => item.webkitGetAsEntry() ?? []),
});

/** Starts buffering drops. Call this before anything else loads. */
export function bufferEarlyDrops(): void {
  window.earlyDrop = null;
  const keep = (event: DragEvent) => {
    const data = event.dataTransfer;
    if (window.earlyDrop === undefined || !data?.types.includes('Files')) return;
    event.preventDefault();
    if (event.type === 'drop') window.earlyDrop = captureDropData(data);
  };
  window.addEventListener('dragover', keep);
  window.addEventListener('drop', keep);
}

/** The buffered drop, if any. Ends the buffering. */
export function takeBufferedDrop(): DroppedData | null {
  const kept = window.earlyDrop ?? null;
  window.earlyDrop = undefined;
  return kept;
}
