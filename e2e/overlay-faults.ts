/**
 * Says why the contents of a dialog, sheet, or menu can't be seen or scrolled to. The result is empty if they all can.
 * This runs in the page that holds the frame, so it can't use anything outside its own body.
 */
export function overlayFaults(overlay: Element): string[] {
  /** A box that scrolls has to show about four lines at a time. */
  const LEAST_HEIGHT = 80;
  const page = overlay.ownerDocument;
  const view = page.defaultView as Window;
  const faults = new Set<string>();
  const nameOf = (one: Element) => [one.localName, ...one.classList].join('.');
  const isShown = (one: Element) =>
    one.checkVisibility({ visibilityProperty: true }) && !one.closest('.unseen, [hidden]');

  const box = overlay.getBoundingClientRect();
  if (box.left < -1 || box.top < -1 || box.right > view.innerWidth + 1 || box.bottom > view.innerHeight + 1)
    return [`it's partly off the screen, at ${[box.left, box.top, box.right, box.bottom].map(Math.round).join(', ')}`];
  // These points stay clear of the rounded corners.
  for (const x of [box.left + 12, box.left + box.width / 2, box.right - 12])
    for (const y of [box.top + 12, box.top + box.height / 2, box.bottom - 12]) {
      const top = page.elementFromPoint(x, y);
      if (top && !overlay.contains(top)) faults.add(`${nameOf(top)} covers it`);
    }

  // In WebKit, the page corrects an element's bounds for `zoom`, but not a range's. This skips the correction.
  const rectOf = (one: Element) => Element.prototype.getBoundingClientRect.call(one);

  /** Follows a part up through the boxes that clip it. Inside a box that scrolls, it only has to be within reach. */
  const follow = (name: string, { left, top, right, bottom }: DOMRect, from: Element | null) => {
    for (let one = from; one && overlay.contains(one); one = one.parentElement) {
      const { overflowX, overflowY, textOverflow, webkitLineClamp, clipPath } = view.getComputedStyle(one);
      // This is how text is hidden from everyone but screen readers.
      if (clipPath === 'inset(50%)') return;
      const edge = rectOf(one);
      if (/auto|scroll/.test(overflowY)) {
        if (one.clientHeight < Math.min(LEAST_HEIGHT, one.scrollHeight - 1))
          faults.add(`${nameOf(one)} shows only ${one.clientHeight} of its ${one.scrollHeight} px`);
        // A table or a listing may scroll sideways, but not the whole overlay.
        if (one.matches('.panel-body, .menu') && one.scrollWidth > one.clientWidth + 1)
          faults.add(`${nameOf(one)} scrolls sideways`);
        if (top + one.scrollTop < edge.top - 4 || left + one.scrollLeft < edge.left - 4)
          faults.add(`${name} is where ${nameOf(one)} can't scroll to`);
      } else if (textOverflow !== 'ellipsis' && webkitLineClamp === 'none') {
        // A font's ascent and descent may reach a little past its line.
        const isCutAcross = overflowY !== 'visible' && (top < edge.top - 4 || bottom > edge.bottom + 4);
        const isCutAlong = overflowX !== 'visible' && (left < edge.left - 1 || right > edge.right + 1);
        const spills = one === overlay && (bottom > edge.bottom + 4 || right > edge.right + 1);
        if (isCutAcross || isCutAlong || spills) faults.add(`${name} doesn't fit in ${nameOf(one)}`);
        if (overflowX === 'visible' && overflowY === 'visible') continue;
      }
      ({ left, top, right, bottom } = edge);
    }
  };

  const range = page.createRange();
  for (const part of overlay.querySelectorAll(':not(svg *, select *, textarea *)')) {
    if (!isShown(part)) continue;
    const rect = rectOf(part);
    if (part.matches('button, select, textarea, input:not([type=file]), svg, img, canvas, iframe')) {
      if (rect.width === 0 || rect.height === 0) faults.add(`${nameOf(part)} has no size`);
      else follow(nameOf(part), rect, part.parentElement);
    }
    for (const text of part.matches('textarea') ? [] : part.childNodes) {
      if (text.nodeType !== Node.TEXT_NODE || !text.textContent?.trim()) continue;
      range.selectNode(text);
      follow(`“${text.textContent.slice(0, 30)}”`, range.getBoundingClientRect(), part);
    }
  }
  return [...faults];
}
