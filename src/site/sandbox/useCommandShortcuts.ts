import { useLayoutEffect } from 'react';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { leaderWhoseIndexesAreShown } from '../../picture/primitives/geometry';
import { type AppStore, type StageSelection, uiCommandForKey, useAppStore } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';

/** Shortcuts that work while a modal dialog is open. */
const IN_DIALOGS = ['close', 'help', 'palette'];

/** Elements that Space would press again after a click, although users expect it to play or pause. */
const PRESSED = 'button, summary, [role="button"], input[type="radio"]';

/** Whether a playback key would instead act on this element, which only has the focus because it was clicked. */
const wouldTake = (pointed: Element, key: string): boolean =>
  key === ' ' ? pointed.matches(PRESSED) : /^Arrow(Left|Right)$/.test(key) && pointed.matches('input[type="radio"]');

/** Handles the shortcuts of all registered commands, by listening on the whole document. */
export function useCommandShortcuts(): void {
  const store = useAppStore();
  // A layout effect, so that the shortcuts work from the first paint.
  useLayoutEffect(() => {
    let pointed: Element | null = null;
    const onFocus = () => {
      pointed = null;
    };
    const onClick = ({ detail }: MouseEvent) => {
      // A `click` from the keyboard has a detail of 0.
      if (detail > 0) pointed = document.activeElement;
    };
    /** After a mouse click on a server or button, Space plays or pauses as usual, and arrows step. */
    const onPointedKey = (event: KeyboardEvent) => {
      const { key, repeat, ctrlKey, metaKey, altKey, shiftKey } = event;
      if (pointed === null || pointed !== document.activeElement || !wouldTake(pointed, key)) return;
      if (document.querySelector('dialog[open], [role="menu"]:focus-within') !== null) return;
      const press = { key, repeat, ctrlKey, metaKey, altKey, shiftKey };
      const found = uiCommandForKey(press, store.getState().settings.shortcuts);
      if (found === null) return;
      event.preventDefault();
      event.stopPropagation();
      (pointed as HTMLElement).blur();
      found.entry.run(uiCommandContextOf(store), found.key);
    };
    const onKeyDown = (event: KeyboardEvent) => {
      const found = uiCommandForKey(event, store.getState().settings.shortcuts);
      if (found === null) return;
      if (document.querySelector('dialog[open]') !== null && !IN_DIALOGS.includes(found.entry.id)) return;
      const context = uiCommandContextOf(store, meantServer(store));
      event.preventDefault();
      restoreFocus();
      if (found.entry.enabled(context)) found.entry.run(context, found.key);
      else if (found.entry.acts.length > 0 && isImportedRecording(store.getState().session.trace)) refuse(store);
      else found.entry.explain?.(context);
    };
    let isChosen = false;
    /** After a server is selected by keyboard, the next tab stop is the button that crashes it. */
    const onStop = (event: KeyboardEvent) => {
      const { key, shiftKey, target } = event;
      const crash = document.querySelector<HTMLElement>('[data-crash]');
      if (isChosen && key === 'Tab' && !shiftKey && crash !== null) {
        event.preventDefault();
        crash.focus();
      }
      isChosen = (key === 'Enter' || key === ' ') && (target as Element).closest('[data-server]') !== null;
    };
    const ending = new AbortController();
    const { signal } = ending;
    document.addEventListener('focusin', onFocus, { signal });
    document.addEventListener('click', onClick, { signal });
    document.addEventListener('keydown', onPointedKey, { capture: true, signal });
    document.addEventListener('keydown', onStop, { capture: true, signal });
    document.addEventListener('keydown', onKeyDown, { signal });
    return () => ending.abort();
  }, [store]);
}

/** If a shortcut removes the focused element, this moves the focus to the stage. */
function restoreFocus(): void {
  const { activeElement } = document;
  setTimeout(() => {
    if (activeElement?.isConnected === false && document.activeElement === document.body)
      document.getElementById('stage')?.focus({ preventScroll: true });
  });
}

/** The server that a shortcut acts on when nothing is selected, which is the focused server or else the leader. */
function meantServer(store: AppStore): StageSelection | null {
  if (store.getState().view.selection !== null) return null;
  const id =
    document.activeElement?.closest('[data-server]')?.getAttribute('data-server') ??
    leaderWhoseIndexesAreShown(store.frame().servers, null)?.id;
  return id ? { type: 'server', id: Number(id) } : null;
}

/** Tells the user that a shortcut did nothing because a recording can't be changed. */
function refuse(store: AppStore): void {
  store.notify({ type: 'refused', reason: 'recorded', action: { type: 'heal' } });
}
