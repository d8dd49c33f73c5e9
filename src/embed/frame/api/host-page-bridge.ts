/** The message API of the embed: receives commands from the host page, replies, and sends events. */
import { formatLinkTime } from '../../../engine/share/link-time-format';
import type { HostPageConnection } from '../../protocol/host-message-queue';
import { type HostMessageQueue, iframeResizeMessages } from '../../protocol/host-message-queue';
import type { EmbedModel } from '../embed-model';
import { fullPageUrlForEmbed } from '../full-page-url';
import { NARROW_CAPTION_HEIGHT_PX, NARROW_EMBED_WIDTH, PREFERRED_STAGE_HEIGHT } from '../views/view-layout';

/** Events that the host receives without asking for them. */
const DEFAULT_EVENTS = ['ready', 'play', 'pause', 'seeked', 'cue', 'ended', 'resize', 'error', 'key', 'challenge:*'];

/** The shortest time between `time` events, in real milliseconds. */
const TIME_INTERVAL = 250;

interface Listener {
  readonly to: Window;
  readonly origin: string;
  readonly events: Set<string>;
}

export interface HostPageBridge {
  /**
   * Sends an event to each window that has subscribed to it. The host page starts out subscribed to `DEFAULT_EVENTS`.
   */
  emit(event: string, fields?: object): void;
  /** Sends a raw message to the host, such as a command for reveal.js. */
  post(message: unknown): void;
  end(): void;
}

interface BridgeParts {
  readonly embed: EmbedModel;
  readonly root: HTMLElement;
  destroy(): void;
}

export function openHostPageBridge({ embed, root, destroy }: BridgeParts, inbox: HostMessageQueue): HostPageBridge {
  const listeners: Listener[] = [];
  const { origin } = embed.state().options;
  const outside = window.parent === window ? null : window.parent;
  if (outside !== null) listeners.push({ to: outside, origin: origin ?? '*', events: new Set(DEFAULT_EVENTS) });

  const emit = (event: string, fields: object = {}) => {
    for (const { to, origin: where, events } of listeners) {
      if (isWanted(events, event)) to.postMessage({ raftarium: 1, type: event, ...fields }, where);
    }
  };
  const post = (message: unknown) => outside?.postMessage(message, origin ?? '*');
  const hostOf = (to: Window, where: string): HostPageConnection => ({
    destroy,
    listenTo: (events) => {
      const known = listeners.find((one) => one.to === to && (one.origin === where || one.origin === '*'));
      if (known !== undefined) for (const name of events) known.events.add(name);
      else if (listeners.length < LISTENERS_MOST) listeners.push({ to, origin: where, events: new Set(events) });
    },
  });
  let lastCommand = Promise.resolve();
  let isOver = false;
  const onMessage = (event: MessageEvent) => {
    const from = event.source as Window | null;
    if (from === null || from === window) return;
    const where = event.origin === 'null' ? '*' : event.origin;
    const send = (fields: object) => from.postMessage({ raftarium: 1, type: 'reply', ...fields }, where);
    const refuse = (error: string) => {
      if (event.data?.raftarium === 1 && event.data.id !== undefined) send({ id: event.data.id, ok: false, error });
    };
    const run = async () => {
      // The command handler loads on demand, because most hosts never send a command.
      const handler = await import('./command-handler').catch(embed.fail);
      if (handler && !isOver) await handler.handleHostMessage(embed, event, hostOf(from, where), send);
      else refuse(isOver ? 'The embed was removed.' : 'The embed couldn’t download the code that runs commands.');
    };
    // Commands run in order, but a stalled download must not keep the host from shutting the embed down.
    if (event.data?.type === 'destroy') run().catch(embed.fail);
    else lastCommand = lastCommand.then(run).catch(embed.fail);
  };

  const ends = [watchStore(embed, emit), announceHeight(root, post)];
  emit('ready', { version: 1 });
  ends.push(inbox.open(onMessage));
  return {
    emit,
    post,
    end: () => {
      isOver = true;
      for (const end of ends) end();
      listeners.length = 0;
    },
  };
}

const LISTENERS_MOST = 20;

function isWanted(events: ReadonlySet<string>, event: string): boolean {
  return events.has(event) || events.has('*') || events.has(event.replace(/:.*/, ':*'));
}

