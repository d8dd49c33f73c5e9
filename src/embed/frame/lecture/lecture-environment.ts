/** What the lecture view needs from the frame and the host page: storage for reloads, windows, and the slide deck. */

import { isRecord } from '../../../engine/utils';
import { BROWSER_SERVICES, type LectureEnvironment } from '../../../presenting/lecture-session';
import { storedJson } from '../../../store/browser-storage';
import { navigateSlideDeck, type SlideDeckBridge } from '../../slides/navigate-deck';
import type { EmbedModel } from '../embed-model';
import { fullPageUrl } from '../full-page-url';

const stored = () =>
  storedJson(window.location.href, (saved) =>
    isRecord(saved) && typeof saved.address === 'string' ? { state: saved.state, address: saved.address } : null,
  );

/** The stored state of the lecture, if storage is allowed. */
export const readStoredLecture = () => stored().load('sessionStorage');

export const clearStoredLecture = (): void => void stored().update(() => null, 'sessionStorage');

/** How long to show the note that the instructor's window couldn't be opened, in milliseconds. */
const NOTE_DURATION_MS = 8000;

function say(text: string): void {
  const word = document.createElement('p');
  word.className = 'embed__word';
  word.setAttribute('role', 'status');
  document.body.append(word);
  word.textContent = text;
  setTimeout(() => word.remove(), NOTE_DURATION_MS);
}

/**
 * The environment for a lecture in a frame.
 *
 * @param noWindow the message to show if the instructor's window can't be opened
 */
export function embedLectureEnvironment(
  embed: EmbedModel,
  savedState: unknown,
  noWindow: string,
): LectureEnvironment & { address(): string } {
  let last = '';
  return {
    address: () => last,
    drivesPlayback: () => embed.copies?.drivesPlayback() ?? true,
    ...BROWSER_SERVICES,
    savedState,
    replaceState: (state, address) => {
      last = address;
      stored().update(() => ({ state, address }), 'sessionStorage');
    },
    openWindow: (address, name) => {
      // If this frame has an opaque origin, the new window couldn't stay in sync with it.
      const opened =
        window.origin === 'null' ? null : window.open(fullPageUrl(address), name, 'popup,width=1200,height=760');
      if (opened === null) say(noWindow);
    },
    onEnd: (direction) => {
      navigateSlideDeck(hostDeck(embed), direction, direction > 0 ? 'PageDown' : 'PageUp');
      // Return the focus to the host page, so that the presenter's remote controls the deck again.
      if (window.parent !== window) window.parent.focus();
    },
  };
}

/** The host page as a slide deck. */
function hostDeck({ emit, state }: EmbedModel): SlideDeckBridge {
  const { origin } = state().options;
  return {
    emit,
    post: (message) => {
      if (window.parent !== window) window.parent.postMessage(message, origin ?? '*');
    },
  };
}
