import { isCovered } from './in-turn';

/**
 * A `ref` for a box of limited height: it is `is-long` while its text is too long for it at full size. Style sheets then choose
 * smaller type, and what is still too long scrolls.
 */
export function fitText(box: HTMLElement | null): void {
  if (box === null) return;
  const look = () => {
    box.classList.remove('is-long');
    // A reference in another font makes a line a little higher.
    box.classList.toggle('is-long', box.scrollHeight > box.clientHeight + 4);
  };
  // A new text is fitted before it is painted. Under a drawing that can wait, and keeps the page's tasks short.
  const onText = () => (isCovered() ? setTimeout(look) : look());
  // Both live as long as the box.
  new MutationObserver(onText).observe(box, { subtree: true, childList: true, characterData: true });
  new ResizeObserver(look).observe(box);
}
