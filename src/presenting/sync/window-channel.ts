/**
 * Sends messages to other windows. Browsers partition BroadcastChannel by the top-level site, so an embedded frame
 * cannot reach a window that it opened; windows related by `opener` use `postMessage` instead.
 */
import { isRecord } from '../../engine/utils';
import type { SyncMessage } from './sync-message';

export interface WindowChannel {
  /** Does nothing after `close`, because a lecture that has ended stays on screen until the next one has loaded. */
  post(message: SyncMessage): void;
  listen(listener: (data: unknown) => void): void;
  close(): void;
}

/** How often to look again for the frames of an opener, in milliseconds. */
const DISCOVERY_INTERVAL_MS = 1000;
const WINDOWS_MOST = 200;

/** Opens a channel. Returns null if this window has an opaque origin, because it can't reach any other window then. */
export function openWindowChannel(name: string): WindowChannel | null {
  // Tests have BroadcastChannel but no window.
  const hasWindow = typeof window !== 'undefined';
  if (hasWindow && window.origin === 'null') return null;
  const listeners: ((data: unknown) => void)[] = [];
  const hear = (data: unknown) => {
    for (const listener of listeners) listener(data);
  };
  const channel = openChannel(`raftarium.${name}`, hear);
  const direct = hasWindow ? openDirect(name, hear) : null;
  let isOpen = true;
  return {
    post: (message) => {
      if (!isOpen) return;
      channel?.postMessage(message);
      direct?.post(message);
    },
    listen: (listener) => listeners.push(listener),
    close: () => {
      isOpen = false;
      channel?.close();
      direct?.close();
    },
  };
}

function openChannel(name: string, hear: (data: unknown) => void): BroadcastChannel | null {
  try {
    const channel = new BroadcastChannel(name);
    channel.onmessage = ({ data }) => hear(data);
    return channel;
  } catch {
    return null;
  }
}

/**
 * Connects to related windows with `postMessage`. A message may also arrive by BroadcastChannel, but duplicates are
 * harmless.
 */
function openDirect(name: string, hear: (data: unknown) => void): Pick<WindowChannel, 'post' | 'close'> {
  const { origin } = window;
  const others = new Set<Window>();
  /** The latest status messages, repeated to windows that join later. */
  const said = new Map<string, SyncMessage>();
  const say = (to: Window, message: SyncMessage | null, where: string) =>
    to.postMessage({ raftarium: 1, type: 'sync:direct', name, message }, where);
  const meet = (other: Window) => {
    if (others.has(other)) return;
    others.add(other);
    say(other, null, origin);
    for (const message of said.values()) say(other, message, origin);
  };
  const onMessage = ({ data, source, origin: from }: MessageEvent) => {
    if (from !== origin || source === null || source === window || !isRecord(data)) return;
    if (data.raftarium !== 1 || data.type !== 'sync:direct' || data.name !== name) return;
    meet(source as Window);
    if (data.message !== null) hear(data.message);
    // Forget a window that has left, because it may show an unrelated page next.
    if (isRecord(data.message) && data.message.type === 'sync:bye') others.delete(source as Window);
  };
  window.addEventListener('message', onMessage);
  // We don't know the other windows' origins yet, so the greeting is empty, and only Raftarium's windows answer it.
  const greet = () => {
    for (const other of beyondOpeners()) if (!others.has(other)) say(other, null, '*');
  };
  greet();
  const timer = setInterval(greet, DISCOVERY_INTERVAL_MS);
  return {
    post: (message) => {
      if (message.type === 'sync:here' || message.type === 'sync:have') said.set(message.type, message);
      for (const other of others) {
        if (other.closed) others.delete(other);
        else say(other, message, origin);
      }
    },
    close: () => {
      clearInterval(timer);
      window.removeEventListener('message', onMessage);
    },
  };
}

/** Every frame of each page that opened this window or one of its ancestors. */
function beyondOpeners(): ReadonlySet<Window> {
  const found = new Set<Window>();
  const add = (at: Window) => {
    if (found.size >= WINDOWS_MOST || found.has(at)) return;
    found.add(at);
    for (let i = 0; i < Math.min(at.length, WINDOWS_MOST); i++) add(at[i]);
  };
  let at: Window = window;
  for (;;) {
    const opener = at.opener as Window | null;
    if (opener !== null && !opener.closed) add(opener.top ?? opener);
    if (at.parent === at) return found;
    at = at.parent;
  }
}
