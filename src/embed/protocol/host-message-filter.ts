/** Drops some messages of the host before anything else handles them. */

import { type EmbedCommand, parseHostMessage } from './command-parser';
import type { HostMessageQueue } from './host-message-queue';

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

const SLIDES: readonly unknown[] = ['slide:start', 'slide:stop'];

/**
 * A deck reports that its slide is shown, and reports it again when the speaker window opens. The repetition must not
 * restart playback, and neither must a first report to an embed that has joined others. The copy of the deck in the
 * speaker window (`isEcho`) is ignored.
 */
export function filterHostMessages(
  inbox: HostMessageQueue,
  isEcho: boolean,
): { open(hears: boolean): void; end(): void } {
  let isOpen = false;
  const kept: MessageEvent[] = [];
  let last: unknown = null;
  const end = inbox.guard((event) => {
    if (!SLIDES.includes(event.data)) return false;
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
