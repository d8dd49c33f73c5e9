import '../../activities/chapter/chapter.css';
import './teach.css';
import { type ReactNode, Suspense, useState } from 'react';
import { SYLLABI } from '../../content/syllabi';
import { CHALLENGE_LIST_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Checkbox } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { Thumbnail } from '../../views/Thumbnail';
import { PART_THUMBNAILS } from '../shell/contents/part-thumbnails';
import { PageShell } from '../shell/PageShell';
import { CiteThisProject } from './CiteThisProject';
import { LectureList } from './LectureList';
import { OfflineStatus } from './OfflineStatus';
import { ReadyLecture } from './ReadyLecture';

const LectureEditor = lazyComponent<{ readonly id: string }>(
  async (language) =>
    (await Promise.all([import('./LectureEditor'), CHALLENGE_LIST_TEXTS.load(language)]))[0].LectureEditor,
);
const ChapterOutlets = lazyComponent(async () => (await import('./ChapterOutlets')).ChapterOutlets);
const Syllabus = lazyComponent(async () => (await import('./Syllabus')).Syllabus);
const PartList = lazyComponent(async () => (await import('./PartList')).PartList);

/** Each preview shows a part of the first tour and links to that part in the 45-minute lecture. */
const PREVIEWS = [
  ['tour/raft', 'tour-followers'],
  ['tour/ready', 'tour-ready'],
  ['tour/five', 'tour-five'],
] as const;

interface TeachPageProps {
  /** The ID of the saved lecture to edit. */
  readonly lecture?: string | null;
  /** The syllabus to show on its own, for students. */
  readonly course?: string | null;
}

/** The page for instructors, with lectures, handouts, syllabi, a citation, and the license. */
export function TeachPage({ lecture = null, course = null }: TeachPageProps) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const title = isSyllabus(course) ? `${texts.courseNames[course]} · Raftarium` : texts.pageTitle;
  usePageTitle(lecture === null ? title : null);
  return (
    <PageShell className="teach-page" page="teach">
      {lecture !== null ? (
        <LectureEditor key={lecture} id={lecture} />
      ) : isSyllabus(course) ? (
        <main className="teach teach--course page-body">
          <Syllabus id={course} alone />
        </main>
      ) : course !== null ? (
        <main className="teach teach--course page-body">
          <PageHeading>{texts.noCourse}</PageHeading>
          <ul>
            {SYLLABUS_IDS.map((id) => (
              <li key={id}>
                <a href={`#course=${id}`}>{texts.courseNames[id]}</a>
              </li>
            ))}
          </ul>
        </main>
      ) : (
        <Teach />
      )}
    </PageShell>
  );
}

const SYLLABUS_IDS = Object.keys(SYLLABI) as (keyof typeof SYLLABI)[];
const isSyllabus = (id: string | null): id is keyof typeof SYLLABI => id !== null && Object.hasOwn(SYLLABI, id);

function Teach() {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const [hasOptional, setOptional] = useState(false);
  const store = useAppStore();
  const isLight = useAppState(({ settings }) => settings.lightSlides);
  return (
    <main className="teach page-body">
      <PageHeading>{texts.title}</PageHeading>
      <div className="teach__first">
        <ReadyLecture id="45-minutes" hasOptional={hasOptional} isMain />
        <div className="teach__slides">
          {PREVIEWS.map(([part, slide]) => (
            <a key={part} href={`#lecture=45-minutes&cue=${slide}`}>
              <Thumbnail pictures={PART_THUMBNAILS} id={part} />
              {texts.previews[part]}
            </a>
          ))}
        </div>
        <ReadyLecture id="second-lecture" hasOptional={hasOptional} />
      </div>
      <div>
        <Checkbox label={texts.withOptional} checked={hasOptional} onChange={setOptional} />
        <Checkbox
          label={texts.lightSlides}
          checked={isLight}
          onChange={(lightSlides) => store.setSettings({ lightSlides })}
        />
      </div>
      <LectureList />
      <OfflineStatus />
      <div>
        <Fold title={texts.parts}>
          <PartList />
        </Fold>
        <Fold title={texts.chapters}>
          <ChapterOutlets />
        </Fold>
        <Fold title={texts.courses}>
          <p>{texts.coursesAbout}</p>
          <div className="teach__courses">
            {SYLLABUS_IDS.map((id) => (
              <Syllabus key={id} id={id} />
            ))}
          </div>
        </Fold>
        <Fold title={texts.sheets}>
          <p>{texts.sheetsAbout}</p>
          <a className="button" href="#sheet">
            {texts.openSheets}
          </a>
        </Fold>
        <Fold title={texts.keys}>
          <dl className="teach__keys definitions">
            {texts.keyRows.map(([key, what]) => (
              <div key={key}>
                <dt>
                  <kbd translate="no" className="key">
                    {key}
                  </kbd>
                </dt>
                <dd>{what}</dd>
              </div>
            ))}
          </dl>
        </Fold>
        <Fold title={texts.own}>
          <ol className="teach__steps">
            {texts.ownSteps.map((step) => (
              <li key={step}>{step}</li>
            ))}
          </ol>
          <a className="button" href="#play">
            {texts.openPlay}
          </a>
        </Fold>
        <Fold title={texts.license}>
          <p>
            {texts.licenseAbout} {import.meta.env.MODE !== 'single' && <a href="licences.txt">{texts.notices}</a>}
          </p>
          <CiteThisProject texts={texts} />
        </Fold>
      </div>
    </main>
  );
}

/** A collapsible section whose content loads when it's opened. */
function Fold({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [wasOpened, setOpened] = useState(false);
  return (
    <details className="teach__fold" onToggle={() => setOpened(true)}>
      <summary>{title}</summary>
      <div className="stack">
        <Suspense fallback={null}>{wasOpened && children}</Suspense>
      </div>
    </details>
  );
}
