/** The one style sheet of all figures on a page. */
import figure from './figure.css?inline';
import { coloursOf, STAGE_CSS } from './stage-styles';

/** Our colours, each under the name `--usual-…`, for `figure.css` to fall back on. */
function palette(): string {
  const dark = coloursOf('dark');
  const colours = Object.entries(coloursOf('light')).filter(([name]) => name.startsWith('--'));
  const usual = colours.map(
    ([name, light]) =>
      `--usual${name.slice(1)}:light-dark(${light},${dark[name]});${name}:var(--usual${name.slice(1)});`,
  );
  const terms = colours.flatMap(([name]) => /^--term-(\d)-line$/.exec(name)?.[1] ?? []).map(termColours);
  return `.figure{${usual.join('')}${terms.join('')}}`;
}

/** A mix with a property that is not set is invalid, so the usual colour stands in. */
const termColours = (term: string) => `
  --own-${term}-fill: color-mix(in srgb, var(--raft-term-${term}) 24%, var(--surface));
  --own-${term}-ink: color-mix(in srgb, var(--raft-term-${term}) 35%, currentColor);
  --term-${term}-line: var(--raft-term-${term}, var(--usual-term-${term}-line));
  --term-${term}-fill: var(--own-${term}-fill, var(--usual-term-${term}-fill));
  --term-${term}-ink: var(--own-${term}-ink, var(--usual-term-${term}-ink));`;

export const figureCss = (): string => `${STAGE_CSS}${palette()}${figure}`;

/** A sheet works only in the document whose window has made it. */
const sheets = new WeakMap<Document, CSSStyleSheet>();

/** An empty shadow root with the styles. Strict policies allow a constructed sheet, and no `<style>`. */
export function figureRootOf(host: HTMLElement): ShadowRoot {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  if (root.adoptedStyleSheets.length > 0) return root;
  const page = host.ownerDocument;
  let sheet = sheets.get(page);
  if (sheet === undefined) {
    sheet = new (page.defaultView ?? window).CSSStyleSheet();
    sheet.replaceSync(figureCss());
    sheets.set(page, sheet);
  }
  // A server may have rendered a still into it.
  root.replaceChildren();
  root.adoptedStyleSheets = [sheet];
  return root;
}
