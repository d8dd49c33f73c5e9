import { useLocalizedResource } from '../../i18n';
import { usePageTitle } from '../../views/layout/document-hooks';
import '../../activities/chapter/chapter.css';
import './questions.css';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { PageShell } from '../shell/PageShell';
import { FaqAnswerPage } from './FaqAnswerPage';
import { FaqList } from './FaqList';
import { SteppedAnswerPage } from './lazy-stepped-answer';
import { FAQ_PAGE_CACHE, faqPageKey } from './load-faq-content';

/** Shows one question with its answer and an example run, or the list of all questions. */
export function FaqPage({ id }: { readonly id: string | null }) {
  const known = faqPageKey(id);
  const { data: loaded, failed, retry } = useLocalizedResource(FAQ_PAGE_CACHE, known);
  usePageTitle(loaded?.contents.pageTitle(loaded.current?.answered.words.ask ?? loaded.contents.title) ?? null);
  const AnswerPage = loaded?.current?.shown.steps.length ? SteppedAnswerPage : FaqAnswerPage;
  return (
    <PageShell className="questions" page="questions">
      {loaded === undefined ? (
        <PageLoadingFallback failed={failed} retry={retry} />
      ) : loaded.current === null ? (
        <FaqList contents={loaded.contents} words={loaded.words} fault={id !== null} />
      ) : (
        <AnswerPage
          key={known}
          contents={loaded.contents}
          {...loaded.current.answered}
          found={loaded.current.shown}
          safeWay={loaded.current.safeWay}
        />
      )}
    </PageShell>
  );
}
