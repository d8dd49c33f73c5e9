import { useEffect, useLayoutEffect } from 'react';
import { formatLinkTime } from '../engine/share/link-time-format';
import { type AnyRun, type Microseconds, withBookmarks } from '../engine/sim';
import type { StageView } from '../picture/stage/stage-view';
import type { Step } from '../steps/step';
import { viewOfStep } from '../steps/step-stage';
import { type AppStore, importLinkCodec, useAppStore } from '../store';
import { loadedLinkCodec, preloadForAddress } from '../store/loading/preload-for-address';
import { useLatest } from '../ui/useLatest';
import { classPollStateOf, wasInterrupted } from './class-poll-state';
import { useLectureSession, useLectureState, useNarratedSlideStep } from './lecture-hooks';
import { type PhoneOwnership, usePhoneOwnership } from './phone-ownership';
import type { ClassPollQuestion } from './poll';
import { CUSTOM_POLL_LIMITS, type CustomPollWording, LOOK_MAX, type PhoneDisplayState } from './sync/class-messages';
import { changeSitting, sendPhoneDisplayState, useLecturerState } from './sync/lecturer-client';

/** How often phones are updated while the projector plays, in milliseconds. */
export const PHONE_UPDATE_INTERVAL_MS = 1000;

/** What a phone shows of a step, which includes neither notes nor answers. */
export interface ProjectedStep extends Pick<Step, 'sentence' | 'voice' | 'hasNoCluster'> {
  readonly view: StageView;
}

export interface ProjectedRunState {
  readonly run: AnyRun;
  readonly time: Microseconds;
  /** Absent while the instructor has gone off script, or if it was too long to send. */
  readonly step?: ProjectedStep;
}

