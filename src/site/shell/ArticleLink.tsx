import { useTexts } from '../../i18n';
import { articleAddress, hasArticle } from '../../store/texts/article-address';

/** Links to the article in the reader's language, or to one of its sections. */
export function ArticleLink({ anchor }: { readonly anchor?: string }) {
  const { language, pages } = useTexts();
  if (!hasArticle()) return null;
  return <a href={articleAddress(language, anchor)}>{anchor ? pages.article.section : pages.article.whole}</a>;
}
