/**
 * Shares one subscription among all tabs, because a browser opens only six connections to a host. The tab that claimed
 * it last relays it, and another takes over if that one goes silent. Web Locks would work too, but require
 * HTTPS.
 */
import { type DisconnectReason, type Subscription, subscribeToState } from './long-polling';

const HEARTBEAT_MS = 1000;
const TAKE_OVER_AFTER_MS = 3000;

type News<Message> = { readonly message: Message } | { readonly why: DisconnectReason };

/** A message between tabs. The tab with the highest `claim` keeps the subscription, and a null claim gives it up. */
interface Relay<Message> {
  readonly claim: number | null;
  readonly news?: News<Message>;
}

export function subscribeAcrossTabs<Message>(
  address: string,
  onMessage: (message: Message) => void,
  onDisconnect: (why: DisconnectReason) => void,
): Subscription {
  const channel = new BroadcastChannel(`raftarium ${address}`);
  let own: Subscription | null = null;
  let claim = 0;
  let timer: ReturnType<typeof setInterval> | undefined;
  const post = (relay: Relay<Message>) => channel.postMessage(relay);
  const deliver = (news: News<Message>) => ('why' in news ? onDisconnect(news.why) : onMessage(news.message));
  const pass = (news: News<Message>) => {
    post({ claim, news });
    deliver(news);
  };
  const stop = () => {
    clearInterval(timer);
    own?.close();
    own = null;
  };
  const takeOver = () => {
    stop();
    claim = Math.max(Date.now(), claim + 1) + Math.random();
    post({ claim });
    timer = setInterval(() => post({ claim }), HEARTBEAT_MS);
    own = subscribeToState<Message>(
      address,
      (message) => pass({ message }),
      (why) => pass({ why }),
    );
  };
  const giveUp = () => {
    if (own !== null) post({ claim: null });
  };
  channel.onmessage = ({ data }: MessageEvent<Relay<Message>>) => {
    if (data.claim === null) {
      if (own === null) takeOver();
    } else if (own === null || data.claim > claim) {
      stop();
      claim = data.claim;
      timer = setInterval(takeOver, TAKE_OVER_AFTER_MS);
      if (data.news !== undefined) deliver(data.news);
    }
  };
  window.addEventListener('pagehide', giveUp);
  takeOver();
  return {
    reconnect: takeOver,
    close: () => {
      window.removeEventListener('pagehide', giveUp);
      giveUp();
      stop();
      channel.close();
    },
  };
}
