import '../../presenting/lecture.css';
import { type ReactNode, useCallback, useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { findChapter } from '../../content/chapters/catalog';
import { parseScenarioName } from '../../engine/protocols/scenario-name';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { LECTURE_EDITOR_TEXTS, LECTURE_TEXTS, type Texts, useTexts } from '../../i18n';
import { ClassConnectionWarning } from '../../presenting/ClassConnectionWarning';
import { usePollRemoteControl } from '../../presenting/class-poll-state';
import { useIdlePointer, useWakeLock } from '../../presenting/idle-hooks';
import { LectureSlide, loadSlideTexts } from '../../presenting/LectureSlide';
import { type LectureAddress, parseLectureAddress } from '../../presenting/lecture-address';
import { isSame } from '../../presenting/lecture-edits';
import {
  LecturePermissionsProvider,
  LectureSessionProvider,
  useLeaveProps,
  useLectureKeys,
  useLectureSession,
  useLectureState,
  useNarratedSlideStep,
} from '../../presenting/lecture-hooks';
import { BROWSER_SERVICES, type LectureEnvironment, LectureSession } from '../../presenting/lecture-session';
import { exitLectureInClass, usePhoneMirroring } from '../../presenting/phone-mirroring';
import type { LecturePlan, SlideStep } from '../../presenting/plan/lecture-plan';
import { addressAfterEdits, loadLecturePlan } from '../../presenting/plan/load-plan';
import { backupLabelsAmong, getSavedLectureStore } from '../../presenting/saved-lectures';
import { useLecturerState } from '../../presenting/sync/lecturer-client';
import { type AppStore, importLinkCodec, SINGLE_CLUSTER_ONLY_COMMAND_IDS, useAppState, useAppStore } from '../../store';
import { sandboxBeforeLecture } from '../../store/address/open-as-lecture';
import { currentHash, historyState, navigate, openWindow, replaceUrl } from '../../store/address/url-writer';
import { KeyPressBuffer } from '../../store/loading/KeyPressBuffer';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { lazyComponent } from '../../store/loading/lazy-component';
import { retryDownload } from '../../store/loading/retry-download';
import { chapterAddress } from '../../store/route';
import { Button, useStoreSelector } from '../../ui';
import { useLatest } from '../../ui/useLatest';
import { upgradeLectureUrl } from '../../upgrade/lectures';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PrivateLink } from '../../views/PrivateLink';
import { OpenPanel } from '../overlays/OpenPanel';
import type { EditSlideDialogProps } from './EditSlideDialog';
import { PresenterView } from './PresenterView';
import { slideRemoval } from './slide-removal';

// If the URL names a chapter, start loading it before the page renders.
const { source } = parseLectureAddress(window.location.hash) ?? { source: null };
if (source?.type === 'chapter')
  findChapter(source.id)
    ?.load()
    .catch(() => undefined);

interface LoadError {
  readonly type: 'fault';
  readonly fault: 'notFound' | 'notSaved' | 'damaged' | 'failed';
}

const FAULTS = { chapter: 'notFound', saved: 'notSaved', named: 'damaged', own: 'damaged' } as const;

type LoadState =
  | { readonly type: 'loading' }
  | LoadError
  | { readonly type: 'lecture'; readonly session: LectureSession; readonly address: LectureAddress };

/**
 * Presents a chapter, a saved lecture, or a run with bookmarks. Each navigation brings a new `link`, so opening the same
 * URL again returns to its slide.
 */
export function LecturePage({ link }: { readonly link: { readonly address: string } }) {
  // Use the texts without the protocol's overrides. Those change with the run, which would reopen the lecture.
  const here = useTexts();
  const texts = here.protocolOverrides?.others ?? here;
  const store = useAppStore();
  const [tries, setTries] = useState(0);
  const [found, setFound] = useState<LoadState>({ type: 'loading' });
  const [isEditing, setEditing] = useState(false);
  // Loads during the first render; an effect would only run after the empty page is painted.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a retry loads again.
  const opening = useMemo(() => open(link.address, store, texts), [link, store, texts, tries]);
  useEffect(() => {
    let wanted = true;
    let session: LectureSession | null = null;
    opening.then(
      (opened) => {
        if (!wanted) return;
        if (opened.type === 'fault') {
          setFound(opened);
          return;
        }
        session = opened.start(() => setEditing(true));
        setFound({ type: 'lecture', session, address: opened.address });
      },
      () => {
        if (wanted) setFound({ type: 'fault', fault: 'failed' });
      },
    );
    return () => {
      wanted = false;
      session?.dispose();
      store.showPanel(null);
    };
  }, [opening, store]);
  const words = LECTURE_TEXTS.peek(texts.language);
  if (found.type === 'lecture') {
    return (
      <LectureSessionProvider value={found.session}>
        <Lecture address={found.address} isEditing={isEditing} />
        {isEditing && (
          <EditSlideDialog isProjected={found.address.role === 'audience'} onClose={() => setEditing(false)} />
        )}
      </LectureSessionProvider>
    );
  }
  if (words === undefined || found.type === 'loading') {
    return (
      <Blank>
        {words?.loading}
        <KeyPressBuffer />
      </Blank>
    );
  }
  return (
    <Blank>
      {words[found.fault]}
      {found.fault === 'failed' ? (
        <Button onClick={() => retryDownload(() => setTries(tries + 1))}>{words.again}</Button>
      ) : null}
      <a href="#learn">{words.leave}</a>
    </Blank>
  );
}

