/** Shows the HTML that was prerendered at build time until the real page is ready. */

/** The prerendered HTML for embeds that show a new cluster in a narrow frame. */
export interface PrerenderedEmbeds {
  /** The HTML, keyed by language and then by number of servers. */
  readonly html: Readonly<Record<string, Readonly<Record<number, string>>>>;
  /** The number of servers, by scenario ID, for each scenario whose first frame looks like a prerendered cluster. */
  readonly scenarios: Readonly<Record<string, number>>;
}

/** The path where the build puts the prerendered HTML for a URL hash. */
export const prerenderedFileOf = (address: string, language: string): string =>
  `first/${address.slice(1).replace(/[=/&]/g, '-')}.${language}.html`;

/**
 * Whether the page has rendered and isn't waiting for anything to load. The editor's search about its logs doesn't count,
 * because it can take seconds and shows its own progress.
 */
const isReady = (root: HTMLElement) =>
  root.textContent !== '' && root.querySelector('[aria-busy=true]:not(.log-questions)') === null;

/** The attributes that the real page will also set on its root element. */
export interface HtmlRootAttributes {
  readonly language: string;
  /** The user's chosen theme. Any value other than light or dark means the system's theme. */
  readonly theme: string | null;
}

/** What can be clicked. */
const INTERACTIVE = 'a, button, input, select, textarea, label, [role=button]';

/**
 * Records the last unhandled click on the prerendered HTML and, if it was on a field, any text typed after it. The
 * clicked element shows feedback immediately.
 *
 * @returns a function that replays the click and the text on the real page
 */
function keepPress(drawn: Element): () => void {
  let kept: MouseEvent | null = null;
  let typed: string[] | null = null;
  let below: HTMLElement | SVGElement | undefined;
  const onClick = (event: MouseEvent) => {
    kept = (event.target as Element).closest(INTERACTIVE) === null ? event : null;
    below?.style.removeProperty('opacity');
    const answers = [...drawn.querySelectorAll<HTMLElement | SVGElement>(INTERACTIVE)];
    below = kept === null ? undefined : answers.findLast((answer) => isAt(answer, event));
    below?.style.setProperty('opacity', '0.6');
    typed = below?.tagName === 'INPUT' ? [] : null;
  };
  const onKey = (event: KeyboardEvent) => {
    const { key } = event;
    if (typed === null || event.ctrlKey || event.metaKey || (key.length > 1 && !['Backspace', 'Enter'].includes(key)))
      return;
    event.preventDefault();
    event.stopPropagation();
    if (key === 'Backspace') typed.pop();
    else typed.push(key);
  };
  document.addEventListener('click', onClick, true);
  document.addEventListener('keydown', onKey, true);
  return () => {
    document.removeEventListener('click', onClick, true);
    document.removeEventListener('keydown', onKey, true);
    if (kept === null) return;
    const [clientX, clientY] = [kept.pageX - window.scrollX, kept.pageY - window.scrollY];
    const pressed = document.elementFromPoint(clientX, clientY)?.closest<HTMLElement | SVGElement>(INTERACTIVE);
    // Only fields are focused: other elements would show the keyboard's focus ring and tooltip.
    if (typed !== null) pressed?.focus({ preventScroll: true });
    // With a `detail` of 0, the click would count as a key press.
    pressed?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, detail: 1, clientX, clientY }));
    if (typed === null || typed.length === 0) return;
    const word = typed.filter((key) => key !== 'Enter').join('');
    // Fires the same input events as real typing.
    if (word !== '') document.execCommand('insertText', false, word);
    if (typed.includes('Enter')) pressed?.closest('form')?.requestSubmit();
  };
}

function isAt(element: Element, { clientX, clientY }: MouseEvent): boolean {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  return clientX >= left && clientX <= right && clientY >= top && clientY <= bottom;
}

/**
 * Covers the page with the prerendered HTML until it's ready. Clicks either go through to the page or are replayed once
 * it's ready.
 */
export function showPrerendered(root: HTMLElement, drawn: Node, { language, theme }: HtmlRootAttributes): void {
  if (isReady(root)) return;
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  document.documentElement.lang = language;
  document.documentElement.dataset.theme = theme === 'light' || theme === 'dark' ? theme : isDark ? 'dark' : 'light';
  const cover = document.createElement('div');
  cover.dataset.prerendered = '';
  cover.setAttribute('inert', '');
  // For screen readers that do not support `inert`.
  cover.setAttribute('aria-hidden', 'true');
  cover.appendChild(drawn);
  const attach = () => root.after(cover);
  attach();
  // Browsers measure a text's paint only once, here in the fallback font. Without a second measurement, the real page's
  // copy of the same text would be reported as the largest paint, seconds after the reader saw it.
  document.fonts?.addEventListener('loadingdone', attach);
  // Invisible content does not count toward layout shift.
  root.style.opacity = '0';
  const pressAgain = keepPress(cover);
  const observer = new MutationObserver(() => {
    if (!isReady(root)) return;
    document.fonts?.removeEventListener('loadingdone', attach);
    cover.remove();
    root.style.opacity = '';
    observer.disconnect();
    // Wait for the first render's effects, which attach the listeners.
    setTimeout(pressAgain);
  });
  observer.observe(root, { childList: true, subtree: true, attributes: true, attributeFilter: ['aria-busy'] });
}
