import { NEW_VERSION_TEXTS, useTexts } from '../../i18n';
import { type ExerciseKind, practiceAddress } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from './PageShell';

/** `kind` is set if the URL names an exercise that doesn't exist, and the page then leads to those that do. */
export function NotFoundPage({ kind }: { readonly kind?: ExerciseKind }) {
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
            <a className="button button--primary" href={kind ? practiceAddress({ kind }) : '#home'}>
              {kind ? pages.practice : home}
            </a>
          </p>
        </div>
      </main>
    </PageShell>
  );
}
