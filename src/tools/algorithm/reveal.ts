/** Scrolls the box until it shows all matches, or at least the first. `scrollIntoView` would move the page too. */
export function reveal(box: HTMLElement | null, selector: string): void {
  const found = [...(box?.querySelectorAll<HTMLElement>(selector) ?? [])];
  const last = found.at(-1);
  if (box === null || last === undefined) return;
  box.scrollTop = Math.min(
    found[0].offsetTop,
    Math.max(box.scrollTop, last.offsetTop + last.offsetHeight - box.clientHeight),
  );
}

/** Reveals a line without cutting off the one at the top, whose remainder would read as part of the heading above. */
export function revealFromLineStart(box: HTMLElement | null, selector: string): void {
  const list = box?.querySelector('ol');
  if (!box || !list) return;
  list.style.minHeight = '';
  box.scrollTop = 0;
  reveal(box, selector);
  const lines = [...list.querySelectorAll<HTMLElement>('[data-line]')];
  // Offsets are rounded, but the scroll position isn't.
  const top = lines.find(({ offsetTop }) => offsetTop > box.scrollTop - 1)?.offsetTop;
  if (!top) return;
  // The last lines can reach the top only if there's room below them.
  list.style.minHeight = `calc(100% + ${top}px)`;
  box.scrollTop = top;
}
