/**
 * Lets the text around a figure choose its step: `data-raft-step` when clicked, and `data-raft-scroll` when scrolled
 * to.
 */

export interface DrivenFigure {
  readonly host: Element;
  readonly title: string | null;
  /**
   * @param isPressed whether the reader clicked, which scrolls to the figure and replays the step even if it's current
   */
  play?(step: string, isPressed: boolean): void;
  /** Starts a figure that's waiting its turn, which then registers again with its `title` and `play`. */
  start?(): void;
}

const figures = new Set<DrivenFigure>();
const listening = new Map<Document, ReturnType<typeof listen>>();

const figuresIn = (page: Document) => [...figures].filter(({ host }) => host.ownerDocument === page);

/** Registers a figure, and returns a function that unregisters it. */
export function letProseDrive(figure: DrivenFigure): () => void {
  const page = figure.host.ownerDocument;
  figures.add(figure);
  if (!listening.has(page)) listening.set(page, listen(page));
  else listening.get(page)?.refresh();
  return () => {
    figures.delete(figure);
    if (figuresIn(page).length > 0) return;
    listening.get(page)?.stop();
    listening.delete(page);
  };
}

const precedes = (a: Node, b: Node) => (a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;

/**
 * The figure that a piece of text controls. That's the one that `data-raft-figure` names by ID or title, or else the
 * last one before the text, or else the first one after it.
 */
function figureOf(text: Element): DrivenFigure | undefined {
  const all = figuresIn(text.ownerDocument).sort((a, b) => (precedes(a.host, b.host) ? -1 : 1));
  const name = text.closest('[data-raft-figure]')?.getAttribute('data-raft-figure');
  // The figure of a fenced block has the id of that block in `data-raft-added`.
  if (name) return all.find(({ host, title }) => [host.id, host.getAttribute('data-raft-added'), title].includes(name));
  return all.findLast(({ host }) => precedes(host, text)) ?? all[0];
}

function press(event: MouseEvent | KeyboardEvent): void {
  const word = (event.target as Partial<Element>).closest?.('[data-raft-step]');
  if (!word || ('key' in event && event.key !== 'Enter' && event.key !== ' ')) return;
  // If no figure matches, the text may name one by a title that's unknown until it starts.
  const known = figureOf(word);
  for (const one of known ? [known] : figuresIn(word.ownerDocument)) one.start?.();
  const figure = figureOf(word);
  if (figure === undefined) return;
  event.preventDefault();
  figure.play?.(word.getAttribute('data-raft-step') ?? '', true);
  const { top, bottom, height } = figure.host.getBoundingClientRect();
  if (top < -height / 3 || bottom > heightOf(word.ownerDocument) + height / 2)
    figure.host.scrollIntoView({ block: 'nearest' });
}

const heightOf = (page: Document) => page.defaultView?.innerHeight ?? 0;

/** A paragraph counts as reached this far down the window, which is low enough to read it under a sticky figure. */
const READING_LINE = 0.7;

/** The observed area is everything above that line, because fast scrolling can skip over a thin strip. */
const READ = `1000000px 0px ${Math.round((READING_LINE - 1) * 100)}% 0px`;

/** Moves each figure to the step of the last of its paragraphs that has been reached, or to its start if none has. */
function scroll(page: Document, entries: readonly IntersectionObserverEntry[]): void {
  const reached = [...page.querySelectorAll('[data-raft-scroll]')].filter(
    (paragraph) => (paragraph.getClientRects()[0]?.top ?? Number.NaN) <= heightOf(page) * READING_LINE + 1,
  );
  for (const figure of new Set(entries.map(({ target }) => figureOf(target)))) {
    const last = reached.findLast((paragraph) => figureOf(paragraph) === figure);
    figure?.play?.(last?.getAttribute('data-raft-scroll') ?? '0', false);
  }
}

function listen(page: Document) {
  const reached = new IntersectionObserver((entries) => scroll(page, entries), { root: page, rootMargin: READ });
  const prepare = () => {
    for (const paragraph of page.querySelectorAll('[data-raft-scroll]')) reached.observe(paragraph);
    for (const word of page.querySelectorAll<HTMLElement>('[data-raft-step]:not(button, [role])')) {
      word.setAttribute('role', 'button');
      word.tabIndex = 0;
    }
  };
  const added = new MutationObserver(prepare);
  added.observe(page, { childList: true, subtree: true });
  prepare();
  page.addEventListener('click', press);
  page.addEventListener('keydown', press);
  const stop = () => {
    reached.disconnect();
    added.disconnect();
    page.removeEventListener('click', press);
    page.removeEventListener('keydown', press);
  };
  /** Reports every paragraph again, for a figure that has started late. */
  const refresh = () => {
    reached.disconnect();
    prepare();
  };
  return { stop, refresh };
}
