/**
 * The instructor's connection to a class, which sends questions and receives the counts. It connects only if this
 * browser has an instructor's key.
 */
import { useSyncExternalStore } from 'react';
import { loadText, storeText } from '../../store/browser-storage';
import { CLASS_KEY as KEY } from '../../store/stored-keys';
import type { PhoneDisplayState, ServerToLecturerMessage, SittingChange } from './class-messages';
import type { Subscription } from './long-polling';
import { subscribeAcrossTabs } from './shared-subscription';

/** The latest state from the server. */
export interface LecturerState extends ServerToLecturerMessage {
  /** Why the class can't be polled right now, or null if it can. During an outage, this state may be outdated. */
  readonly outage: 'away' | 'gone' | 'redisAway' | 'redisFull' | null;
}

/** A request can hang for minutes on a bad network. */
const SEND_TIMEOUT_MS = 10_000;

let state: LecturerState | null = null;
let hasFailed = false;
let connection: { readonly key: string; readonly stream: Subscription } | null = null;
const listeners = new Set<() => void>();

export const savedLecturerKey = (): string | null => loadText(KEY);

const addressOf = (key: string, what: string): string => new URL(`./class/${key}/${what}`, document.baseURI).href;

const set = (next: LecturerState | null) => {
  state = next;
  for (const listener of listeners) listener();
};

/** Saves the instructor's key, so that lectures in this browser can poll the class. */
export function saveLecturerKey(key: string): void {
  storeText(KEY, key);
  connect(key);
}

/**
 * The URL hash of the instructor's page. That page is projected, so the hash includes the key only if it couldn't be
 * saved.
 */
export const lecturerPageAddress = (code: string, key: string, groups = false): string =>
  `#class=${code}&key${savedLecturerKey() === key ? '' : `=${key}`}${groups ? '&groups' : ''}`;

function connect(key: string | null): void {
  if (key === null || key === connection?.key) return;
  connection?.stream.close();
  hasFailed = false;
  const stream = subscribeAcrossTabs<ServerToLecturerMessage>(
    addressOf(key, 'count'),
    (message) => set({ ...message, outage: message.trouble === 'notWritten' ? null : message.trouble }),
    (why) => {
      const outage = why === 'gone' ? why : 'away';
      hasFailed = true;
      // A new class may have been opened in another tab.
      if (outage === 'gone') connect(savedLecturerKey());
      // A key that's left over from an earlier class shouldn't cause a warning.
      if (state?.outage !== outage) set(state && { ...state, outage });
    },
  );
  connection = { key, stream };
}

async function textOf(request: Promise<Response>): Promise<string> {
  const response = await request;
  if (!response.ok) throw new Error(`The class's server answered ${response.status}.`);
  return response.text();
}

/** Sends a command to the class. Resolves to null if there's no class, and rejects if the request fails. */
async function command(what: string, value: unknown): Promise<string | null> {
  const request = { method: 'POST', body: JSON.stringify(value), signal: AbortSignal.timeout(SEND_TIMEOUT_MS) };
  return connection && state && textOf(fetch(addressOf(connection.key, what), request));
}

export const sendPhoneDisplayState = (steering: PhoneDisplayState): Promise<unknown> => command('steer', steering);

/** Resolves to the ID of the sitting after the change. */
export const changeSitting = (change: SittingChange): Promise<string | null> => command('sitting', change);

/** Downloads all the answers as CSV. */
export const loadClassAnswers = (key: string): Promise<string> => textOf(fetch(addressOf(key, 'answers.csv')));

/** The lecture that `raftarium class` was started with, as JSON. */
export const loadLectureFile = (key: string): Promise<string> => textOf(fetch(addressOf(key, 'lecture.json')));

/** A URL without its scheme, as someone would type it. */
export const displayUrl = (address: string): string => address.replace(/^https?:\/\//, '');

/** The state of this browser's class, or null if there's none. */
export function useLecturerState(): LecturerState | null {
  return useSyncExternalStore(subscribe, () => state);
}

/** Whether connecting has failed without ever reaching a class. It's false while the first attempt is in flight. */
export function useIsClassMissing(): boolean {
  return useSyncExternalStore(subscribe, () => state === null && hasFailed);
}

function subscribe(listener: () => void): () => void {
  connect(savedLecturerKey());
  listeners.add(listener);
  return () => listeners.delete(listener);
}
