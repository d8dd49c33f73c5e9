/** The host page's side of the message API: commands for the embed in a frame, and its replies. */
import type { EmbedOptionName, EmbedOptions } from '../../engine/share/embed-options';
import { embedUrlWith } from '../../engine/share/embed-url';
import type { UngroupedAction } from '../../engine/sim/run';
import { customElementTexts as english } from '../../i18n/en/embed/element';

/** The default location of the files that `npx raftarium export public/raftarium` writes. */
export const DEFAULT_EMBED_BASE = '/raftarium/';

/** The parameters in an embed's URL. */
export const EMBED_PARAMETER_NAMES = (
  'protocol scenario story word challenge code run t from to servers seed autoplay loop speed controls views ' +
  'narration theme scale motion lang allow hotkeys sync role origin'
).split(' ') as Exclude<EmbedOptionName, 'load'>[];

/** The commands of an embed. They reject with a message that says why a command failed. */
export interface EmbedCommands {
  play(): Promise<unknown>;
  pause(): Promise<unknown>;
  /** Seeks to a virtual time in milliseconds, or to a step, given as `cue:` followed by its ID. */
  seek(t: number | string): Promise<unknown>;
  /** Resolves with the number of steps taken. */
  step(fields?: { by?: 'event' | 'key' | 'cue'; n?: number }): Promise<unknown>;
  setSpeed(speed: EmbedOptions['speed']): Promise<unknown>;
  load(fields: {
    protocol?: string;
    scenario?: string;
    story?: string;
    challenge?: string;
    code?: string;
    run?: string;
    t?: number | string;
    from?: number;
    to?: number;
    servers?: number;
    seed?: number;
  }): Promise<unknown>;
  reset(): Promise<unknown>;
  getState(): Promise<unknown>;
  /** Resolves with a link that opens the current step, exercise, or run and time on the full page. */
  getLink(): Promise<unknown>;
  getEmbedCode(): Promise<unknown>;
  /** Acts on the cluster, such as `{ type: 'crash', server: 2 }`. */
  act(action: UngroupedAction | { readonly action: UngroupedAction }): Promise<unknown>;
  /** Opens a branch. Without a number, resolves with the list of all branches. */
  branch(branch?: number): Promise<unknown>;
  setTheme(theme: EmbedOptions['theme']): Promise<unknown>;
  setLang(lang: string): Promise<unknown>;
  setViews(views: EmbedOptions['views'] | string): Promise<unknown>;
  /** Resolves with a description of the cluster in sentences. */
  describe(): Promise<unknown>;
  screenshot(as?: 'svg' | 'png'): Promise<unknown>;
  /** Asks for more events, such as `['time', 'raft:leader']`. */
  on(events: readonly string[]): Promise<unknown>;
  press(key: 'PageDown' | 'PageUp'): Promise<unknown>;
}

export const EMBED_COMMANDS = (
  'play pause seek step setSpeed load reset getState getLink getEmbedCode act branch ' +
  'setTheme setLang setViews describe screenshot on press'
).split(' ') as (keyof EmbedCommands)[];

/**
 * The message field that holds each command's argument. If the argument is an object, it supplies the fields itself.
 */
const FIELDS: Readonly<Record<string, string>> = {
  seek: 't',
  setSpeed: 'speed',
  act: 'action',
  branch: 'branch',
  setTheme: 'theme',
  setLang: 'lang',
  setViews: 'views',
  on: 'events',
  screenshot: 'as',
  press: 'key',
};

export function embedCommandPayload(type: string, argument: unknown): object {
  const isObject = typeof argument === 'object' && argument !== null && !Array.isArray(argument);
  // An action is also an object, but it has a `type` and goes in the `action` field.
  if (isObject && !(type === 'act' && 'type' in argument)) return argument;
  return FIELDS[type] === undefined ? {} : { [FIELDS[type]]: argument };
}

export type EmbedClientMessage = Readonly<Record<string, unknown>>;

/** The parameters that the host page sets as attributes or props. */
export type EmbedParameters = Readonly<Record<string, string | undefined>>;

/** The defaults of the parameters that update in place. Changing any other parameter reloads the iframe. */
export const LIVE_PARAMETERS: EmbedParameters = { theme: 'auto', lang: 'auto', views: 'cluster,log' };

export const FRAME_PERMISSIONS = 'fullscreen; clipboard-write; screen-wake-lock';