function Blank({ children }: { readonly children: ReactNode }) {
  return (
    <main className="lecture lecture--blank">
      <div role="status">{children}</div>
    </main>
  );
}

interface LoadedLecture {
  readonly type: 'opened';
  readonly address: LectureAddress;
  readonly start: (openEditor: () => void) => LectureSession;
}

/** Loads the lecture. This runs again when the language changes, so it reads the current position from the URL. */
async function open(first: string, store: AppStore, texts: Texts): Promise<LoadedLecture | LoadError> {
  const [links] = await Promise.all([importLinkCodec(), loadSlideTexts(texts.language)]);
  const address = parseLectureAddress(isLecture(currentHash()) ? currentHash() : await named(first));
  if (address === null) return { type: 'fault', fault: 'notFound' };
  const found = await loadLecturePlan(address, texts, links);
  if (found === null) return { type: 'fault', fault: FAULTS[address.source.type] };
  const { plan, until } = found;
  if (plan.custom?.id !== undefined) getSavedLectureStore().recordPresented(plan.custom.id, plan.custom.lecture);
  const begun = { ...addressAfterEdits(address, plan), until };
  return {
    type: 'opened',
    address: begun,
    start: (openEditor) => new LectureSession(store, plan, begun, { ...lectureEnvironment(), openEditor }, links),
  };
}

const named = async (address: string): Promise<string> => (isLecture(address) ? address : upgradeLectureUrl(address));

const isLecture = (hash: string) => parseLectureAddress(hash) !== null;

let otherWindow: Window | null = window.opener;

function lectureEnvironment(): LectureEnvironment {
  return {
    ...BROWSER_SERVICES,
    savedState: historyState(),
    replaceState: (state, address) => replaceUrl(address, state),
    openLecture: (address, state, replace) => navigate(address, { replace, state }),
    openWindow: (address, name) => {
      otherWindow = openWindow(address, name, 'popup,width=1200,height=760');
    },
    focusOther: () => otherWindow?.focus(),
  };
}

const EditSlideDialog = lazyComponent<EditSlideDialogProps>(
  async (language) =>
    (await Promise.all([import('./EditSlideDialog'), LECTURE_EDITOR_TEXTS.load(language)]))[0].EditSlideDialog,
);

const allowsNothing = () => false;

interface LectureProps {
  readonly address: LectureAddress;
  readonly isEditing: boolean;
}

