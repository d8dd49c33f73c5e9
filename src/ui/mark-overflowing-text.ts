/** A `ref` may be called twice, and two observers of one box would trigger each other endlessly. */
const fitted = new WeakSet<HTMLElement>();

/**
 * A `ref` for a box of limited height, which gets the class `is-long` while its text doesn't fit at full size.
 * Stylesheets then choose smaller type, and anything that still doesn't fit scrolls.
 */
export function markOverflowingTextRef(box: HTMLElement | null): void {
  if (box === null || fitted.has(box)) return;
  fitted.add(box);
  const look = () => {
    box.classList.toggle('is-long', false);
    // Allow 4 extra pixels, because a citation in another font makes its line slightly taller.
    box.classList.toggle('is-long', box.scrollHeight > box.clientHeight + 4);
    changes.takeRecords();
  };
  // A new text is fitted before it is painted.
  const changes = new MutationObserver(look);
  // A class change may reveal hidden text. Both observers live as long as the box.
  changes.observe(box, {
    subtree: true,
    childList: true,
    characterData: true,
    attributes: true,
    attributeFilter: ['class'],
  });
  new ResizeObserver(look).observe(box);
}
