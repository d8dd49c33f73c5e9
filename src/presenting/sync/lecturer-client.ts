/** The lecturer's side of a class: what is asked, and how many have answered. Without a class it is never connected. */
import { useSyncExternalStore } from 'react';
import { loadText, storeText } from '../../store/browser-storage';
import type { PhoneDisplayState, ServerToLecturerMessage } from './class-messages';
import type { EventStream } from './server-sent-events';
import { subscribeToSharedEventStream } from './shared-event-stream';

/** The latest state from the server. */
export interface LecturerState extends ServerToLecturerMessage {
  /** Why this state may be outdated and the class cannot be asked now; null while the connection works. */
  readonly outage: 'away' | 'gone' | 'redisAway' | 'redisFull' | null;
}

const KEY = 'raftarium.class';

let state: LecturerState | null = null;
let connection: { readonly key: string; readonly stream: EventStream } | null = null;
const listeners = new Set<() => void>();

export const savedLecturerKey = (): string | null => loadText(KEY);

const addressOf = (key: string, what: string): string => new URL(`./class/${key}/${what}`, document.baseURI).href;

const set = (next: LecturerState | null) => {
  state = next;
  for (const listener of listeners) listener();
};

/** Remembers the lecturer's key, so that lectures in this browser ask the class. */
export function saveLecturerKey(key: string): void {
  storeText(KEY, key);
  connect(key);
}

/** The address of the lecturer's page. It is projected, so it contains the key only if that cannot be saved. */
export const lecturerPageAddress = (code: string, key: string, groups = false): string =>
  `#class=${code}&key${savedLecturerKey() === key ? '' : `=${key}`}${groups ? '&groups' : ''}`;

function connect(key: string | null): void {
  if (key === null || key === connection?.key) return;
  connection?.stream.close();
  const stream = subscribeToSharedEventStream<ServerToLecturerMessage>(
    addressOf(key, 'count'),
    (message) => set({ ...message, outage: message.trouble === 'notWritten' ? null : message.trouble }),
    (why) => {
      const outage = why === 'gone' ? why : 'away';
      // A new class may have been opened in another tab.
      if (outage === 'gone') connect(savedLecturerKey());
      // A key left from an earlier class causes no warning.
      if (state !== null && state.outage !== outage) set({ ...state, outage });
    },
  );
  connection = { key, stream };
}

async function request(key: string, what: string, init?: RequestInit): Promise<string> {
  const response = await fetch(addressOf(key, what), init);
  if (!response.ok) throw new Error(`The class's server answered ${response.status}.`);
  return response.text();
}

/** Rejects if the phones were not told. */
export async function sendPhoneDisplayState(steering: PhoneDisplayState): Promise<void> {
  if (connection === null || state === null) return;
  await request(connection.key, 'steer', { method: 'POST', body: JSON.stringify(steering) });
}

/** All answers, as the server writes them. */
export const loadClassAnswers = (key: string): Promise<string> => request(key, 'answers.csv');

/** The file that `raftarium class` was started with. */
export const loadLectureFile = (key: string): Promise<string> => request(key, 'lecture.json');

/** An address as one types it. */
export const displayUrl = (address: string): string => address.replace(/^https?:\/\//, '');

/** The class of this browser; null if there is none. */
export function useLecturerState(): LecturerState | null {
  return useSyncExternalStore(subscribe, () => state);
}

function subscribe(listener: () => void): () => void {
  connect(savedLecturerKey());
  listeners.add(listener);
  return () => listeners.delete(listener);
}
