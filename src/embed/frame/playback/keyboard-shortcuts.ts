/** Keyboard shortcuts of the embed. They work while the focus is inside the frame. */

import { chapterActionForKey } from '../../../steps/reader-keys';
import { type UiCommandId, uiCommandById, uiCommandForKey } from '../../../store';
import { uiCommandContextOf } from '../../../store/commands/command-hooks';
import { navigateSlideDeck } from '../../slides/navigate-deck';
import type { HostPageBridge } from '../api/host-page-bridge';
import type { EmbedModel } from '../embed-model';
import { openLecture } from '../lecture/open-lecture';
import { isCommandPermitted } from '../permissions';

/** The shortcut key to show beside a command's name. */
export const embedShortcutFor = (id: UiCommandId): string | undefined => uiCommandById(id).keys[0];

/** The keys of a presenter's remote. */
const PAGES: Readonly<Record<string, -1 | 1>> = { PageDown: 1, PageUp: -1 };

export function listenToEmbedShortcuts(embed: EmbedModel, bridge: HostPageBridge): void {
  const { store } = embed;
  document.addEventListener('keydown', (event) => {
    if (embed.inLecture) return;
    const { allow, hotkeys } = embed.state().options;
    const page = PAGES[event.key];
    if (page !== undefined && !isTyping(event.target)) {
      const hasSteps = embed.state().player !== null;
      // If there are no steps, let the key scroll the host page.
      if (hasSteps) event.preventDefault();
      // Pass the key on to the deck if the embed is hidden or has no further step.
      if (!(hasSteps && embed.visibility.isVisible() && embed.step(page))) navigateSlideDeck(bridge, page, event.code);
      return;
    }
    const { exercisePlayer, content, player } = embed.state();
    const isRead = hotkeys !== 'off' && content.story !== null && embed.isUntouched();
    const action = isRead ? chapterActionForKey(event) : null;
    if (action !== null && player !== null) {
      event.preventDefault();
      if (action === 'next') content.story?.pressNext(player);
      else if (action === 'back') player.back();
      else player.goTo(action === 'first' ? 0 : player.steps.length - 1);
      return;
    }
    // Shortcuts are off during a challenge or a puzzle, because moving through the run would reveal the answer.
    const isAsking = exercisePlayer !== null || (content.challenge !== null && 'puzzle' in content.challenge);
    const found = hotkeys === 'off' || isAsking ? null : uiCommandForKey(event, store.getState().settings.shortcuts);
    if (found?.entry.id === 'lecture') {
      event.preventDefault();
      openLecture(embed, false);
      return;
    }
    if (found === null || !isCommandPermitted(found.entry.id, allow)) {
      if (!isTyping(event.target)) bridge.emit('key', { code: event.code });
      return;
    }
    event.preventDefault();
    if (found.entry.id === 'play') embed.toggle();
    else if (found.entry.id === 'markForward') embed.step(1);
    else if (found.entry.id === 'markBack') embed.step(-1);
    // The page around an embed may count on the arrow keys stopping at every heartbeat.
    else if (found.entry.id === 'eventForward') store.stepEvent(1);
    else if (found.entry.id === 'eventBack') store.stepEvent(-1);
    // Until the reader acts, the run has only its author's actions, which aren't theirs to undo.
    else if (found.entry.id !== 'undo' || !embed.isUntouched()) {
      const context = uiCommandContextOf(store);
      if (found.entry.enabled(context)) found.entry.run(context, found.key);
    }
  });
}

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.closest('input, textarea, select') !== null;
