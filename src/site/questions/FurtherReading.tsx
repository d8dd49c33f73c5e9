import { findFaqQuestion } from '../../content/faq';
import type { FaqQuestion } from '../../content/faq/faq-types';
import { type Language, useLocalizedResource } from '../../i18n';
import { LoadErrorFallback } from '../../store/loading/LoadBoundary';
import { loadLinkTitles } from '../../store/texts/link-titles';

const loadPlaces = (language: Language, id: string) => loadLinkTitles(language, findFaqQuestion(id)?.next ?? []);

/** Links for further reading. Their titles are in other pages' text bundles, which load without delaying the answer. */
export function FurtherReading({ question: { id, next } }: { readonly question: FaqQuestion }) {
  const { data: places, failed, retry } = useLocalizedResource(loadPlaces, id);
  if (places === undefined)
    return failed ? <LoadErrorFallback onRetry={retry} /> : <div style={{ height: `${next.length}lh` }} />;
  return (
    <ul>
      {places.map(({ address, title }) => (
        <li key={address}>
          <a href={address}>{title}</a>
        </li>
      ))}
    </ul>
  );
}
