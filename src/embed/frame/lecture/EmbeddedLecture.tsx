/** A lecture inside an embed, which shares the embed's store. */
import { RUN_LIMITS } from '../../../engine/share/run-limits';
import { type AnyRun, type Bookmark, withBookmarks } from '../../../engine/sim';
import { BOOKMARK_TEXTS, type Texts } from '../../../i18n';
import { useIdlePointer, useWakeLock } from '../../../presenting/idle-hooks';
import { LectureSlide, loadSlideTexts } from '../../../presenting/LectureSlide';
import { type LectureAddress, parseLectureAddress } from '../../../presenting/lecture-address';
import {
  LecturePermissionsProvider,
  LectureSessionProvider,
  useLeaveProps,
  useLectureKeys,
} from '../../../presenting/lecture-hooks';
import { type LectureEnvironment, LectureSession } from '../../../presenting/lecture-session';
import { usePhoneMirroring } from '../../../presenting/phone-mirroring';
import {
  type LecturePlan,
  lecturePlanOfBookmarks,
  type NamedInstant,
  slideIndexAt,
} from '../../../presenting/plan/lecture-plan';
import { type AppStore, importLinkCodec } from '../../../store';
import '../../../presenting/lecture.css';
import { loadStoryPlan, planOfStory } from '../../../presenting/plan/story-plan';
import type { Story } from '../../../steps/step';

/**
 * Describes the lecture to open. Without a story, it presents the current run, using `moments` as its steps if the run
 * has no bookmarks.
 */
export interface EmbeddedLectureRequest {
  readonly story: Story | null;
  readonly stepId: string | null;
  readonly title: string;
  readonly moments: readonly NamedInstant[];
  /** The URL hash of a lecture in progress, which determines the story or run to present. Null if there's none. */
  readonly source: string | null;
  /** The lecture's URL hash before a reload, or null to start at the current time. */
  readonly address: string | null;
}

/** Loads everything, then returns a function that starts the lecture. Rejects when loading fails. */
export async function prepareEmbeddedLecture(
  store: AppStore,
  texts: Texts,
  request: EmbeddedLectureRequest,
  environment: LectureEnvironment,
): Promise<() => LectureSession> {
  const [, marks, links] = await Promise.all([
    loadSlideTexts(texts.language),
    BOOKMARK_TEXTS.load(texts.language),
    importLinkCodec(),
  ]);
  const saved = request.address === null ? null : parseLectureAddress(request.address);
  const source = request.source === null ? null : (parseLectureAddress(request.source)?.source ?? null);
  const { story } = request;
  const own = story && sourceOf(story);
  if (story && own && JSON.stringify(source ?? own) === JSON.stringify(own))
    return begin(await planOfStory(story, texts.language, ''), own);
  if (source?.type === 'chapter') {
    const plan = await loadStoryPlan(source.id, texts.language, saved?.stepId ?? request.stepId);
    if (plan !== null) return begin(plan, source);
  }
  const given = source?.type === 'own' ? links.decodeRun(source.run) : null;
  const marked = given?.ok ? given.value : markedRun();
  const isSilent = (marked.bookmarks ?? []).every(({ caption, notes }) => caption === '' && notes === '');
  const plan = lecturePlanOfBookmarks(marked, request.title, marks.name);
  const slides = plan.steps.map((step) => ({ ...step, explains: isSilent || step.explains }));
  return begin({ ...plan, steps: slides }, { type: 'own', run: links.encodeRun(marked) });

  function sourceOf({ id, steps }: Story): LectureAddress['source'] {
    return id === null ? { type: 'own', run: links.encodeRun(steps[0].run) } : { type: 'chapter', id };
  }

  function markedRun(): AnyRun {
    const { run } = store.getState().session;
    if ((run.bookmarks ?? []).length > 0) return run;
    return withBookmarks(run, request.moments.slice(0, RUN_LIMITS.bookmarks).map(bookmarkAt));
  }

  function begin(plan: LecturePlan, source: LectureAddress['source']): () => LectureSession {
    return () => {
      const isStep = plan.steps.some(({ id }) => id === request.stepId);
      const nearest = plan.steps[slideIndexAt(plan.steps, store.time())].id;
      const first = { stepId: isStep ? request.stepId : nearest, time: store.time(), now: null };
      const { stepId, time, now } = saved ?? first;
      const address = { source, stepId, time, now, until: null, channel: null, role: 'audience' } as const;
      return new LectureSession(store, plan, address, environment, links);
    };
  }
}

/** The bookmark has no name, because a slide without a caption would show that instead of explaining the moment. */
const bookmarkAt = ({ at, caption = '' }: NamedInstant): Bookmark => ({
  at,
  name: '',
  caption: caption.slice(0, RUN_LIMITS.bookmarkCaption),
  notes: '',
});

interface EmbeddedLectureProps {
  readonly session: LectureSession;
  readonly allows: (id: string) => boolean;
  readonly onLeave: () => void;
}

/** The slide, with an exit button that appears while the pointer is moving and is always visible on phones. */
export function EmbeddedLecture({ session, allows, onLeave }: EmbeddedLectureProps) {
  const leave = useLeaveProps(session);
  const isIdle = useIdlePointer();
  useLectureKeys(session, allows);
  useWakeLock();
  return (
    <LectureSessionProvider value={session}>
      <LecturePermissionsProvider value={allows}>
        <main className={`lecture${isIdle ? ' is-idle' : ''}`}>
          <LectureSlide />
          <PhonePolls />
          <div className="lecture__ways">
            <button type="button" onClick={onLeave} {...leave} />
          </div>
        </main>
      </LecturePermissionsProvider>
    </LectureSessionProvider>
  );
}

function PhonePolls() {
  usePhoneMirroring(false);
  return null;
}
