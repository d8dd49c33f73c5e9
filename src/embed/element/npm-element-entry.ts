/** `raftarium/element`: defines `<raftarium-embed>` in apps that bundle their scripts. Does nothing on a server. */

import { DEFAULT_EMBED_BASE, type EmbedCommands } from '../protocol/embed-client';
import { defineEmbedElement } from './custom-element';

/** `<raftarium-embed>` has the embed's parameters as attributes, and dispatches its events. */
export interface RaftariumEmbedElement extends HTMLElement, EmbedCommands {
  /** Loads the frame now. */
  open(): void;
  /** Removes the frame. */
  destroy(): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'raftarium-embed': RaftariumEmbedElement;
  }
}

if (typeof customElements !== 'undefined') defineEmbedElement(new URL(DEFAULT_EMBED_BASE, document.baseURI).href);
