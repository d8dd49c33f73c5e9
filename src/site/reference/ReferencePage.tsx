/** The reference material, grouped by what a visitor came to do. */
import './reference.css';
import { CHAPTER_LIST_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { ALGORITHM_START_ADDRESS, practiceAddress, stepAddress, summaryAddress } from '../../store/route';
import { articleAddress, hasArticle } from '../../store/texts/article-address';
import { CHAPTER_SUBJECTS } from '../../store/texts/listed-chapters';
import { Icon, UnstyledButton } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { useSandboxContext } from '../../views/useSandboxContext';
import { PageShell } from '../shell/PageShell';

interface Entry {
  readonly href: string;
  readonly title: string;
  readonly note: string | undefined;
  readonly onClick?: () => void;
}

/** A subject that has several links. */
interface SharedEntry {
  readonly title: string;
  readonly links: readonly (readonly [href: string, label: string])[];
}

const FOR_IMPLEMENTERS = ['reads', 'snapshots', 'members'];

export function ReferencePage() {
  const store = useAppStore();
  const { language, pages } = useTexts();
  const { subjects, notes, search, article, algorithm, logs, debug, about } = useTexts(PROGRESS_TEXTS).reference;
  const sandbox = useSandboxContext();
  const titles = useTexts(CHAPTER_LIST_TEXTS);
  usePageTitle(pages.titles.story(pages.reference));
  const chapters = (ids: readonly string[]) =>
    ids.map((id) => ({
      href: stepAddress(id),
      title: titles[id].title,
      note: CHAPTER_SUBJECTS.deeper.includes(id) ? titles[id].about : notes[id],
    }));
  const page = (id: 'questions' | 'lab' | 'example') => ({ href: `#${id}`, title: pages[id], note: notes[id] });
  const lists: Record<keyof typeof subjects, readonly (Entry | SharedEntry)[]> = {
    lookUp: [
      { href: summaryAddress(), title: pages.summary, note: notes.summary },
      page('questions'),
      page('example'),
      ...(hasArticle() ? [{ href: articleAddress(language), title: article, note: notes.article }] : []),
      ...chapters(CHAPTER_SUBJECTS.deeper.filter((id) => !FOR_IMPLEMENTERS.includes(id))),
    ],
    implement: [
      {
        title: algorithm.title,
        links: [
          [summaryAddress('pseudocode'), algorithm.read],
          [ALGORITHM_START_ADDRESS, algorithm.run],
        ],
      },
      { href: practiceAddress({ kind: 'code' }), title: pages.write, note: notes.write },
      { href: '#question=debug-lab', title: debug, note: notes.debug },
      ...chapters(FOR_IMPLEMENTERS),
    ],
    running: [
      { href: '#play', title: logs, note: notes.logs, onClick: () => sandbox().showPanel('open') },
      ...chapters(CHAPTER_SUBJECTS.running),
      page('lab'),
    ],
    protocols: chapters(CHAPTER_SUBJECTS.protocols),
  };
  return (
    <PageShell page="reference">
      <main className="page-body reference">
        <div className="sections">
          <PageHeading>{pages.reference}</PageHeading>
          <p>{about}</p>
          <UnstyledButton
            className="reference__search row quiet"
            aria-haspopup="dialog"
            onClick={() => store.showPanel('palette')}
          >
            <Icon name="search" size={18} />
            {search}
          </UnstyledButton>
        </div>
        <div className="reference__subjects">
          {(Object.keys(lists) as (keyof typeof lists)[]).map((subject) => (
            <section key={subject}>
              <h2 className="voice">{subjects[subject]}</h2>
              <ul className="links">
                {lists[subject].map((entry) => (
                  <li key={entry.title}>{'links' in entry ? <SharedLinks {...entry} /> : <EntryLink {...entry} />}</li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </main>
    </PageShell>
  );
}

const EntryLink = ({ href, title, note, onClick }: Entry) => (
  <a href={href} onClick={onClick}>
    {title} {note && <span className="quiet">{note}</span>}
  </a>
);

const SharedLinks = ({ title, links }: SharedEntry) => (
  <div className="reference__shared">
    <p>{title}</p>
    {links.map(([href, label]) => (
      <a key={href} href={href}>
        {label}
      </a>
    ))}
  </div>
);
