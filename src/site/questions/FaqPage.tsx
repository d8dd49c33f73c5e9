import { useLocalizedResource } from '../../i18n';
import '../../activities/chapter/chapter.css';
import './questions.css';
import { useEffect } from 'react';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { PageShell } from '../shell/PageShell';
import { FaqAnswerPage } from './FaqAnswerPage';
import { FaqList } from './FaqList';
import { SteppedAnswerPage } from './lazy-stepped-answer';
import { FAQ_PAGE_CACHE, faqPageKey, type LoadedFaq } from './load-faq-content';

/** A question with its answer and the run that shows it, or the list of all. */
export function FaqPage({ id }: { readonly id: string | null }) {
  const known = faqPageKey(id);
  const { data: book, failed, retry } = useLocalizedResource(FAQ_PAGE_CACHE, known);
  useTitle(book);
  const AnswerPage = book?.current?.shown.steps.length ? SteppedAnswerPage : FaqAnswerPage;
  return (
    <PageShell className="questions" page="questions">
      {book === undefined ? (
        <PageLoadingFallback failed={failed} retry={retry} />
      ) : book.current === null ? (
        <FaqList contents={book.contents} words={book.words} fault={id !== null} />
      ) : (
        <AnswerPage
          key={known}
          contents={book.contents}
          {...book.current.answered}
          found={book.current.shown}
          safeWay={book.current.safeWay}
        />
      )}
    </PageShell>
  );
}

function useTitle(book: LoadedFaq | undefined): void {
  useEffect(() => {
    if (book !== undefined)
      document.title = book.contents.pageTitle(book.current?.answered.words.ask ?? book.contents.title);
  }, [book]);
}
