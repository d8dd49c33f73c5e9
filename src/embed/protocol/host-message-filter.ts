/** Filters out some of the host's messages before anything else handles them. */

import { type EmbedCommand, parseHostMessage } from './command-parser';
import type { HostMessageQueue } from './host-message-queue';
import { isSlideMessage } from './slide-messages';

/** @param refusalOf the reason to refuse a command, or null */
export function refuseHostCommands(
  inbox: HostMessageQueue,
  refusalOf: (command: EmbedCommand) => string | null,
): () => void {
  return inbox.guard(({ data, source, origin }) => {
    const heard = parseHostMessage(data);
    const error = heard?.command.ok ? refusalOf(heard.command.value) : null;
    if (heard === null || error === null) return false;
    if (heard.id !== undefined) {
      const answer = { raftarium: 1, id: heard.id, type: 'reply', ok: false, error };
      (source as Window | null)?.postMessage(answer, origin === 'null' ? '*' : origin);
    }
    return true;
  });
}

/**
 * Filters a deck's slide messages. A deck reports that its slide is showing, and reports it again when the speaker
 * window opens. That repeat must not restart playback, and neither may the first report if the embed has joined others.
 * Messages from the copy of the deck in the speaker window (`isEcho`) are ignored.
 */
export function filterHostMessages(
  inbox: HostMessageQueue,
  isEcho: boolean,
): { open(hears: boolean): void; end(): void } {
  let isOpen = false;
  const kept: MessageEvent[] = [];
  let last: unknown = null;
  const end = inbox.guard((event) => {
    if (!isSlideMessage(event.data)) return false;
    const isNews = event.data !== last;
    last = event.data;
    if (!isOpen) kept.push(event);
    return !isOpen || isEcho || !isNews;
  });
  return {
    open: (hears) => {
      isOpen = true;
      if (!hears || isEcho) return;
      for (const event of kept.slice(-1)) {
        last = event.data;
        inbox.answer(event);
      }
    },
    end,
  };
}
