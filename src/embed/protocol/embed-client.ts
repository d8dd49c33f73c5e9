/** The host page's side of the message API: commands for the embed in a frame, and its replies. */
import type { EmbedOptionName, EmbedOptions } from '../../engine/share/embed-options';
import type { UngroupedAction } from '../../engine/sim/run';

/** Where a site has the files that `npx raftarium export public/raftarium` writes. */
export const DEFAULT_EMBED_BASE = '/raftarium/';

/** The parameters in the address of an embed. */
export const EMBED_PARAMETER_NAMES = (
  'protocol scenario story word challenge code run t from to servers seed autoplay loop speed controls views ' +
  'narration theme scale motion lang allow hotkeys sync role origin'
).split(' ') as Exclude<EmbedOptionName, 'load'>[];

/** The commands of an embed. They reject with a message that says why a command failed. */
export interface EmbedCommands {
  play(): Promise<unknown>;
  pause(): Promise<unknown>;
  /** Seeks to milliseconds of virtual time, or to a step of the chapter: `cue:` and its id. */
  seek(t: number | string): Promise<unknown>;
  /** Resolves with the number of steps made. */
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
  /** Resolves with the address of this run at this instant on the full page. */
  getLink(): Promise<unknown>;
  getEmbedCode(): Promise<unknown>;
  /** Acts on the cluster, such as `{ type: 'crash', server: 2 }`. */
  act(action: UngroupedAction | { readonly action: UngroupedAction }): Promise<unknown>;
  /** Opens a branch. Without a number, resolves with the list of all branches. */
  branch(branch?: number): Promise<unknown>;
  setTheme(theme: EmbedOptions['theme']): Promise<unknown>;
  setLang(lang: string): Promise<unknown>;
  setViews(views: EmbedOptions['views'] | string): Promise<unknown>;
  /** Resolves with the cluster in words. */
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

/** The field for a command's argument. An argument that is an object holds the fields itself. */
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
  // An action is an object, too, but has a type.
  if (isObject && !(type === 'act' && 'type' in argument)) return argument;
  return FIELDS[type] === undefined ? {} : { [FIELDS[type]]: argument };
}

export type EmbedClientMessage = Readonly<Record<string, unknown>>;

interface PendingRequest {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** A frame that has loaded but is not ready after this time holds no embed. */
const READY_TIMEOUT_MS = 5000;

/** The embed in a frame. Commands wait until it is ready. */
export class EmbedClient {
  ready = false;
  readonly frame: HTMLIFrameElement;
  readonly #origin: string;
  #queue: EmbedClientMessage[] = [];
  #count = 0;
  readonly #waiting = new Map<unknown, PendingRequest>();

  /** @param onSilence receives the address of the page in the frame, if that does not answer */
  constructor(frame: HTMLIFrameElement, address: string, onSilence: (page: string) => void) {
    const { origin, searchParams } = new URL(address);
    this.frame = frame;
    this.#origin = origin;
    const check = () => {
      if (!this.ready && frame.isConnected) onSilence(address.replace(/[?#].*/, ''));
    };
    // An embed whose `origin` option names another origin sends nothing to this one.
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
