/**
 * The ordered event log of a class. The class's state is the result of replaying it, so a log in a file survives a
 * restart, and processes that share a log in Redis have the same state.
 */
import { randomBytes, randomInt } from 'node:crypto';
import type { StorageTrouble } from '../presenting/sync/class-messages';
import type { ClassRoomEvent } from './class-room';

/** Applies an event to the room. Returns whether the room accepted it. */
export type ClassEventListener = (event: ClassRoomEvent) => boolean;

/** Called when the log fails, and with null when it recovers. */
export type StorageTroubleListener = (trouble: StorageTrouble | null) => void;

export interface ClassSecrets {
  /** The secret in the students' URL. */
  readonly code: string;
  /** The secret in the instructor's URL. */
  readonly key: string;
}

export interface ClassEventLog extends ClassSecrets {
  /** Replays the log from its start, then follows it. */
  follow(onEvent: ClassEventListener, onTrouble: StorageTroubleListener): void;
  /**
   * Resolves to whether the room accepted the event, once it is applied. A log in Redis rejects if it can't store the
   * event, but a log in a file continues in memory.
   */
  append(event: ClassRoomEvent): Promise<boolean>;
  /** Whether all answers survive a restart of this process. */
  isDurable(): boolean;
  close(): void;
}

/** A class expires after this long without use, in seconds. */
export const CLASS_IDLE_EXPIRY_SECONDS = 12 * 60 * 60;

/**
 * Students type the code from the projector, so it has no look-alike letters. It has no vowels, so that it spells no
 * word.
 */
const CODE_ALPHABET = 'bcdfghjkmnpqrstvwxz';

/** Code lengths that resist guessing. Online students click a link, so their code can be longer. */
const CODE_LENGTH = { local: 7, online: 12 };

export const newClassSecrets = (where: keyof typeof CODE_LENGTH): ClassSecrets => ({
  code: Array.from({ length: CODE_LENGTH[where] }, () => CODE_ALPHABET[randomInt(CODE_ALPHABET.length)]).join(''),
  key: randomBytes(10).toString('base64url'),
});

/** A class log in memory, lost when the process ends. */
export function createMemoryClassLog(secrets: ClassSecrets): ClassEventLog {
  let listener: ClassEventListener = () => false;
  return {
    ...secrets,
    follow: (onEvent) => {
      listener = onEvent;
    },
    append: async (event) => listener(event),
    isDurable: () => false,
    close: () => undefined,
  };
}
