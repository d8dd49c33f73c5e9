/** The custom element `<raftarium-figure>`, which takes its scenario from its content or its `text` attribute. */
import { createRoot, type Root } from 'react-dom/client';
import { type CachedPlayer, compileInto, FigureBoundary, FigureView } from '../../figure/FigureView';
import { figureRootOf } from '../../figure/figure-styles';
import type { SiteProps } from '../../figure/SandboxLink';
import { figureTextsIn } from '../../i18n/figure-texts';
import { sourceTextOf } from './fenced-blocks';
import { startInTurn } from './start-in-turn';

/** Defines the element. An element's `base` attribute overrides the `base` given here. */
export function defineFigureElement({ base, likelyBase }: SiteProps): void {
  customElements.define(
    'raftarium-figure',
    class extends HTMLElement {
      static observedAttributes = ['lang', 'base', 'text'];

      #root: Root | null = null;
      #cancelStart = () => {};
      /** Preserves the figure's current step when the element is moved in the DOM. */
      readonly #kept: CachedPlayer = {};
      /**
       * Renders again when the content changes, since it may be parsed after the element is created. Ignores changes by
       * a browser's translator, which adds `<font>` elements.
       */
      readonly #changes = new MutationObserver(() => this.querySelector('font') ?? this.#render());

      connectedCallback(): void {
        this.toggleAttribute('data-raft-waiting', true);
        const prepare = () => compileInto(this.#kept, sourceTextOf(this));
        this.#cancelStart = startInTurn(this, prepare, () => {
          this.removeAttribute('data-raft-waiting');
          this.#root ??= createRoot(figureRootOf(this));
          this.#changes.observe(this, { childList: true, characterData: true, subtree: true });
          this.#render();
        });
      }

      disconnectedCallback(): void {
        this.#cancelStart();
        this.#changes.disconnect();
        this.#root?.unmount();
        this.#root = null;
      }

      attributeChangedCallback(): void {
        this.#render();
      }

      #render(): void {
        const text = sourceTextOf(this);
        const texts = figureTextsIn(this.closest('[lang]')?.getAttribute('lang') ?? 'en');
        this.#root?.render(
          text && (
            <FigureBoundary text={text}>
              <FigureView
                text={text}
                texts={texts}
                base={this.getAttribute('base') ?? base}
                likelyBase={likelyBase}
                kept={this.#kept}
              />
            </FigureBoundary>
          ),
        );
      }
    },
  );
}
