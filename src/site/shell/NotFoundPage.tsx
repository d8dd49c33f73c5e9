import { NEW_VERSION_TEXTS, useTexts } from '../../i18n';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from './PageShell';

export function NotFoundPage() {
  const { pages } = useTexts();
  const { title, text, home } = useTexts(NEW_VERSION_TEXTS).notFound;
  usePageTitle(pages.titles.story(title));
  return (
    <PageShell page="notFound">
      <main className="page-body">
        <div className="stack">
          <PageHeading>{title}</PageHeading>
          <p>{text}</p>
          <p>
            <a className="button button--primary" href="#home">
              {home}
            </a>
          </p>
        </div>
      </main>
    </PageShell>
  );
}
