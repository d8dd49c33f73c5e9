/** All that is looked up rather than read through, by subject. */
import './reference.css';
import { CHAPTER_LIST_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { stepAddress, summaryAddress } from '../../store/route';
import { articleAddress, hasArticle } from '../../store/texts/article-address';
import { CHAPTER_SUBJECTS } from '../../store/texts/syllabus';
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

export function ReferencePage() {
  const store = useAppStore();
  const { language, pages } = useTexts();
  const { subjects, notes, search, article, logs, debug } = useTexts(PROGRESS_TEXTS).reference;
  const sandbox = useSandboxContext();
  const titles = useTexts(CHAPTER_LIST_TEXTS);
  usePageTitle(pages.titles.story(pages.reference));
  const chapters = (ids: readonly string[]) =>
    ids.map((id) => ({ href: stepAddress(id), title: titles[id].title, note: notes[id] }));
  const lists: Record<keyof typeof subjects, readonly Entry[]> = {
    raft: [
      { href: summaryAddress(), title: pages.summary, note: notes.summary },
      ...(hasArticle() ? [{ href: articleAddress(language), title: article, note: notes.article }] : []),
      ...(['questions', 'lab', 'write'] as const).map((id) => ({ href: `#${id}`, title: pages[id], note: notes[id] })),
      { href: '#question=debug-lab', title: debug, note: notes.debug },
    ],
    deeper: chapters(CHAPTER_SUBJECTS.deeper),
    running: [
      { href: '#play', title: logs, note: notes.logs, onClick: () => sandbox().showPanel('open') },
      ...chapters(CHAPTER_SUBJECTS.running),
    ],
    protocols: chapters(CHAPTER_SUBJECTS.protocols),
  };
  return (
    <PageShell page="reference">
      <main className="page-body reference">
        <div className="sections">
          <PageHeading>{pages.reference}</PageHeading>
          <UnstyledButton
            className="reference__search"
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
                {lists[subject].map(({ href, title, note, onClick }) => (
                  <li key={href}>
                    <a href={href} onClick={onClick}>
                      {title} {note && <span className="quiet">{note}</span>}
                    </a>
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </main>
    </PageShell>
  );
}
