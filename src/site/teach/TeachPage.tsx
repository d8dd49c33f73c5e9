import '../../learn/chapter/chapter.css';
import './teach.css';
import { CHAPTER_LIST_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { COURSES } from '../../lessons/courses';
import { TOUR_AND_CHAPTERS } from '../../store/texts/syllabus';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { SiteSectionLinks } from '../../views/layout/SiteSectionLinks';
import { OpeningPicture } from '../shell/OpeningPicture';
import { PageShell } from '../shell/PageShell';
import { ChapterSlideDownloads } from './ChapterSlideDownloads';
import { CiteThisProject } from './CiteThisProject';
import { CourseOutline } from './CourseOutline';
import { LectureEditor } from './LectureEditor';
import { LectureList } from './LectureList';

interface TeachPageProps {
  /** The lecture to edit. */
  readonly lecture?: string | null;
  /** The only course to show, for those who take it. */
  readonly course?: string | null;
}

/** Lectures, handouts, courses to copy, how to cite, and the licence. */
export function TeachPage({ lecture = null, course = null }: TeachPageProps) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const title = isCourse(course) ? `${texts.courseNames[course]} · Raftarium` : texts.pageTitle;
  usePageTitle(lecture === null ? title : null);
  return (
    <PageShell className="teach-page" page="teach">
      {lecture !== null ? (
        <LectureEditor key={lecture} id={lecture} />
      ) : isCourse(course) ? (
        <main className="teach teach--course">
          <CourseOutline id={course} address={pageAddress()} alone />
        </main>
      ) : course !== null ? (
        <main className="teach teach--course">
          <PageHeading className="teach__wide">{texts.noCourse}</PageHeading>
          <ul className="teach__wide">
            {COURSE_IDS.map((id) => (
              <li key={id}>
                <a href={`#course=${id}`}>{texts.courseNames[id]}</a>
              </li>
            ))}
          </ul>
        </main>
      ) : (
        <>
          <SiteSectionLinks page="teach" />
          <Teach />
        </>
      )}
    </PageShell>
  );
}

const COURSE_IDS = Object.keys(COURSES) as (keyof typeof COURSES)[];
const isCourse = (id: string | null): id is keyof typeof COURSES => id !== null && Object.hasOwn(COURSES, id);

const pageAddress = () => `${window.location.origin}${window.location.pathname}`;

function Teach() {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const chapters = useTexts(CHAPTER_LIST_TEXTS);
  const address = pageAddress();
  return (
    <main className="teach">
      <OpeningPicture page="teach">
        <header className="intro">
          <PageHeading>{texts.title}</PageHeading>
          <p>{texts.about}</p>
        </header>
      </OpeningPicture>
      <LectureList />
      <section className="teach__minute">
        <h2>{texts.minute}</h2>
        <ol className="teach__steps">
          {texts.steps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
        <h2>{texts.keys}</h2>
        <dl className="teach__keys">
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
        <h2>{texts.hall}</h2>
        <p>{texts.hallAbout}</p>
        <pre translate="no">npx raftarium class</pre>
        <h2>{texts.own}</h2>
        <ol className="teach__steps">
          {texts.ownSteps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
        <a className="button" href="#play">
          {texts.openPlay}
        </a>
      </section>
      <section>
        <h2>{texts.chapters}</h2>
        <ol className="teach__chapters ruled" start={0}>
          {TOUR_AND_CHAPTERS.map(({ id }) => (
            <li key={id}>
              <a href={`#story=${id}`}>{chapters[id].title}</a>
              <span>
                <a href={`#lecture=${id}`} aria-label={texts.presentOf(chapters[id].title)}>
                  {texts.present}
                </a>
                <a href={`#handout=${id}`} aria-label={texts.handoutOf(chapters[id].title)}>
                  {texts.handout}
                </a>
              </span>
            </li>
          ))}
        </ol>
      </section>
      <ChapterSlideDownloads />
      <section className="teach__wide">
        <h2>{texts.sheets}</h2>
        <p>{texts.sheetsAbout}</p>
        <a className="button" href="#sheet">
          {texts.openSheets}
        </a>
      </section>
      <section className="teach__wide">
        <h2>{texts.courses}</h2>
        <p>{texts.coursesAbout}</p>
        <div className="teach__courses">
          {COURSE_IDS.map((id) => (
            <CourseOutline key={id} id={id} address={address} />
          ))}
        </div>
      </section>
      <CiteThisProject texts={texts} address={address} />
      <section>
        <h2>{texts.licence}</h2>
        <p>{texts.licenceAbout}</p>
      </section>
    </main>
  );
}
