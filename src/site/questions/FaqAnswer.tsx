import { type ReactNode, useState } from 'react';
import type { FaqListTexts } from '../../i18n/faq-text-loaders';
import { listedAddressOf } from '../../store/texts/syllabus';
import { Button, Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { BackToListLink } from '../shell/BackToListLink';
import { GlossaryText } from '../shell/glossary/GlossaryText';
import { FurtherReading } from './FurtherReading';
import type { LoadedFaqAnswer } from './load-faq-content';

interface AnsweredProps extends LoadedFaqAnswer {
  readonly contents: FaqListTexts;
  readonly isPlaying: boolean;
  readonly onPlay: () => void;
  readonly onAgain: () => void;
  readonly onTakeOver: () => void;
  /** Switches between the harm and the safe way, if the answer shows both. */
  readonly onOtherWay?: (() => void) | undefined;
  readonly isSafeWay?: boolean;
  /** The servers. */
  readonly picture: ReactNode;
  /** What stands below them. */
  readonly children?: ReactNode;
}

/** The answer, the run that shows it, what to try, and where to read on. */
export function FaqAnswer({ contents, question, words, ...run }: AnsweredProps) {
  const sources = question.sources ?? [];
  const [isAtMoment, setAtMoment] = useState(true);
  const play = () => {
    setAtMoment(false);
    run.onPlay();
  };
  const again = () => {
    setAtMoment(true);
    run.onAgain();
  };
  const otherWay = () => {
    setAtMoment(true);
    run.onOtherWay?.();
  };
  return (
    <main className="page-body question">
      <div className="question__said">
        <BackToListLink href="#questions">{contents.all}</BackToListLink>
        <PageHeading className="question__ask">{words.ask}</PageHeading>
        <p className="question__answer">
          <GlossaryText>{words.answer}</GlossaryText>
        </p>
        {words.fields === undefined ? null : (
          <dl className="question__fields">
            {Object.entries(words.fields).map(([name, says]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{says}</dd>
              </div>
            ))}
          </dl>
        )}
      </div>
      <section className="question__run" aria-label={contents.see}>
        {/* The caption applies only at the question's instant. Otherwise it is hidden, but keeps its space. */}
        <p className="question__caption" style={isAtMoment ? undefined : { visibility: 'hidden' }}>
          {run.caption}
        </p>
        <div className="question__stage">{run.picture}</div>
        <div className="question__controls">
          <Button variant="primary" icon={<Icon name={run.isPlaying ? 'pause' : 'play'} />} onClick={play}>
            {run.isPlaying ? contents.pause : contents.play}
          </Button>
          <Button variant="plain" icon={<Icon name="undo" />} disabled={isAtMoment} onClick={again}>
            {contents.again}
          </Button>
          {run.onOtherWay && <Button onClick={otherWay}>{run.isSafeWay ? contents.harm : contents.safeWay}</Button>}
          {'chapter' in question.at ? <a href={listedAddressOf(question.at)}>{contents.chapter}</a> : null}
        </div>
        {run.children}
      </section>
      <div className="question__more">
        <section className="question__try">
          <h2>{contents.tryIt}</h2>
          <p>{words.tryIt}</p>
          <Button icon={<Icon name="hand" size={18} />} onClick={run.onTakeOver}>
            {contents.takeOver}
          </Button>
        </section>
        <section>
          <h2>{contents.next}</h2>
          <FurtherReading question={question} />
        </section>
        {sources.length === 0 ? null : (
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
