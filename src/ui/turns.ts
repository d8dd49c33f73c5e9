/** A page that starts under a drawing works in short tasks, so that the browser can answer in between. */

let wasCovered = false;

/** Whether a drawing hides the page. */
export function isCovered(): boolean {
  const isNow = globalThis.document?.getElementById('drawn') != null;
  wasCovered ||= isNow;
  return isNow;
}

/** Not a timer: those wait a second in hidden tabs and in frames out of sight. */
export const nextTask = (): Promise<void> =>
  new Promise((done) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => done(port1.close());
    port2.postMessage(null);
  });

/** For what arrives after the drawing has gone. Each part is rendered in a task of its own, and laid out in the next. */
export async function lateTurn(): Promise<void> {
  if (isCovered() || !wasCovered) return;
  await nextTask();
  void nextTask().then(() => document.body.offsetHeight);
}