function Lecture({ address, isEditing }: LectureProps) {
  const session = useLectureSession();
  const words = useTexts(LECTURE_TEXTS);
  const isIdle = useIdlePointer();
  const { title, custom } = session.plan;
  const isPresenter = address.role === 'presenter';
  const isEditable = address.source.type !== 'own';
  const allows = useCallback(
    (id: string) => (id === 'editSlide' ? isEditable : isPossible(id, session)),
    [session, isEditable],
  );
  const { edit } = session;
  const removal = useStoreSelector(slideRemoval);
  const isUndoable = useMemo(() => removal && custom && isSame(removal.lecture, custom.lecture), [removal, custom]);
  const undo = isUndoable ? () => removal?.undo(session) : undefined;
  useLectureKeys(session, isEditing ? allowsNothing : allows, edit, undo);
  const phones = usePhoneMirroring(!isPresenter);
  const hasPhones = useLatest(phones.owner === 'here');
  usePollRemoteControl(session);
  useEffect(
    () => () => {
      // Opening another lecture may unmount this one too, but the class goes on.
      if (!isLecture(currentHash()) && hasPhones.current) exitLectureInClass();
    },
    [],
  );
  const isAlone = useSyncExternalStore(session.subscribe, () => session.state().others === 'none');
  // A window that joins has the latest saved version, and both windows need the same slides.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a joining window is a reason to check.
  useEffect(() => {
    if (isAlone || address.source.type !== 'saved') return;
    const latest = getSavedLectureStore()
      .refresh()
      .find(({ id }) => id === custom?.id);
    if (latest && custom && !isSame(latest.lecture, custom.lecture)) session.openEdited(currentHash());
  }, [isAlone, session]);
  // Mount the warning as soon as a class starts, because its texts couldn't be fetched during an outage. The projector
  // shows it only if there's no presenter view to do so.
  const outage =
    useLecturerState() === null || !(isPresenter || isAlone || phones.owner === 'elsewhere') ? null : (
      <LoadBoundary>
        <ClassConnectionWarning isPrivate={isPresenter} phones={phones} />
      </LoadBoundary>
    );
  useWakeLock();
  // Only the window's title says that the lecture is from a backup, because the slides are for the class.
  const all = useStoreSelector(getSavedLectureStore());
  const name = all.filter(backupLabelsAmong(all)).some(({ id }) => id === custom?.id) ? words.fromBackup(title) : title;
  usePageTitle(isPresenter ? words.presenterTitle(name) : words.title(name));
  return (
    <LecturePermissionsProvider value={allows}>
      {isPresenter ? (
        <>
          <PresenterView onEdit={edit} onUndo={undo} />
          {outage}
          <OpenPanel />
        </>
      ) : (
        <main className={`lecture${isIdle ? ' is-idle' : ''}`}>
          <LectureSlide />
          <LeaveLink address={address} onEdit={edit} onUndo={undo} />
          {outage}
          <OpenPanel />
        </main>
      )}
    </LecturePermissionsProvider>
  );
}

const isPossible = (id: string, { plan, state }: LectureSession): boolean =>
  plan.steps[state().place.index].together === undefined || !SINGLE_CLUSTER_ONLY_COMMAND_IDS.has(id);

/** The button that undoes a slide's removal. It can't fade out until the instructor moves to another slide. */
function UndoRemoval({ onUndo }: { readonly onUndo: () => void }) {
  const words = useTexts(LECTURE_TEXTS);
  const session = useLectureSession();
  const opened = useMemo(() => session.state().place, [session]);
  const isRecent = useLectureState().place.index === opened.index;
  return (
    <button
      type="button"
      className={`lecture__leave${isRecent ? ' is-recent' : ''}`}
      aria-keyshortcuts="Control+Z Meta+Z"
      onClick={onUndo}
    >
      {words.undoRemoval}
      <span className="lecture__shortcut" aria-hidden="true">
        {' '}
        (Ctrl+Z)
      </span>
    </button>
  );
}

interface LeaveLinkProps {
  readonly address: LectureAddress;
  readonly onEdit: () => void;
  readonly onUndo?: () => void;
}

/**
 * The link that leaves the lecture, and the buttons beside it. To avoid distracting the audience, they're hidden while
 * the pointer is idle, except on phones.
 */
function LeaveLink({ address, onEdit, onUndo }: LeaveLinkProps) {
  const words = useTexts(LECTURE_TEXTS);
  const { plan, controls, closePolls } = useLectureSession();
  const isLight = useAppState(({ settings }) => settings.lightSlides);
  const leave = useLeaveProps(useLectureSession());
  const href = wayBack(address.source, plan, useNarratedSlideStep());
  return (
    <div className="lecture__ways">
      {onUndo && <UndoRemoval onUndo={onUndo} />}
      <button type="button" className="lecture__leave" onClick={controls.light}>
        {isLight ? words.darkSlides : words.lightSlides}
      </button>
      {address.source.type !== 'own' && (
        <button type="button" className="lecture__leave" onClick={onEdit}>
          {words.edit}
        </button>
      )}
      <PrivateLink href={href} onClick={closePolls} {...leave} />
    </div>
  );
}

function wayBack(source: LectureAddress['source'], { home }: LecturePlan, { id, time }: SlideStep): string {
  if (home !== undefined) return home;
  if (source.type === 'own')
    return (
      sandboxBeforeLecture() ??
      `#run=${source.run}&t=${formatLinkTime(time)}${source.of ? `&scenario=${parseScenarioName(source.of).scenario}` : ''}`
    );
  return source.type === 'chapter' ? chapterAddress({ chapter: source.id, stepId: id }) : '#teach';
}
