/**
 * The custom element `<raftarium-embed>`. It shows its children as a poster until the iframe is needed. It takes the
 * parameters of `embed.html` as attributes, and has a method for each command of the message API.
 */

import { defaultEmbedSize } from '../../engine/share/embed-size';
import { frameThemeAt, onPageColorsChange } from '../../figure/page-colors';
import { customElementTexts as english } from '../../i18n/en/embed/element';
import { customElementTexts as chinese } from '../../i18n/zh/embed/element';
import { suggestParameterName } from '../frame/content/misspelt-parameters';
import {
  EMBED_COMMANDS,
  EMBED_PARAMETER_NAMES,
  EmbedClient,
  type EmbedClientMessage,
  type EmbedParameters,
  embedCommandPayload,
  embedSource,
  FRAME_PERMISSIONS,
  LIVE_PARAMETERS,
} from '../protocol/embed-client';

const STYLE = [
  ':host{display:block;position:relative;box-sizing:border-box;max-width:100%;',
  'overflow:hidden;border-radius:12px;box-shadow:0 0 0 1px #8884}',
  ':host([hidden]){display:none}:host>div{transition:color 1ms}',
  'iframe,.poster,button{position:absolute;inset:0;width:100%;height:100%;border:0}',
  '.poster{display:grid;place-items:center;text-align:center}',
  '::slotted(*){max-width:100%;max-height:100%}',
  'button{background:none;cursor:pointer;color:inherit}',
  'i{display:grid;place-items:center;width:64px;height:64px;margin:auto;padding-left:5px;box-sizing:border-box;',
  'border-radius:50%;background:#171b21;color:#fff;font:26px/1 system-ui;box-shadow:0 0 0 3px #fff}',
  'button:focus-visible i{outline:3px solid #2f62e0;outline-offset:4px}',
  'p{position:absolute;z-index:1;inset:auto 0 0;margin:0;padding:8px 12px;background:#171b21;color:#fff;',
  'font:14px/1.4 system-ui;overflow-wrap:anywhere}',
  '.ready p,.ready .poster,.ready button{visibility:hidden}',
  // A poster is printed instead of the frame, unless the frame has the only picture.
  '@media print{:host{aspect-ratio:auto;height:auto!important}',
  ':host>div:not(.only){aspect-ratio:auto;min-height:0}:not(.only)>iframe,button,p{display:none}',
  ':not(.only)>.poster{position:static;display:block;height:auto;visibility:visible}}',
].join('');

/** The folder that contains `embed.html`, used unless the element has a `base` attribute. */
let home = '';

/** `HTMLElement` doesn't exist during server-side rendering. */
const Element = typeof HTMLElement === 'undefined' ? (class {} as typeof HTMLElement) : HTMLElement;

class RaftariumEmbed extends Element {
  static observedAttributes = [...EMBED_PARAMETER_NAMES, 'base', 'width', 'height'];

  readonly #box = document.createElement('div');
  readonly #client = new EmbedClient((event) => this.#dispatch(event));
  #end = new AbortController();
  #sheet = new CSSStyleSheet();

