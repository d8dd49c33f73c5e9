/** A phone's saved state for its class. All of the phone's tabs share it, so they count as one voter. */
import { useCallback, useEffect, useMemo } from 'react';
import { createStore } from 'zustand/vanilla';
import { isPhoneName, type PollBallot } from '../../presenting/sync/class-messages';
import { onStorageChange, storedJson } from '../../store/browser-storage';
import { useStoreSelector } from '../../ui';

const KEY = 'raftarium.phone';

interface PhoneMemory {
  readonly code: string;
  /** The phone's random name, which is different in each class. */
  readonly name: string;
  /** The Raft server that this phone plays, or 0 if it has none. */
  readonly server: number;
  readonly answer: { readonly round: string; readonly ballot: PollBallot; readonly isDelivered: boolean } | null;
}

type UpdatePhoneMemory = (change: (memory: PhoneMemory) => Partial<PhoneMemory>) => void;

const stored = storedJson(KEY, (saved) => saved as PhoneMemory | null | undefined);

function load(code: string): PhoneMemory | null {
  const memory = stored.load();
  return memory?.code === code && isPhoneName(memory.name) ? memory : null;
}

function create(code: string): PhoneMemory {
  const bytes = [...crypto.getRandomValues(new Uint8Array(12))];
  return { code, name: bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(''), server: 0, answer: null };
}

const save = (memory: PhoneMemory) => stored.update(() => memory);

export function usePhoneStorage(code: string): readonly [PhoneMemory, UpdatePhoneMemory] {
  const store = useMemo(() => createStore(() => load(code) ?? create(code)), [code]);
  useEffect(() => {
    const reload = () => store.setState(load(code) ?? store.getState());
    if (load(code) === null) save(store.getState());
    else reload();
    return onStorageChange(KEY, reload);
  }, [store, code]);
  const remember: UpdatePhoneMemory = useCallback(
    (change) => {
      store.setState(change);
      save(store.getState());
    },
    [store],
  );
  return [useStoreSelector(store), remember];
}
