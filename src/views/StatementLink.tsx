import { useTexts } from '../i18n';
import { hasArticle, statementAddress } from '../store/texts/article-address';

/** Links to the accessibility statement, which is a separate page like the article. */
export function StatementLink() {
  const { language, pages } = useTexts();
  return (
    hasArticle() && (
      <p>
        <a className="button" href={statementAddress(language)}>
          {pages.accessibility}
        </a>
      </p>
    )
  );
}
