/** Phones in the class show what the projector shows. */
import { useEffect } from 'react';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { type AnyRun, type Microseconds, withBookmarks } from '../../engine/sim';
import { loadedLinkCodec, preloadForAddress } from '../loading/preload-for-address';
import { type AppStore, importLinkCodec, useAppStore } from '../store';
import type { PhoneDisplayState } from '../sync/class-messages';
import { sendPhoneDisplayState, useLecturerState } from '../sync/lecturer-client';
import type { LectureCue } from './plan/lecture-plan';

/** How often phones are updated while the projector plays, in milliseconds. */
export const PHONE_UPDATE_INTERVAL_MS = 1000;

/** The run and instant on the projector. */
export interface ProjectedRunState {
  readonly run: AnyRun;
  readonly time: Microseconds;
}

/** Without the notes of the lecturer. */
export async function writeLook({ run, time }: ProjectedRunState): Promise<string> {
  const { encodeRun } = await importLinkCodec();
  return `#run=${encodeRun(withBookmarks(run, []))}&t=${formatLinkTime(time)}`;
}

/** Null if it cannot be read. */
export async function parseProjectedRunState(address: string): Promise<ProjectedRunState | null> {
  if (!(await preloadForAddress(address))) return null;
  const fields = new URLSearchParams(address.slice(1));
  const run = loadedLinkCodec()?.decodeRun(fields.get('run') ?? '');
  return run?.ok ? { run: run.value, time: Math.round(Number(fields.get('t')) * 1000) } : null;
}

/** Shows the stage on all phones, now and whenever it changes. Returns how to end that. */
export function mirrorToPhones(store: AppStore, steering: Omit<PhoneDisplayState, 'look'>): () => void {
  let later: ReturnType<typeof setTimeout> | null = null;
  let isOver = false;
  let told = '';
  const tell = async () => {
    later = null;
    const look = await writeLook({ run: store.getState().session.run, time: store.time() });
    if (isOver || look === told) return;
    await sendPhoneDisplayState({ ...steering, look });
    told = look;
  };
  const tellNow = () => void tell().catch(() => undefined);
  tellNow();
  const end = store.subscribeTick(() => {
    later ??= setTimeout(tellNow, PHONE_UPDATE_INTERVAL_MS);
  });
  return () => {
    isOver = true;
    end();
    if (later !== null) clearTimeout(later);
  };
}

/**
 * Phones follow a lecture, unless a question is asked.
 *
 * @param leads whether they follow this window; the presenter's shows the same
 */
export function usePhoneMirroring({ poll, isQuestion, heading }: LectureCue, leads: boolean): void {
  const store = useAppStore();
  const desk = useLecturerState();
  const hasClass = leads && desk?.outage === null;
  const isAsked = poll !== undefined && desk?.steering.question?.id === poll.question;
  const showsRun = !isQuestion && heading === undefined;
  useEffect(() => {
    if (!hasClass || isAsked) return undefined;
    if (showsRun) return mirrorToPhones(store, { question: null });
    // The run would give the answer away, or is not on the projector.
    sendPhoneDisplayState({ question: null, look: null }).catch(() => undefined);
    return undefined;
  }, [store, hasClass, isAsked, showsRun]);
}
