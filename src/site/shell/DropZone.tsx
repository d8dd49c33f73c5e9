import './drop-zone.css';
import { useEffect, useState } from 'react';
import { useTexts } from '../../i18n';
import { type AppStore, useAppStore } from '../../store';
import { navigate, updateHistoryState } from '../../store/address/url-writer';
import { captureDropData, type DroppedData, takeBufferedDrop } from '../../tools/files/buffer-early-drops';
import { useEventListener } from '../../ui/useEventListener';
import { useSandboxContext } from '../../views/useSandboxContext';

interface DropZoneProps {
  /**
   * Whether this is the sandbox. Other pages send dropped files to the sandbox. They ignore dropped links, because the
   * reader may just be dragging a link on the page.
   */
  readonly isSandbox: boolean;
}

/**
 * Accepts dropped files and pasted scenarios anywhere on the page, and dropped links in the sandbox. Shows a hint
 * during the drag.
 */
export function DropZone({ isSandbox }: DropZoneProps) {
  const texts = useTexts().app;
  const own = useAppStore();
  const sandbox = useSandboxContext();
  const [isOver, setOver] = useState(false);
  // Ignore plain text, so that it can still be dropped into a text field.
  const isForUs = ({ types }: DataTransfer) =>
    types.includes('Files') || (isSandbox && types.includes('text/uri-list'));
  const target = () => {
    if (isSandbox) return own;
    const store = sandbox();
    navigate('#play');
    updateHistoryState({ awaitsFile: true });
    return store;
  };
  const open = (dropped: DroppedData) => {
    const store = target();
    withOpener(store, async ({ droppedFiles, openFiles }) => openFiles(store, await droppedFiles(dropped)));
  };
  useEventListener('window', 'dragover', (event) => {
    if (event.dataTransfer === null || !isForUs(event.dataTransfer)) return;
    event.preventDefault();
    setOver(true);
  });
  useEventListener('window', 'dragleave', (event) => {
    if (event.relatedTarget === null) setOver(false);
  });
  useEventListener('window', 'drop', (event) => {
    setOver(false);
    const data = event.dataTransfer;
    if (data === null || !isForUs(data)) return;
    event.preventDefault();
    if (data.files.length > 0) return open(captureDropData(data));
    const [store, text] = [target(), data.getData('text/plain')];
    withOpener(store, ({ openPastedText }) => openPastedText(store, text));
  });
  useEventListener('window', 'paste', ({ clipboardData, target: field }) => {
    if (field instanceof Element && field.closest('input, textarea, [contenteditable]') !== null) return;
    const text = clipboardData?.getData('text/plain') ?? '';
    withOpener(own, ({ openScenario }) => openScenario(text));
  });
  useEffect(() => {
    const early = takeBufferedDrop();
    if (early !== null) open(early);
  });
  return isOver ? <div className="drop-zone">{texts.drop}</div> : null;
}

/** Loads the code that opens files, which most visits never need, and calls `open` with it. */
function withOpener(store: AppStore, open: (opener: typeof import('../../tools/files/open-file')) => unknown): void {
  import('../../tools/files/open-file').then(open, () =>
    store.notify({ type: 'notOpened', name: null, part: null, error: null }),
  );
}
