/** The worker that runs user code, inside a sandboxed frame with an opaque origin. */

import type { UserCodeError } from '../../user-code/rules';
import type { WorkerPool, WorkerPort, WorkerResponse } from '../../workers';
import { createWorkerPool } from '../../workers/worker-pool';

/**
 * The worker is terminated after this long without a heartbeat, in ms. It's a last resort, because the checks inserted
 * into user code stop most calls after one second.
 */
const HEARTBEAT_TIMEOUT_MS = 1500;
/** The frame may load slowly, or never if a site's CSP blocks it. */
const STARTUP_TIMEOUT_MS = 20_000;

const STUCK = 'stuck';
const UNLOADED = 'unloaded';

/** Works out why the worker stopped: user code got stuck, the frame didn't load, or something else (`lost`). */
export const userCodeWorkerFaultOf = ({ message }: Error): UserCodeError | 'lost' =>
  message === STUCK || message === UNLOADED ? { type: message, line: null, detail: '' } : 'lost';

/** The single-file build has the sandboxed frame as a template. Other builds load it through `own-code.html`. */
function createFrame(): HTMLIFrameElement {
  const built = document.querySelector<HTMLTemplateElement>('template#own-code')?.content.querySelector('iframe');
  if (built != null) return document.importNode(built);
  const frame = document.createElement('iframe');
  frame.hidden = true;
  frame.title = '';
  frame.src = new URL('./own-code.html', document.baseURI).href;
  return frame;
}

/** A worker in a sandboxed frame. */
function framedPort(): WorkerPort {
  const frame = createFrame();
  const waiting: unknown[] = [];
  let isReady = false;
  let isAlive = false;
  let watch = 0;
  let onMessage = (_: MessageEvent) => {};
  let fail = (_: string) => {};
  const expect = (patience = isAlive ? HEARTBEAT_TIMEOUT_MS : STARTUP_TIMEOUT_MS) => {
    clearTimeout(watch);
    const end = () => fail(isAlive ? STUCK : isReady ? 'no answer' : UNLOADED);
    // If the main thread was busy, the heartbeat may be queued behind this timer.
    const look = () => {
      watch = window.setTimeout(end, 50);
    };
    watch = window.setTimeout(look, patience);
  };
  const send = (message: unknown) => {
    if (!isReady) {
      waiting.push(message);
      return;
    }
    frame.contentWindow?.postMessage(message, '*');
    expect();
  };
  const end = () => {
    clearTimeout(watch);
    window.removeEventListener('message', onMessage);
    frame.remove();
  };
  return {
    post: send,
    listen(hear, die) {
      fail = (reason) => {
        end();
        die(reason);
      };
      onMessage = ({ source, data }) => {
        if (source !== frame.contentWindow || typeof data !== 'object' || data === null) return;
        clearTimeout(watch);
        if (data.type === 'ready') {
          isReady = true;
          for (const message of waiting.splice(0)) send(message);
        } else if (data.type === 'alive') {
          isAlive = true;
          expect();
        } else if (data.type === 'died') fail(String(data.reason));
        else hear(data as WorkerResponse);
      };
      window.addEventListener('message', onMessage);
      // An error page fires `load` too, but never posts a message.
      frame.onload = () => isReady || expect(HEARTBEAT_TIMEOUT_MS);
      document.body.append(frame);
      expect();
    },
    end,
  };
}

/** Creates a pool of one worker that never retries a job, because code that got stuck once would get stuck again. */
export const createUserCodeWorker = (): WorkerPool => createWorkerPool(1, framedPort, 1);
