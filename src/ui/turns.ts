/** A page that starts under a drawing works in short tasks, so that the browser can answer in between. */

/** Whether a drawing hides the page. */
export const isCovered = (): boolean => globalThis.document?.getElementById('drawn') != null;

const beganCovered = /* @__PURE__ */ isCovered();

/** Held, so that no browser collects a channel while its message is on the way. */
const open = new Set<MessageChannel>();

/** Not a timer: those wait a second in hidden tabs and in frames out of sight. */
export const nextTask = (): Promise<void> =>
  new Promise((done) => {
    const channel = new MessageChannel();
    open.add(channel);
    channel.port1.onmessage = () => {
      open.delete(channel);
      channel.port1.close();
      done();
    };
    channel.port2.postMessage(null);
  });

/** For what is not in the first picture: it would hold up the page that takes over from the drawing. */
export async function afterDrawing(): Promise<void> {
  if (!isCovered()) return;
  await new Promise<void>((done) => {
    const observer = new MutationObserver(() => {
      if (isCovered()) return;
      observer.disconnect();
      done();
    });
    observer.observe(document.body, { childList: true });
  });
  await nextTask();
}

/** For what arrives after the drawing has gone. Each part is rendered in a task of its own, and laid out in the next. */
export async function lateTurn(): Promise<void> {
  if (isCovered() || !beganCovered) return;
  await nextTask();
  void nextTask().then(() => document.body.offsetHeight);
}
