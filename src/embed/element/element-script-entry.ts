/** `embed.js`: defines `<raftarium-embed>`. `embed.html` is in the same folder. */
import { defineEmbedElement } from './custom-element';

defineEmbedElement((document.currentScript as HTMLScriptElement | null)?.src ?? document.baseURI);