export const projectionOf = (step: Step, steps: readonly Step[]): ProjectedRunState => ({
  run: step.run,
  time: step.time,
  step: { sentence: step.sentence, voice: step.voice, hasNoCluster: step.hasNoCluster, view: viewOfStep(step, steps) },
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
  const look = () => writeLook({ run: store.getState().session.run, time: store.time(), step });
  return showOnPhones(store, steering, look);
}

/** Updates are sent one at a time, so that an older one can't overtake a newer one. */
let lastUpdate: Promise<unknown> = Promise.resolve();

/** Whether the last thing that this window had to tell the class is that its lecture was exited. */
let hasExited = false;

/** Closes any poll and clears the phones. During an outage, this keeps trying until there's something new to show. */
export function exitLectureInClass(): void {
  hasExited = true;
  const tell = () => {
    lastUpdate = lastUpdate
      .then(() => (hasExited ? changeSitting('exit') : null))
      .catch(() => setTimeout(tell, PHONE_UPDATE_INTERVAL_MS));
  };
  tell();
}

function showOnPhones(
  store: AppStore,
  steering: Omit<PhoneDisplayState, 'look'>,
  lookNow: () => Promise<string | null>,
): () => void {
  let later: ReturnType<typeof setTimeout> | null = null;
  let isOver = false;
  hasExited = false;
  let told: string | null = '';
  const tell = async () => {
    later = null;
    const look = await lookNow();
    if (isOver || look === told) return;
    await sendPhoneDisplayState({ ...steering, look });
    told = look;
  };
  const tellNow = () => {
    lastUpdate = lastUpdate.then(tell).catch(tellLater);
  };
  const tellLater = () => {
    if (!isOver) later ??= setTimeout(tellNow, PHONE_UPDATE_INTERVAL_MS);
  };
  tellNow();
  const end = store.subscribeTick(tellLater);
  return () => {
    isOver = true;
    end();
    if (later !== null) clearTimeout(later);
  };
}

/** A custom question's text for the class server. */
function wordingOf({ text, parts: [{ choices, answer }] }: ClassPollQuestion): CustomPollWording | undefined {
  if (text === undefined) return undefined;
  return {
    text: text.slice(0, CUSTOM_POLL_LIMITS.text),
    choices: choices.map((choice) => choice.slice(0, CUSTOM_POLL_LIMITS.choice)),
    isMultiple: answer.length > 1,
    answer,
  };
}

/**
 * Decides what the class's phones show: the slide's poll once it has been asked, and otherwise the slide.
 *
 * @param mirrors whether the phones follow this window's slides. If not, it sends only polls, and only while there's
 * no other window to send them.
 */
export function usePhoneMirroring(mirrors: boolean): PhoneOwnership {
  const session = useLectureSession();
  const { steps } = session.plan;
  const { improvised, others, show, phones } = useLectureState();
  const slide = useNarratedSlideStep();
  const store = useAppStore();
  const desk = useLecturerState();
  const isWanted = desk !== null && (mirrors || others === 'none');
  const ownership = usePhoneOwnership(isWanted, slide);
  const { owner, take } = ownership;
  const leads = desk?.outage === null && owner === 'here';
  // Asking a question shows which lecture the instructor is giving.
  const isAsking = isWanted && slide.poll !== undefined && show.polls[slide.poll.question]?.isOpen === true;
  useEffect(() => {
    if (isAsking) take();
  }, [isAsking, take]);
  // The presenter window warns that another lecture has the phones, and can ask this window to take them.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a presenter window that has just opened has to be told too.
  useEffect(() => {
    if (mirrors) session.setPhones(owner === 'elsewhere' ? 'elsewhere' : null);
  }, [session, mirrors, owner, others]);
  useEffect(() => {
    if (mirrors && phones === 'wanted') take();
  }, [mirrors, phones, take]);
  const sittingId = desk?.sittingId;
  useLayoutEffect(() => {
    if (sittingId !== undefined) session.enterSitting(sittingId);
  }, [session, sittingId]);
  useEffect(() => {
    // If the request fails, it's repeated at the server's next message.
    if (leads && wasInterrupted(session, desk)) changeSitting('continue').catch(() => undefined);
  }, [session, leads, desk]);
  const { round = 0, isOpen = false } = slide.poll ? classPollStateOf(slide.poll, session, desk).phase : {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new sitting clears the phones, so they're told again.
  useEffect(() => {
    const { poll, picture, heading } = slide;
    if (!leads || (round === 0 && !mirrors)) return;
    const projection = projectionOf(slide, steps);
    if (poll === undefined || round === 0) {
      // Don't show a run that would give the answer away or isn't on the projector.
      if (picture?.isQuestion || heading !== undefined)
        return showOnPhones(store, { question: null }, async () => null);
      return mirrorToPhones(store, { question: null }, improvised ? undefined : projection.step);
    }
    const isShown = !slide.isQuestion && slide.played === undefined;
    if (isShown && isOpen) return session.setPoll(poll.question, { round, isOpen: false });
    const parts = poll.parts.map(({ choices }) => choices.length);
    const question = { id: poll.question, parts, round, isOpen, isShown, wording: wordingOf(poll) };
    return showOnPhones(store, { question }, async () => {
      // Phones already have a challenge's run, so it's sent only for other questions.
      const look = poll.text === undefined ? null : await writeLook(projection);
      return look !== null && look.length <= LOOK_MAX ? look : null;
    });
  }, [session, store, leads, mirrors, round, isOpen, improvised, slide, steps, sittingId]);

  // A poll that closed without any answers starts over when the instructor comes back to it.
  const leave = useLatest((question: string) => {
    const isAnswered = desk?.votes[question]?.some(({ answered }) => answered > 0);
    const phase = session.state().show.polls[question];
    if (leads && phase?.isOpen === false && !isAnswered) session.setPoll(question, { ...phase, round: 0 });
  });
  const question = slide.poll?.question;
  useEffect(() => (question === undefined ? undefined : () => leave.current(question)), [question]);
  if (mirrors || others === 'none') return ownership;
  return { owner: phones && 'elsewhere', take: () => session.setPhones('wanted') };
}
