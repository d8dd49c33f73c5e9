/** What a screen reader announces by itself: changes of live regions, without their controls, as in Orca. */
import type { Page } from '@playwright/test';

/** Records the announcements on every page opened from now on. */
export async function recordAnnouncements(page: Page): Promise<void> {
  await page.addInitScript(record);
}

/** The announcements since the last call. */
export function takeAnnouncements(page: Page): Promise<string[]> {
  return page.evaluate(() => (window as unknown as { heard: string[] }).heard.splice(0));
}

/** Runs in the page. */
function record(): void {
  const said: string[] = [];
  Object.assign(window, { heard: said });
  const isAtomic = (region: Element) => {
    const isByRole = ['status', 'alert'].includes(region.getAttribute('role') ?? '');
    return (region.getAttribute('aria-atomic') ?? String(isByRole)) === 'true';
  };
  const textOf = (node: Node): string => {
    if (!(node instanceof Element)) return node.textContent ?? '';
    if (node.matches('button, input, select, [role="button"], [hidden], [aria-hidden="true"]')) return '';
    const text = [...node.childNodes].map(textOf).join('');
    return getComputedStyle(node).display === 'inline' ? text : ` ${text} `;
  };
  const observer = new MutationObserver((changes) => {
    const regions = new Map<Element, Set<Node>>();
    for (const { type, target, addedNodes } of changes) {
      const at = target instanceof Element ? target : target.parentElement;
      const region = at?.closest('[aria-live], [role="status"], [role="alert"]');
      if (!region?.isConnected || region.ariaLive === 'off' || region.closest('[aria-hidden="true"], [inert]') !== null)
        continue;
      const parts = regions.get(region) ?? new Set<Node>();
      regions.set(region, parts);
      if (isAtomic(region)) parts.add(region);
      else for (const node of type === 'characterData' ? [target] : addedNodes) parts.add(node);
    }
    for (const parts of regions.values()) {
      const whole = [...parts].filter((part) => ![...parts].some((other) => other !== part && other.contains(part)));
      const text = whole.map(textOf).join(' ').replaceAll(/\s+/g, ' ').trim();
      if (text !== '') said.push(text);
    }
  });
  const observe = (root: Node) => observer.observe(root, { childList: true, characterData: true, subtree: true });
  observe(document);
  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function (options) {
    const root = attachShadow.call(this, options);
    observe(root);
    return root;
  };
}
