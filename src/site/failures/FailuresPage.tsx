/** Lists the stories of what goes wrong without a line of the pseudocode. */
import './failures.css';
import { FAILURE_RULES } from '../../content/failure-stories';
import { failureStoryId } from '../../content/tours/catalog';
import { FAILURE_TEXTS, useTexts } from '../../i18n';
import { stepAddress } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from '../shell/PageShell';

export function FailuresPage() {
  const { pages } = useTexts();
  const { about, stories } = useTexts(FAILURE_TEXTS);
  usePageTitle(pages.titles.story(pages.failures));
  return (
    <PageShell page="failures">
      <main className="page-body">
        <div className="intro">
          <PageHeading>{pages.failures}</PageHeading>
          <p>{about}</p>
        </div>
        <ol className="links failures">
          {FAILURE_RULES.map((rule, i) => (
            <li key={rule}>
              <a href={stepAddress(failureStoryId(rule), 'failures')}>
                <span className="quiet">{i + 1}</span> <span className="voice">{stories[rule].title}</span>{' '}
                <span className="quiet failures__outcome">{stories[rule].outcome}</span>
              </a>
            </li>
          ))}
        </ol>
      </main>
    </PageShell>
  );
}
