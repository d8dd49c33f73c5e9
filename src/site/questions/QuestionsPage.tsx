import { useLazyLocalized } from '../../i18n';
import '../../player/chapter/chapter.css';
import './questions.css';
import { useEffect } from 'react';
import { PageLoadingFallback } from '../../player/loading/lazy-component';
import { PageFrame } from '../shell/PageFrame';
import { FAQ_PAGE_CACHE, faqPageKey, type LoadedFaq } from './load-questions';
import { QuestionList } from './QuestionList';
import { QuestionPage } from './QuestionPage';

/** A question with its answer and the run that shows it, or the list of all. */
export function QuestionsPage({ id }: { readonly id: string | null }) {
  const known = faqPageKey(id);
  const { here: book, failed, retry } = useLazyLocalized(FAQ_PAGE_CACHE, known);
  useTitle(book);
  return (
    <PageFrame className="questions" page="questions">
      {book === undefined ? (
        <PageLoadingFallback {...{ failed, retry }} />
      ) : book.current === null ? (
        <QuestionList contents={book.contents} words={book.words} fault={id !== null} />
      ) : (
        <QuestionPage key={known} contents={book.contents} {...book.current.answered} found={book.current.shown} />
      )}
    </PageFrame>
  );
}

function useTitle(book: LoadedFaq | undefined): void {
  useEffect(() => {
    if (book !== undefined)
      document.title = book.contents.pageTitle(book.current?.answered.words.ask ?? book.contents.title);
  }, [book]);
}
