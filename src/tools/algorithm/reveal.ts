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