/** Turns changes in the store into events for the host. */
function watchStore(embed: EmbedModel, tell: HostPageBridge['emit']): () => void {
  const { store } = embed;
  let sentAt = Number.NEGATIVE_INFINITY;
  const now = () => ({ t: Number(formatLinkTime(store.time())) });
  const link = () => {
    const hash = fullPageUrlForEmbed(embed);
    if (hash !== null) tell('link', { hash, ...now() });
  };
  const ends = [
    store.subscribe((state, before) => {
      if (!embed.state().playing && state.playback.time !== before.playback.time) {
        tell('seeked', now());
        link();
      }
      const { notice } = state.view;
      if (notice !== before.view.notice && notice?.type === 'broken') {
        const { property, servers, text } = notice.violation;
        tell('raft:violation', { ...now(), property, servers, text });
      }
    }),
    store.subscribeTick(() => {
      const real = store.now();
      if (real - sentAt < TIME_INTERVAL) return;
      sentAt = real;
      tell('time', now());
    }),
    embed.subscribe(({ player, playing }, before) => {
      if (playing !== before.playing) tell(playing ? 'play' : 'pause', now());
      if (!playing && before.playing) link();
      if (player !== before.player) followSteps();
    }),
  ];
  let stopSteps = () => {};
  const followSteps = () => {
    stopSteps();
    const { player } = embed.state();
    if (player === null) return;
    let index = player.position().index;
    let { goal } = player.position();
    stopSteps = player.subscribe(() => {
      // Arriving at the first bookmark doesn't change the index, so check the goal too.
      const hasArrived = goal === player.position().index && player.position().goal === null;
      goal = player.position().goal;
      if (player.position().index === index && !hasArrived) return;
      index = player.position().index;
      tell('cue', { id: player.steps[index].id, index, ...now() });
      link();
    });
  };
  followSteps();
  return () => {
    stopSteps();
    for (const end of ends) end();
  };
}

/**
 * Reports the embed's preferred height to the host, now and whenever it changes. It's meant to depend on the width and
 * the content, not on the current height.
 */
function announceHeight(root: HTMLElement, post: (message: unknown) => void): () => void {
  let sent = 0;
  const look = () => {
    const height = wantedHeight(root);
    if (height === sent || height === 0) return;
    sent = height;
    for (const message of iframeResizeMessages(height, window.location)) post(message);
  };
  const observer = new ResizeObserver(look);
  const follow = () => {
    observer.disconnect();
    for (const part of root.querySelectorAll('.embed, .embed__views, .embed__text, .embed__controls, .challenge')) {
      observer.observe(part);
    }
  };
  const mutations = new MutationObserver(follow);
  mutations.observe(root, { childList: true, subtree: true });
  follow();
  // Measure once explicitly, because observers don't fire in an off-screen frame. The timeout keeps that work out of
  // the first render.
  setTimeout(look);
  return () => {
    observer.disconnect();
    mutations.disconnect();
  };
}

function wantedHeight(root: HTMLElement): number {
  const embed = root.querySelector<HTMLElement>('.embed');
  if (embed === null) return 0;
  const heightOf = (part: string) => embed.querySelector<HTMLElement>(part)?.offsetHeight ?? 0;
  const stage = embed.querySelector<HTMLElement>('.embed__stage');
  const text = embed.querySelector<HTMLElement>('.embed__text');
  // Narrow embeds stack their parts.
  const isStacked = stage !== null && text !== null && text.offsetTop >= stage.offsetTop + stage.offsetHeight - 1;
  const top =
    stage === null ? heightOf('.embed__text') : PREFERRED_STAGE_HEIGHT + (isStacked ? heightOfCaption(text) : 0);
  const zoom = Number(getComputedStyle(document.documentElement).getPropertyValue('--scale')) || 1;
  const question = embed.querySelector<HTMLElement>('.embed__question');
  const wanted =
    question !== null
      ? challengeHeight(question, embed.clientWidth) + heightOf('.embed__actions') + heightOf('.embed__controls')
      : Number(
          embed.dataset.wanted ??
            top +
              Number(embed.dataset.logs ?? 0) +
              heightOf('.embed__views') +
              heightOf('.embed__actions') +
              heightOf('.embed__controls'),
        );
  return Math.ceil(wanted * zoom);
}

/**
 * The caption's content height, without the space reserved for longer sentences. At least `NARROW_CAPTION_HEIGHT_PX`.
 */
function heightOfCaption(text: HTMLElement): number {
  const parts = text.querySelectorAll<HTMLElement>(':scope > *');
  if (parts.length === 0) return NARROW_CAPTION_HEIGHT_PX;
  const [first, last] = [parts[0], parts[parts.length - 1]];
  const { paddingTop, paddingBottom } = getComputedStyle(text);
  const said = last.offsetTop + last.offsetHeight - first.offsetTop;
  return Math.max(NARROW_CAPTION_HEIGHT_PX, said + Number.parseFloat(paddingTop) + Number.parseFloat(paddingBottom));
}

/** The preferred height of a code exercise, whose editor is beside the cluster or, in a narrow frame, below it. */
function challengeHeight(question: HTMLElement, width: number): number {
  const asked = question.firstElementChild?.scrollHeight ?? 0;
  return width < NARROW_EMBED_WIDTH ? PREFERRED_STAGE_HEIGHT + asked : Math.max(PREFERRED_STAGE_HEIGHT, asked);
}