/** @param base the folder that contains `embed.html`, or a page or script in that folder */
export function embedSource(base: string, parameters: EmbedParameters): string {
  const path = base.replace(/[?#].*/, '');
  const folder = path.replace(/(^|\/)[^/]+\.(html?|js)$/, (_, slash) => slash || '.').replace(/\/*$/, '/');
  const fields = Object.entries(parameters).filter((field): field is [string, string] => field[1] !== undefined);
  return folder + embedUrlWith(fields);
}

interface PendingCommand {
  readonly message: EmbedClientMessage;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** If a frame isn't ready this long after it loads, we assume that it doesn't contain an embed. */
const READY_TIMEOUT_MS = 5000;
const GREETING = 'greeting';
const REMOVED = 'The embed was removed.';

/** The host's connection to an embed. It outlives each iframe, so that options and subscriptions survive a reload. */
export class EmbedClient {
  frame: HTMLIFrameElement | null = null;
  #isReady = false;
  /** Why commands can't be delivered, or null if they can. */
  #failure: string | null = 'The embed is not on the page.';
  #parameters: EmbedParameters = {};
  #listening = new AbortController();
  #count = 0;
  readonly #pending = new Map<unknown, PendingCommand>();
  /** The commands to repeat whenever the iframe reloads. */
  readonly #lasting = new Map<unknown, EmbedClientMessage>();
  readonly #onEvent: (event: EmbedClientMessage) => void;

  constructor(onEvent: (event: EmbedClientMessage) => void) {
    this.#onEvent = onEvent;
  }

  /** @param onSilence called with the URL of the page in the frame if that page doesn't respond */
  attach(frame: HTMLIFrameElement, onSilence?: (page: string) => void): void {
    if (frame === this.frame) return;
    this.detach();
    this.frame = frame;
    this.#failure = null;
    this.#listening = new AbortController();
    const { signal } = this.#listening;
    const check = () => {
      if (this.#isReady || signal.aborted) return;
      const page = frame.src.replace(/[?#].*/, '');
      const error = english.noAnswer(page);
      // An embed whose `origin` option names another origin doesn't send its `ready` event to this one.
      const isAddressed = (this.#parameters.origin ?? window.origin) === window.origin;
      this.#fail(isAddressed ? error : 'This embed accepts commands from another origin only.');
      if (!isAddressed) return;
      console.error(error);
      onSilence?.(page);
      this.#onEvent({ raftarium: 1, type: 'error', error });
    };
    frame.addEventListener('load', () => setTimeout(check, READY_TIMEOUT_MS), { once: true, signal });
    window.addEventListener('message', (event) => this.#receive(event), { signal });
    // On a server-rendered page, the embed may have sent `ready` already, so a reply to this counts as `ready` too.
    frame.contentWindow?.postMessage({ raftarium: 1, id: GREETING, type: 'getState' }, '*');
  }

  detach(): void {
    this.#listening.abort();
    this.frame = null;
    this.#fail(REMOVED);
  }

  /** Sends only the parameters that changed, so that the others keep any value that a command gave them. */
  update(parameters: EmbedParameters): void {
    for (const [type, name] of Object.entries(FIELDS)) {
      if (parameters[name] === this.#parameters[name]) continue;
      this.#lasting.delete(type);
      if (name in LIVE_PARAMETERS)
        this.command(type, { [name]: parameters[name] ?? LIVE_PARAMETERS[name] }).catch(() => undefined);
    }
    this.#parameters = parameters;
  }

  /** Sends a command once the embed is ready, and resolves with its reply. */
  async command(type: string, fields: object = {}): Promise<unknown> {
    if (this.#failure !== null) throw new Error(this.#failure);
    // Cloning now rejects a command that can't be posted, before it can hold up the ones behind it.
    const message = structuredClone({ ...fields, raftarium: 1, id: ++this.#count, type });
    return new Promise((resolve, reject) => {
      this.#pending.set(message.id, { message, resolve, reject });
      if (this.#isReady) this.#post(message);
    });
  }

  #post(message: EmbedClientMessage): void {
    this.frame?.contentWindow?.postMessage(message, new URL(this.frame.src).origin);
  }

  #receive({ source, data }: MessageEvent): void {
    if (source === null || source !== this.frame?.contentWindow || data?.raftarium !== 1) return;
    if (data.type === 'ready') this.#start(data);
    else if (data.type !== 'reply') this.#onEvent(data);
    else if (data.id === GREETING && !this.#isReady) this.#start({ raftarium: 1, type: 'ready' });
    else {
      const pending = this.#pending.get(data.id);
      this.#pending.delete(data.id);
      if (pending && data.ok) {
        this.#remember(pending.message);
        pending.resolve(data.value);
      } else pending?.reject(new Error(String(data.error)));
    }
  }

  #start(ready: EmbedClientMessage): void {
    // Browsers reload an iframe that's moved, and its earlier page will never reply.
    if (this.#isReady) this.#fail(REMOVED);
    this.#isReady = true;
    this.#failure = null;
    for (const message of this.#lasting.values()) this.#post(message);
    for (const { message } of this.#pending.values()) this.#post(message);
    this.#onEvent(ready);
  }

  #remember(message: EmbedClientMessage): void {
    if (message.type === 'on') this.#lasting.set(`on ${message.events}`, message);
    else if (String(message.type).startsWith('set')) this.#lasting.set(message.type, message);
  }

  #fail(reason: string): void {
    this.#isReady = false;
    this.#failure = reason;
    for (const { message, reject } of this.#pending.values()) {
      this.#remember(message);
      reject(new Error(reason));
    }
    this.#pending.clear();
  }
}
