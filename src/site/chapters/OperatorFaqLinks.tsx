import { operatorFaq } from '../../content/faq/practice';
import { type Language, useLocalizedResource } from '../../i18n';
import { FAQ_LIST_TEXTS, loadFaqTexts } from '../../i18n/faq-text-loaders';

/** The FAQ for cluster operators, below the chapters for them. Loads after the chapters. */
export function OperatorFaqLinks() {
  const { data: book } = useLocalizedResource(load);
  if (book === undefined) return null;
  const { contents, words } = book;
  return (
    <section className="practice">
      <h3>{contents.title}</h3>
      <ul className="links">
        {operatorFaq.questions.map(({ id }) => (
          <li key={id}>
            <a href={`#question=${id}`}>{words[id].ask}</a>
          </li>
        ))}
      </ul>
      <a href="#questions">{contents.all}</a>
    </section>
  );
}

async function load(language: Language) {
  const [contents, words] = await Promise.all([
    FAQ_LIST_TEXTS.load(language),
    loadFaqTexts(language, [operatorFaq.id]),
  ]);
  return { contents, words };
}
