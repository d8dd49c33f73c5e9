/** Syncs windows over a named channel. Independent of animation frames. */

import { DEFAULT_PROTOCOL } from '../../engine/protocols/default-protocol';
import { protocolInLink } from '../../engine/protocols/detect-protocol';
import { findProtocolKit, loadProtocol } from '../../engine/protocols/kit-registry';
import { isRecord } from '../../engine/utils';
import { LastWriteWinsRegisters, type SyncValueParser } from './last-write-wins-registers';
import { parseSyncMessage, type SyncRole } from './sync-message';
import type { WindowChannel } from './window-channel';

export interface SyncPeer {
  readonly role: SyncRole;
  readonly digest: string;
  /** The time of its last heartbeat, in real milliseconds. */
  readonly at: number;
}

export type WindowSync = ReturnType<typeof createWindowSync>;

type Registers = Readonly<Record<string, unknown>>;

interface SyncOptions {
  readonly id: string;
  readonly role: SyncRole;
  readonly wire: WindowChannel;
  readonly readers: Readonly<Record<string, SyncValueParser>>;
  readonly digest: () => string;
  readonly now: () => number;
}

/** How often a window announces itself and its versions, in real milliseconds; hidden windows may be slower. */
const ANNOUNCE_INTERVAL_MS = 1000;
/**
 * A window counts as gone after this many milliseconds without a heartbeat. Browsers may run the timers of hidden
 * windows only once a minute.
 */
const PEER_TIMEOUT = 70_000;

/** The protocol of the run in a message, if this window still has to load it in order to decode the run. */
function missingProtocol(data: unknown): string | null {
  const message = parseSyncMessage(data);
  const shown = message?.type === 'sync:set' ? message.registers.run?.value : null;
  if (!isRecord(shown) || typeof shown.run !== 'string') return null;
  const protocol = protocolInLink(shown.run) ?? DEFAULT_PROTOCOL;
  // User protocols aren't loaded here, because they need the reader's consent.
  return protocol === 'own' || findProtocolKit(protocol) !== null ? null : protocol;
}

export function createWindowSync({ id, role, wire, readers, digest, now }: SyncOptions) {
  const replica = new LastWriteWinsRegisters(id, readers);
  const listeners = new Set<(changed: readonly string[]) => void>();
  const peers = new Map<string, SyncPeer>();
  const notify = (changed: readonly string[]) => {
    for (const listener of listeners) listener(changed);
  };
  const here = () => wire.post({ raftarium: 1, type: 'sync:here', id, role, digest: digest() });
  const leave = () => wire.post({ raftarium: 1, type: 'sync:bye', id });
  const meet = (data: unknown) => {
    const message = parseSyncMessage(data);
    if (message?.type === 'sync:bye' && peers.delete(message.id)) notify([]);
    if (message?.type !== 'sync:here' || message.id === id) return;
    const known = peers.get(message.id);
    peers.set(message.id, { role: message.role, digest: message.digest, at: now() });
    if (known === undefined) here();
    if (known?.digest !== message.digest || known.role !== message.role) notify([]);
  };
  let isOpen = true;
  const receive = (data: unknown) => {
    if (!isOpen) return;
    const { changed, answers } = replica.receive(data);
    for (const answer of answers) wire.post(answer);
    if (changed.length > 0) notify(changed);
    meet(data);
  };
  wire.listen((data) => {
    const missing = missingProtocol(data);
    if (missing === null) receive(data);
    else loadProtocol(missing).then(() => receive(data), console.warn);
  });
  const timer = setInterval(() => {
    here();
    wire.post(replica.have());
    for (const [name, { at }] of peers) if (now() - at > PEER_TIMEOUT && peers.delete(name)) notify([]);
  }, ANNOUNCE_INTERVAL_MS);
  here();
  wire.post(replica.have());
  return {
    id,
    value: (name: string) => replica.value(name),
    /** Writes registers and sends them at once. */
    set: (values: Registers) => wire.post(replica.set(values)),
    /** Like `set`, but for changes that the user didn't make, such as the passing of time. */
    update: (values: Registers) => wire.post(replica.update(values)),
    /** Like `set`, but only for unknown registers and with the lowest priority. */
    offer: (values: Registers) => wire.post(replica.offer(values)),
    /**
     * Calls the listener with the registers that other windows changed. It gets an empty list when a window joins,
     * leaves, or reports a different digest or role.
     */
    subscribe: (listener: (changed: readonly string[]) => void): (() => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    peers: (): ReadonlyMap<string, SyncPeer> => peers,
    announce: here,
    /** Announces that this window is gone, until it announces itself again. */
    leave,
    close: () => {
      isOpen = false;
      clearInterval(timer);
      leave();
      wire.close();
    },
  };
}
