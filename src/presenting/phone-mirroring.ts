/** Mirrors the projector to the phones in a class. */
import { useEffect } from 'react';
import { formatLinkTime } from '../engine/share/link-time-format';
import { type AnyRun, type Microseconds, withBookmarks } from '../engine/sim';
import type { StageView } from '../picture/stage/stage-view';
import type { Step } from '../steps/step';
import { viewOfStep } from '../steps/step-stage';
import { type AppStore, importLinkCodec, useAppStore } from '../store';
import { loadedLinkCodec, preloadForAddress } from '../store/loading/preload-for-address';
import { useLectureSession, useLectureState, useNarratedSlideStep } from './lecture-hooks';
import { LOOK_MAX, type PhoneDisplayState } from './sync/class-messages';
import { sendPhoneDisplayState, useLecturerState } from './sync/lecturer-client';

/** How often phones are updated while the projector plays, in milliseconds. */
export const PHONE_UPDATE_INTERVAL_MS = 1000;

/** What a phone shows of a step, which includes neither notes nor answers. */
export interface ProjectedStep extends Pick<Step, 'sentence' | 'voice'> {
  readonly view: StageView;
}

/** What is on the projector. */
export interface ProjectedRunState {
  readonly run: AnyRun;
  readonly time: Microseconds;
  /** Absent while the instructor has gone off script, or if it was too long to send. */
  readonly step?: ProjectedStep;
}

export const projectionOf = (step: Step, steps: readonly Step[]): ProjectedRunState => ({
  run: step.run,
  time: step.time,
  step: { sentence: step.sentence, voice: step.voice, view: viewOfStep(step, steps) },
});

export async function writeLook({ run, time, step }: ProjectedRunState): Promise<string> {
  const { encodeRun } = await importLinkCodec();
  const look = `#run=${encodeRun({ ...withBookmarks(run, []), text: undefined })}&t=${formatLinkTime(time)}`;
  const whole = step === undefined ? look : `${look}&${new URLSearchParams({ step: JSON.stringify(step) })}`;
  return whole.length <= LOOK_MAX ? whole : look;
}

/**
 * Parses a projected step. The JSON is trusted, since sending it requires the instructor's key. It omits `wording`,
 * which is a function, so that's rebuilt here.
 */
async function parseStep(json: string | null): Promise<ProjectedStep | undefined> {
  if (json === null) return undefined;
  const step: ProjectedStep = JSON.parse(json);
  const wording = step.voice && (await import('../steps/lesson-voice')).stageWordingOf(step.voice);
  return { ...step, view: { ...step.view, wording } };
}

/** Parses the URL hash that the projector sent. Returns null if its run is invalid or can't be loaded. */
export async function parseProjectedRunState(address: string): Promise<ProjectedRunState | null> {
  if (!(await preloadForAddress(address))) return null;
  const fields = new URLSearchParams(address.slice(1));
  const run = loadedLinkCodec()?.decodeRun(fields.get('run') ?? '');
  const time = Math.round(Number(fields.get('t')) * 1000);
  return run?.ok ? { run: run.value, time, step: await parseStep(fields.get('step')) } : null;
}

/** Shows the stage on all phones, now and whenever it changes. Returns a function that stops mirroring. */
export function mirrorToPhones(
  store: AppStore,
  steering: Omit<PhoneDisplayState, 'look'>,
  step?: ProjectedStep,
): () => void {
  let later: ReturnType<typeof setTimeout> | null = null;
  let isOver = false;
  let told = '';
  const tell = async () => {
    later = null;
    const look = await writeLook({ run: store.getState().session.run, time: store.time(), step });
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
 * Mirrors a lecture to the class's phones, except while they're being polled.
 *
 * @param leads whether the phones follow this window. It's false in the presenter view, which would send the same
 * thing.
 */
export function usePhoneMirroring(leads: boolean): void {
  const { steps } = useLectureSession().plan;
  const { improvised } = useLectureState();
  const slide = useNarratedSlideStep();
  const { poll, picture, heading } = slide;
  const store = useAppStore();
  const desk = useLecturerState();
  const hasClass = leads && desk?.outage === null;
  const isAsked = poll !== undefined && desk?.steering.question?.id === poll.question;
  const showsRun = !picture?.isQuestion && heading === undefined;
  useEffect(() => {
    if (!hasClass || isAsked) return undefined;
    const step = improvised ? undefined : projectionOf(slide, steps).step;
    if (showsRun) return mirrorToPhones(store, { question: null }, step);
    // Don't show the run, because it would give the answer away or isn't on the projector.
    sendPhoneDisplayState({ question: null, look: null }).catch(() => undefined);
    return undefined;
  }, [store, hasClass, isAsked, showsRun, improvised, slide, steps]);
}
