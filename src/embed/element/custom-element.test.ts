import { expect, onTestFinished, test, vi } from 'vitest';
import { defineEmbedElement } from './custom-element';

test('of two embeds on a page, each reports only the events of its own frame', () => {
  // happy-dom gives a frame a window only if it has `srcdoc` or may load pages.
  vi.spyOn(HTMLIFrameElement.prototype, 'src', 'set').mockImplementation(function (this: HTMLIFrameElement) {
    this.srcdoc = '<p></p>';
  });
  vi.spyOn(HTMLIFrameElement.prototype, 'src', 'get').mockReturnValue('about:blank');
  onTestFinished(() => {
    document.body.replaceChildren();
    vi.restoreAllMocks();
  });
  defineEmbedElement(location.href);
  const heard: string[] = [];
  const [, second] = ['first', 'second'].map((name) => {
    const embed = document.createElement('raftarium-embed');
    embed.setAttribute('load', 'eager');
    embed.addEventListener('play', () => heard.push(name));
    return document.body.appendChild(embed);
  });
  const source = second.shadowRoot?.querySelector('iframe')?.contentWindow;
  window.dispatchEvent(new MessageEvent('message', { source, data: { raftarium: 1, type: 'play' } }));
  expect(heard).toEqual(['second']);
});

test('an embed that waits for a click keeps one play button when it’s moved', () => {
  onTestFinished(() => document.body.replaceChildren());
  defineEmbedElement(location.href);
  const embed = document.createElement('raftarium-embed');
  embed.setAttribute('load', 'click');
  document.body.append(embed);
  document.body.appendChild(document.createElement('section')).append(embed);
  expect(embed.shadowRoot?.querySelectorAll('button')).toHaveLength(1);
});
