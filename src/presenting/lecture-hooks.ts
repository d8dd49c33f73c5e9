import { createContext, useContext, useLayoutEffect, useSyncExternalStore } from 'react';
import { LECTURE_TEXTS, useTexts } from '../i18n';
import { lectureCommandForKey, useAppStore } from '../store';
import { uiCommandContextOf } from '../store/commands/command-hooks';
import { toggleFullScreen } from '../ui/full-screen';
import { announcedIndex, type LectureSession, type LectureState, shownIndex } from './lecture-session';
import type { SlideStep } from './plan/lecture-plan';

const SessionContext = createContext<LectureSession | null>(null);

export const LectureSessionProvider = SessionContext.Provider;

export function useLectureSession(): LectureSession {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('There is no SessionProvider above this component.');
  return session;
}

export function useLectureState(): LectureState {
  const session = useLectureSession();
  return useSyncExternalStore(session.subscribe, session.state);
}

interface CurrentStep {
  /** Null before the first step of the run. */
  readonly step: SlideStep | null;
  /** The number of steps reached, including this one. */
  readonly reached: number;
  /** Whether playback has moved past the step. */
  readonly isPast: boolean;
}

/** The step that playback has reached, which lags behind the caption during an animation. */
function useCurrentStep(): CurrentStep {
  const { plan } = useLectureSession();
  const { place, side, improvised } = useLectureState();
  // While rewinding, treat the destination step as the current one.
  if (place.goal !== null && place.goal < place.index)
    return { step: plan.steps[place.goal], reached: place.goal + 1, isPast: true };
  const isAhead = side < 0 && !improvised;
  return { step: isAhead ? null : plan.steps[place.index], reached: place.index + (isAhead ? 0 : 1), isPast: side > 0 };
}

/** Null unless playback is at a question's slide, so that its poll can be asked. */
export function useReachedQuestion(): SlideStep | null {
  const { step } = useCurrentStep();
  return useNarratedSlideStep() === step && step.isQuestion ? step : null;
}

export function useStepOfShownCaption(): CurrentStep {
  const { steps } = useLectureSession().plan;
  const index = announcedIndex(steps, useLectureState().place);
  const current = useCurrentStep();
  return index === null ? current : { step: steps[index], reached: index + 1, isPast: false };
}

export const useShownIndex = (): number => shownIndex(useLectureSession().plan.steps, useLectureState().place);

/** The step that the slide is about, even if playback has not reached it yet. */
export const useNarratedSlideStep = (): SlideStep => useLectureSession().plan.steps[useShownIndex()];

/** The props of the link that leaves the lecture. The audience sees it whenever the pointer moves. */
export function useLeaveProps({ plan }: LectureSession) {
  const { leave } = useTexts(LECTURE_TEXTS);
  return { className: 'lecture__leave', 'aria-label': leave, children: plan.steps[0].voice?.isForeign ? '✕' : leave };
}

const always = () => true;

const AllowsContext = createContext<(id: string) => boolean>(always);

export const LecturePermissionsProvider = AllowsContext.Provider;

export const useLecturePermissions = () => useContext(AllowsContext);

/**
 * Handles a lecture's keyboard shortcuts, by listening on the whole document.
 *
 * @param allows whether an action is allowed here
 */
export function useLectureKeys(
  session: LectureSession,
  allows: (id: string) => boolean = always,
  edit?: () => void,
  undoEdit?: () => void,
): void {
  const store = useAppStore();
  // A layout effect, so that keys work from the first paint of the slide.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const found = lectureCommandForKey(event, store.getState().settings.shortcuts);
      if (found === null || !allows(found.entry.needs ?? found.entry.id)) return;
      const isPress =
        event.key === 'Enter' && event.target instanceof Element && event.target.closest('button, a[href]');
      // While a panel is open, only Escape and the keys of a presenter's remote reach the lecture.
      const isInPanel = store.getState().view.panel !== null && !/^(Escape|Page)/.test(found.key);
      if (isPress || isInPanel) return;
      const context = {
        ...uiCommandContextOf(store),
        toggleFullScreen: fullScreen,
        lecture: { ...session.controls, edit, ...(undoEdit && !session.state().improvised && { undo: undoEdit }) },
      };
      event.preventDefault();
      if (found.entry.enabled(context)) found.entry.run(context, found.key);
    };
    document.addEventListener('keydown', onKeyDown);
    document.addEventListener('click', releaseFocus);
    return () => {
      document.removeEventListener('keydown', onKeyDown);
      document.removeEventListener('click', releaseFocus);
    };
  }, [session, store, allows, edit, undoEdit]);
}

/** If a clicked button kept the focus, Space would press it again instead of going to the next slide. */
function releaseFocus({ target, detail }: MouseEvent): void {
  if (detail === 0 || !(target instanceof Element) || target.closest('dialog, .sheet')) return;
  target.closest<HTMLElement>('button, [role=button]')?.blur();
}

interface KeyboardLock {
  lock?(keys: readonly string[]): Promise<void>;
}

/**
 * In full screen, the Keyboard Lock API delivers short presses of Esc, which some remotes send. A long press always
 * exits.
 */
function fullScreen(): void {
  toggleFullScreen();
  const { keyboard } = navigator as Navigator & { readonly keyboard?: KeyboardLock };
  keyboard?.lock?.(['Escape']).catch(() => undefined);
}

/** Whether the slide has an unanswered question. If it does, its pictures must not give away the answer. */
export function useIsQuestionOpenOnSlide(): boolean {
  const { side, improvised } = useLectureState();
  const { step } = useCurrentStep();
  return step?.isQuestion === true && side === 0 && !improvised;
}
