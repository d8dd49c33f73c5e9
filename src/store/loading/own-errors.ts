/** Tells our own uncaught errors apart from those in scripts that extensions and some browsers inject. */

/** The URL of each script in an error's stack trace. */
const scriptsOf = ({ stack = '' }: Error): string[] => stack.match(/\w+:\/\/[^\s?#]*?(?=[?#]|:\d+:\d+)/g) ?? [];

/**
 * Whether an error passed through one of our scripts, which are in this script's folder or named like it, such as
 * `embed-start.js`. Injected code has no URL, or has the URL of an extension or of the page.
 */
function isOwn(error: Error): boolean {
  // Embeds are classic scripts, which have no `import.meta.url`.
  const [here] = scriptsOf(new Error());
  if (here === undefined) return true;
  const folder = here.slice(0, here.lastIndexOf(import.meta.env.DEV ? '/src/' : '/'));
  return scriptsOf(error).some((script) => script === here || (script.startsWith(folder) && /\.[jt]sx?$/.test(script)));
}

/** Reports each uncaught error and rejection that passed through our code. Returns a function that stops watching. */
export function watchOwnErrors(onError: (error: Error) => void): () => void {
  const watching = new AbortController();
  const { signal } = watching;
  const report = (error: unknown) => {
    if (error instanceof Error && isOwn(error)) onError(error);
  };
  window.addEventListener('error', ({ error }) => report(error), { signal });
  window.addEventListener('unhandledrejection', ({ reason }) => report(reason), { signal });
  return () => watching.abort();
}
