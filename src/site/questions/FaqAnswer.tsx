import type { ReactNode } from 'react';
import type { FaqListTexts } from '../../i18n/faq-text-loaders';
import { Button, Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { ArticleLink } from '../shell/ArticleLink';
import { BackToListLink } from '../shell/BackToListLink';
import { GlossaryText } from '../shell/glossary/GlossaryText';
import type { LoadedFaqAnswer } from './answer-props';
import { FurtherReading } from './FurtherReading';

interface AnsweredProps extends LoadedFaqAnswer {
  readonly contents: FaqListTexts;
  readonly onTakeOver: () => void;
  /** Whether the reader has yet to get past a question in the run, which the written answer would give away. */
  readonly isAsking?: boolean;
  /** Whether the run fills the first screen, with the written answer after it. */
  readonly isRunFirst?: boolean;
  /** The run that illustrates the answer. */
  readonly children: ReactNode;
}

/** The answer, the run that shows it, what to try, and where to read on. */
export function FaqAnswer({ contents, question, words, onTakeOver, isAsking, isRunFirst, children }: AnsweredProps) {
  const sources = question.sources ?? [];
  const answer = (
    <p className="question__answer">
      <GlossaryText>{words.answer}</GlossaryText> <ArticleLink anchor={question.article} />
    </p>
  );
  const heading = (
    <>
      <BackToListLink href="#questions">{contents.all}</BackToListLink>
      <PageHeading className="question__ask voice">{words.ask}</PageHeading>
    </>
  );
  const run = (
    <section className="question__run column" aria-label={contents.see}>
      {children}
    </section>
  );
  return (
    <main className="page-body question">
      {isRunFirst && (
        <div className="question__first">
          {heading}
          {run}
        </div>
      )}
      <div className="question__said sections">
        {!isRunFirst && heading}
        {isAsking ? (
          <details className="question__folded">
            <summary>{contents.decideFirst}</summary>
            {answer}
          </details>
        ) : (
          answer
        )}
        {question.bug && (
          <p className="question__report quiet">
            <strong>{contents.hadBug(question.bug)}</strong> {words.report} {contents.ourRun}{' '}
            <a href={sources[0].url} rel="noreferrer" target="_blank">
              {contents.readReport}
            </a>
          </p>
        )}
        {words.howTo && (
          <ol className="question__how stack">
            {words.howTo.map(({ says, command }) => (
              <li key={says}>
                {says} {command && <code translate="no">{command}</code>}
              </li>
            ))}
          </ol>
        )}
        {words.fields === undefined ? null : (
          <dl className="question__fields definitions">
            {Object.entries(words.fields).map(([name, says]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{says}</dd>
              </div>
            ))}
          </dl>
        )}
      </div>
      {!isRunFirst && run}
      <div className="question__more">
        <section className="question__try">
          <h2>{contents.tryIt}</h2>
          <p>{words.tryIt}</p>
          <Button icon={<Icon name="hand" size={18} />} onClick={onTakeOver}>
            {contents.takeOver}
          </Button>
        </section>
        <section>
          <h2>{contents.next}</h2>
          <FurtherReading question={question} />
        </section>
        {sources.length === 0 || question.bug ? null : (
          <section>
            <h2>{contents.sources}</h2>
            <ul>
              {sources.map(({ title, url }) => (
                <li key={url}>
                  <a href={url} rel="noreferrer" target="_blank">
                    {title}
                  </a>
                </li>
              ))}
            </ul>
          </section>
        )}
      </div>
    </main>
  );
}
