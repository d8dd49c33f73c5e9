import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { isLoadFailure } from '../i18n';
import { App, preloadApp } from './App';

/** Logs caught errors, except failed downloads, which the browser has already logged and the page reports. */
function onCaughtError(error: unknown): void {
  if (!isLoadFailure(error)) console.error(error);
}

export async function renderApp(element: HTMLElement): Promise<void> {
  const app = await preloadApp();
  createRoot(element, { onCaughtError }).render(
    <StrictMode>
      <App {...app} />
    </StrictMode>,
  );
}