  connectedCallback(): void {
    this.#end = new AbortController();
    const { signal } = this.#end;
    if (this.shadowRoot === null) this.#build(this.attachShadow({ mode: 'open' }));
    this.#size();
    this.#follow();
    onPageColorsChange(this.#box, () => this.#follow(), signal);
    const load = this.getAttribute('load');
    if (load === 'eager') this.open();
    else if (load === 'click') this.#offer();
    else this.#await(signal);
  }

  disconnectedCallback(): void {
    this.destroy();
    this.#end.abort();
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (name === 'width' || name === 'height' || name === 'challenge') this.#size();
    if ((name === 'story' || name === 'servers') && this.getAttribute('height') !== 'auto') this.#size();
    if (name === 'width' || name === 'height') return;
    if (this.#client.frame === null || before === value) return;
    if (name in LIVE_PARAMETERS) this.#follow();
    else {
      this.destroy();
      this.open();
    }
  }

  /** Loads the frame now. */
  open(): void {
    if (this.#client.frame !== null) return;
    const frame = document.createElement('iframe');
    frame.title = this.getAttribute('title') ?? 'Raftarium';
    frame.allow = FRAME_PERMISSIONS;
    const parameters = this.#parameters();
    frame.src = embedSource((this.getAttribute('base') ?? home) || '.', parameters);
    this.#client.update(parameters);
    this.#client.attach(frame, (page) => this.#reportSilence(page));
    this.#box.append(frame);
  }

  /** Removes the frame and shows the poster again. */
  destroy(): void {
    this.#client.frame?.remove();
    this.#client.detach();
    this.#box.querySelector('p')?.remove();
    this.#box.className = '';
  }

  /** Sends a command, loading the frame if necessary. Resolves with the reply. */
  command(type: string, fields: object = {}): Promise<unknown> {
    // A frame would never load in an element that has been removed.
    if (!this.#end.signal.aborted) this.open();
    return this.#client.command(type, fields);
  }

  #dispatch(data: EmbedClientMessage): void {
    const { type } = data;
    if (type === 'ready') this.#box.className = this.querySelector('img, svg') ? 'ready' : 'ready only';
    if (type === 'resize' && this.getAttribute('height') === 'auto') {
      this.#size(`aspect-ratio:auto;height:${Number(data.height)}px`);
    }
    this.dispatchEvent(new CustomEvent(String(type), { detail: data }));
  }

  #reportSilence(page: string): void {
    const language = this.closest('[lang]:not([lang=auto])')?.getAttribute('lang') ?? navigator.language;
    const note = document.createElement('p');
    note.textContent = (language.startsWith('zh') ? chinese : english).noAnswer(page);
    this.#box.append(note);
  }

  #build(root: ShadowRoot): void {
    root.adoptedStyleSheets = [this.#sheet];
    const poster = document.createElement('div');
    poster.className = 'poster';
    poster.append(document.createElement('slot'));
    this.#box.append(poster);
    root.append(this.#box);
  }

  /**
   * Sets the aspect ratio and the minimum height on the inner `div`, so that a height that the host page's CSS gives
   * the element takes precedence.
   */
  #size(fitting = ''): void {
    const [challenge, story, servers] = ['challenge', 'story', 'servers'].map((name) => this.getAttribute(name));
    const usual = defaultEmbedSize({ challenge, story, servers });
    const [width, height] = ['width', 'height'].map((name) => Number(this.getAttribute(name)) || 0);
    const ratio = height > 0 ? `${width || usual.width}/${height}` : `${usual.width}/${usual.height}`;
    this.#sheet.replaceSync(
      `:host{width:${width || usual.width}px;${fitting}}:host>div{aspect-ratio:${ratio};min-height:${usual.least(height || usual.height)}}${STYLE}`,
    );
  }

  /** Adds a play button over the poster. */
  #offer(): void {
    // Moving the element connects it again, and the first button may still be there.
    this.#box.querySelector('button')?.remove();
    const button = document.createElement('button');
    button.setAttribute('aria-label', this.getAttribute('title') ?? 'Raftarium');
    const sign = document.createElement('i');
    sign.textContent = '▶';
    button.append(sign);
    button.onclick = () => {
      this.command('play').catch(() => undefined);
      button.remove();
    };
    this.#box.append(button);
  }

  #await(signal: AbortSignal): void {
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        this.open();
      },
      { rootMargin: '300px' },
    );
    observer.observe(this);
    signal.addEventListener('abort', () => observer.disconnect());
  }

  #parameters(): EmbedParameters {
    // Misspelled attributes are passed along so that the embed can warn about them.
    const misspelt = this.getAttributeNames().filter(suggestParameterName);
    const fields = [...EMBED_PARAMETER_NAMES, ...misspelt].map((name) => [name, this.getAttribute(name) ?? undefined]);
    return { ...Object.fromEntries(fields), theme: this.#theme() };
  }

  /** The chosen theme. `auto` follows the host page. */
  #theme(): string {
    const wanted = this.getAttribute('theme') ?? 'auto';
    if (wanted !== 'auto') return wanted;
    return frameThemeAt(this);
  }

  #follow(): void {
    if (this.#client.frame !== null) this.#client.update(this.#parameters());
  }
}

for (const type of EMBED_COMMANDS) {
  Object.defineProperty(RaftariumEmbed.prototype, type, {
    value(this: RaftariumEmbed, argument: unknown) {
      return this.command(type, embedCommandPayload(type, argument));
    },
  });
}

/** @param base any URL in the folder that contains `embed.html` */
export function defineEmbedElement(base: string): void {
  home = base.replace(/[^/?#]*([?#].*)?$/, '');
  if (customElements.get('raftarium-embed') === undefined) customElements.define('raftarium-embed', RaftariumEmbed);
}
