/** The host page's side of the message API: commands for the embed in a frame, and its replies. */
import type { EmbedOptionName, EmbedOptions } from '../../engine/share/embed-options';
import type { UngroupedAction } from '../../engine/sim/run';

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

interface PendingRequest {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** If a frame isn't ready this long after it loads, we assume that it doesn't contain an embed. */
const READY_TIMEOUT_MS = 5000;

/** A client for the embed in a frame. It queues commands until the embed is ready. */
export class EmbedClient {
  ready = false;
  readonly frame: HTMLIFrameElement;
  readonly #origin: string;
  #queue: EmbedClientMessage[] = [];
  #count = 0;
  readonly #waiting = new Map<unknown, PendingRequest>();

  /** @param onSilence called with the URL of the page in the frame if that page doesn't respond */
  constructor(frame: HTMLIFrameElement, address: string, onSilence: (page: string) => void) {
    const { origin, searchParams } = new URL(address);
    this.frame = frame;
    this.#origin = origin;
    const check = () => {
      if (!this.ready && frame.isConnected) onSilence(address.replace(/[?#].*/, ''));
    };
    // An embed whose `origin` option names another origin doesn't send its `ready` event to this one.
    const isAddressed = (searchParams.get('origin') ?? window.origin) === window.origin;
    if (isAddressed) frame.addEventListener('load', () => setTimeout(check, READY_TIMEOUT_MS), { once: true });
  }

  command(type: string, fields: object = {}): Promise<unknown> {
    const id = ++this.#count;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      const message = { ...fields, raftarium: 1, id, type };
      if (this.ready) this.post(message);
      else this.#queue.push(message);
    });
  }

  post(message: EmbedClientMessage): void {
    this.frame.contentWindow?.postMessage(message, this.#origin);
  }

  /** Handles a message from the frame. Returns it if it is an event. */
  handleMessage(message: EmbedClientMessage): EmbedClientMessage | null {
    const { type, id, ok, value, error } = message;
    if (type === 'reply') {
      const waiting = this.#waiting.get(id);
      this.#waiting.delete(id);
      if (ok) waiting?.resolve(value);
      else waiting?.reject(new Error(String(error)));
      return null;
    }
    if (type === 'ready') {
      this.ready = true;
      for (const waiting of this.#queue.splice(0)) this.post(waiting);
    }
    return message;
  }

  /** Rejects all commands that have no reply yet. */
  end(): void {
    for (const { reject } of this.#waiting.values()) reject(new Error('The embed was removed.'));
    this.#waiting.clear();
  }
}
