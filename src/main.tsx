import './site/styles';
import { prefetchAddress } from './site/page-imports';

const root = document.getElementById('root');
if (root !== null) void mount(root);

/** React is imported dynamically, so that this file is small and all other downloads start together. */
async function mount(element: HTMLElement): Promise<void> {
  prefetchAddress(window.location.hash);
  const [{ renderApp }] = await Promise.all([import('./site/render-app'), loadBlockedStyles()]);
  await renderApp(element);
}

/** Enables the fallback stylesheet links if a host's Content Security Policy has blocked the inlined styles. */
async function loadBlockedStyles(): Promise<void> {
  const links = [...document.querySelectorAll<HTMLLinkElement>('style + link[disabled]')];
  const missing = links.filter((link) => (link.previousElementSibling as HTMLStyleElement).sheet === null);
  await Promise.all(
    missing.map((link) => {
      link.disabled = false;
      return new Promise((done) => {
        link.onload = done;
        link.onerror = done;
      });
    }),
  );
}
