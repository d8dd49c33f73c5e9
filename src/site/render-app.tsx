import { createRoot } from 'react-dom/client';
import { App, preloadApp } from './App';

/** Renders the site; `?gallery` on the development server shows every state of the marks instead. */
export async function renderApp(element: HTMLElement): Promise<void> {
  if (import.meta.env.DEV && new URLSearchParams(window.location.search).has('gallery')) {
    const { StageGallery } = await import('../testing/gallery');
    createRoot(element).render(<StageGallery language="en" size={{ width: 632, height: 545 }} />);
  } else {
    const app = await preloadApp();
    createRoot(element).render(<App {...app} />);
  }
}
