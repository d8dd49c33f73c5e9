/** Holds the host page's messages until the embed can handle them, and lets guards drop some of them. */

export interface HostMessageQueue {
  /**
   * @param drops whether to drop a message; also applies to queued ones
   * @returns a function that removes the guard
   */
  guard(drops: (event: MessageEvent) => boolean): () => void;
  /** Handles a message that a guard has deferred. */
  answer(event: MessageEvent): void;
  /** Starts handling messages, queued ones first. Returns a function that stops it. */
  open(answer: (event: MessageEvent) => void): () => void;
}

/** Opens a queue that holds messages, in order, until the embed can handle them. */
export function openHostMessageQueue(): HostMessageQueue {
  const guards = new Set<(event: MessageEvent) => boolean>();
  let waiting: MessageEvent[] = [];
  let answer = (event: MessageEvent): void => {
    if (waiting.length < WAITING_MOST) waiting.push(event);
  };
  let hear = (event: MessageEvent): void => answer(event);
  const onMessage = (event: MessageEvent) => hear(event);
  window.addEventListener('message', onMessage);
  return {
    guard: (drops) => {
      guards.add(drops);
      return () => guards.delete(drops);
    },
    answer: (event) => answer(event),
    open: (next) => {
      answer = next;
      hear = (event) => {
        if (![...guards].some((drops) => drops(event))) answer(event);
      };
      for (const event of waiting) hear(event);
      waiting = [];
      return () => window.removeEventListener('message', onMessage);
    },
  };
}

const WAITING_MOST = 1000;

/**
 * The resize message in each format that hosts understand: ours, AMP's, Embedly's and Observable's (as an object and as
 * text), and that of pym.js if the host uses it.
 */
export function iframeResizeMessages(height: number, { href, search }: Pick<Location, 'href' | 'search'>): unknown[] {
  const frame = { context: 'iframe.resize', height, src: href };
  const pym = new URLSearchParams(search).get('childId');
  return [
    { raftarium: 1, type: 'resize', height },
    { sentinel: 'amp', type: 'embed-size', height },
    frame,
    JSON.stringify(frame),
    ...(pym === null ? [] : [['pym', pym, 'height', height].join('xPYMx')]),
  ];
}

export interface HostPageConnection {
  /** Subscribes to more events. */
  listenTo(events: readonly string[]): void;
  /** Stops everything and empties the page. */
  destroy(): void;
}
