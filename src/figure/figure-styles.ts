/** The one style sheet of all figures on a page. */
import { memoize } from '../engine/utils';
import { tolerateTranslation } from '../ui/tolerate-translation';
import figure from './figure.css?inline';
import { colorsOf, STAGE_CSS } from './stage-styles';

/** Defines our colors under `--usual-…` names, for `figure.css` to fall back on. */
function palette(): string {
  const [light, dark] = [colorsOf('light'), colorsOf('dark')];
  const names = Object.keys(light).filter((name) => name.startsWith('--') && name in dark);
  const usual = (colorOf: (name: string) => string) =>
    names.map((name) => `--usual${name.slice(1)}:${colorOf(name)};`).join('');
  const used = names.map((name) => `${name}:var(--usual${name.slice(1)});`);
  const terms = names.flatMap((name) => /^--term-(\d)-line$/.exec(name)?.[1] ?? []).map(termColors);
  // `light-dark` works before any script has run. Browsers without it rely on the style from `usePageColors`.
  return `.figure{${usual((name) => `light-dark(${light[name]},${dark[name]})`)}${used.join('')}${terms.join('')}}
  @supports not (color:light-dark(red,red)){
    .figure{${usual((name) => light[name])}}
    .figure[style*="color-scheme: dark"]{${usual((name) => dark[name])}}
  }`;
}

/**
 * `color-mix` with an unset property is invalid, so our default color applies unless the host sets one for the term.
 */
const termColors = (term: string) => `
  --own-${term}-fill: color-mix(in srgb, var(--raft-term-${term}) 16%, var(--surface));
  --own-${term}-full: color-mix(in srgb, var(--raft-term-${term}) 45%, var(--surface));
  --own-${term}-on-full: color-mix(in srgb, var(--raft-term-${term}) 0%, currentColor);
  --own-${term}-on-deep: color-mix(in srgb, var(--raft-term-${term}) 0%, var(--surface));
  --own-${term}-ink: color-mix(in srgb, var(--raft-term-${term}) 35%, currentColor);
  --term-${term}-line: var(--raft-term-${term}, var(--usual-term-${term}-line));
  --term-${term}-deep: var(--raft-term-${term}, var(--usual-term-${term}-deep));
  ${['fill', 'full', 'ink', 'on-deep'].map((tone) => `--term-${term}-${tone}: var(--own-${term}-${tone}, var(--usual-term-${term}-${tone}));`).join('')}`;

export const figureCss = (): string => `${STAGE_CSS}${palette()}${figure}`;

/** A constructed style sheet only works in the document whose window created it. */
const sheetOf = memoize((page: Document) => {
  const sheet = new (page.defaultView ?? window).CSSStyleSheet();
  sheet.replaceSync(figureCss());
  return sheet;
});

/**
 * Returns the host's shadow root, which it empties and styles the first time. It uses a constructed sheet, because
 * strict policies block `<style>`.
 */
export function figureRootOf(host: HTMLElement): ShadowRoot {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  if (root.adoptedStyleSheets.length > 0) return root;
  // Remove any picture that was rendered on the server.
  root.replaceChildren();
  root.adoptedStyleSheets = [sheetOf(host.ownerDocument)];
  tolerateTranslation(root);
  return root;
}
