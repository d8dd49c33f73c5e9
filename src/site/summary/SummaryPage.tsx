import '../../activities/chapter/chapter.css';
import './summary-page.css';
import { useEffect, useState } from 'react';
import { GLOSSARY_TERMS } from '../../content/faq/glossary';
import { findSummaryLine, type KnownLine, SUMMARY_PARTS } from '../../content/summary/summary-lines';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';
import { GLOSSARY_TEXTS } from '../../i18n/faq-text-loaders';
import { replaceUrl } from '../../store/address/url-writer';
import { SELF_TEST_ADDRESS, summaryAddress } from '../../store/route';
import { lookupAddress } from '../../store/texts/listed-chapters';
import { Button } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from '../shell/PageShell';
import { LazySummaryFigure } from './lazy-figures';
import { OwnRaft } from './OwnRaft';
import { Pseudocode } from './Pseudocode';
import { SummaryLines } from './SummaryLines';
import { SummaryParts } from './SummaryParts';
import { SummaryRoles } from './SummaryRoles';

interface SummaryPageProps {
  /** `place` is a name for `findSummaryLine`, a section such as `pseudocode` or `glossary`, or empty. */
  readonly link: { readonly place: string };
}

/** Raft on one page. */
export function SummaryPage({ link }: SummaryPageProps) {
  usePageTitle(useTexts().pages.titles.story(useTexts(SUMMARY_TEXTS).title));
  return (
    <PageShell page="summary">
      <Summary link={link} />
    </PageShell>
  );
}

function Summary({ link }: SummaryPageProps) {
  const words = useTexts(SUMMARY_TEXTS);
  const isNarrow = usePageLayout().form === 'narrow';
  const [chosen, setChosen] = useState<KnownLine>();
  useEffect(() => {
    const line = findSummaryLine(link.place);
    setChosen(line);
    document
      .getElementById(`line-${line?.id ?? link.place}`)
      ?.scrollIntoView({ block: line === undefined ? 'start' : 'center' });
  }, [link]);
  const choose = (line: KnownLine) => {
    const next = isNarrow && line === chosen ? undefined : line;
    setChosen(next);
    replaceUrl(summaryAddress(next?.id));
  };
  // On phones, the figure opens below its line and shifts the layout, so keep the line in view.
  useEffect(() => {
    if (isNarrow) document.getElementById(`line-${chosen?.id}`)?.scrollIntoView({ block: 'nearest' });
  }, [isNarrow, chosen]);
  const figure = (
    <LazySummaryFigure key={chosen?.id} line={chosen ?? SUMMARY_PARTS.messages[1]} isStill={chosen === undefined} />
  );
  return (
    <main className="page-body summary" data-paper>
      <div className="summary__head wrap apart">
        <div className="intro">
          <PageHeading>{words.heading}</PageHeading>
          <p>{words.about}</p>
        </div>
        <div className="wrap">
          <Button onClick={() => window.print()}>{words.print}</Button>
          <a className="button" href={summaryAddress('pseudocode')}>
            {words.pseudocode}
          </a>
          <a className="button button--primary" href={SELF_TEST_ADDRESS}>
            {words.test}
          </a>
        </div>
      </div>
      <div className="summary__body">
        <div className="summary__lines">
          <SummaryLines lit={chosen} onChoose={choose}>
            {isNarrow ? figure : null}
          </SummaryLines>
        </div>
        {isNarrow ? null : figure}
      </div>
      <Pseudocode />
      <SummaryRoles isEager={link.place !== ''} />
      <Glossary />
      <SummaryParts />
      <OwnRaft />
      <p className="quiet">{words.source}</p>
    </main>
  );
}

/** The glossary, where each term links to a lesson that covers it. */
function Glossary() {
  const { language } = useTexts();
  const terms = Object.entries(useTexts(GLOSSARY_TEXTS));
  return (
    <section id="line-glossary" className="summary-part">
      <h2>{useTexts(SUMMARY_TEXTS).glossary}</h2>
      <ul className="summary__glossary">
        {terms
          .sort(([, one], [, other]) => one.name.localeCompare(other.name, language))
          .map(([id, { name, says }]) => (
            <li key={id} className="summary-line">
              <a href={lookupAddress(GLOSSARY_TERMS[id])}>
                <strong>{name}</strong>
              </a>{' '}
              {says}
            </li>
          ))}
      </ul>
    </section>
  );
}
