import { onTestFinished, vi } from 'vitest';

/** Records what the announcer says for the rest of a test. */
export function recordSpeech(): string[] {
  const heard: string[] = [];
  const { replaceChildren } = Element.prototype;
  const spy = vi.spyOn(Element.prototype, 'replaceChildren').mockImplementation(function (this: Element, ...nodes) {
    replaceChildren.apply(this, nodes);
    if (this.hasAttribute('aria-live') && this.textContent) heard.push(this.textContent);
  });
  onTestFinished(() => spy.mockRestore());
  return heard;
}
