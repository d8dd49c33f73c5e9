import { FAQ_TOPICS } from '../../content/faq';
import type { FaqListTexts, FaqTexts } from '../../i18n/faq-text-loaders';
import { PageHeading } from '../../views/layout/PageHeading';
import { OpeningPicture } from '../shell/OpeningPicture';

interface FaqListProps {
  readonly contents: FaqListTexts;
  readonly words: Readonly<Record<string, FaqTexts>>;
  /** Whether the URL names an unknown question. */
  readonly fault: boolean;
}

/** All questions by topic. */
export function FaqList({ contents, words, fault }: FaqListProps) {
  const headings: Readonly<Record<string, string>> = contents.topics;
  return (
    <main className="page-body">
      <OpeningPicture page="questions">
        <div className="intro">
          <PageHeading>{contents.title}</PageHeading>
          <p>{contents.about}</p>
          {fault ? <p role="status">{contents.unknown}</p> : null}
        </div>
      </OpeningPicture>
      <div className="questions__topics">
        {FAQ_TOPICS.map(({ id, questions }) => (
          <section key={id} aria-labelledby={`topic-${id}`}>
            <h2 id={`topic-${id}`}>{headings[id]}</h2>
            <ul className="links">
              {questions.map((question) => (
                <li key={question.id}>
                  <a href={`#question=${question.id}`}>{words[question.id].ask}</a>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </main>
  );
}
