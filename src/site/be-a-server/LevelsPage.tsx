import '../../activities/chapter/chapter.css';
import '../../activities/challenge/list.css';
import { useChallengeProgress } from '../../activities/progress/challenge-record';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { passedLevels } from '../../content/levels/passed-levels';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import { levelAddress } from '../../store/route';
import { Icon } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { OpeningPicture } from '../shell/OpeningPicture';
import { PageShell } from '../shell/PageShell';

/** The levels of "Be a server". */
export function LevelsPage() {
  const words = useTexts(LEVEL_TEXTS);
  const done = passedLevels(useChallengeProgress());
  const next = LEVEL_IDS.find((id) => !done.has(id)) ?? LEVEL_IDS[0];
  usePageTitle(`${words.title} · Raftarium`);
  return (
    <PageShell page="levels">
      <main className="page-body challenges">
        <OpeningPicture page="levels">
          <div className="intro">
            <PageHeading>{words.title}</PageHeading>
            <p>{words.about}</p>
            <div className="wrap">
              <a className="button button--primary" href={levelAddress(next)}>
                {words.start(LEVEL_IDS.indexOf(next) + 1)}
              </a>
            </div>
          </div>
        </OpeningPicture>
        <section className="challenges__topic" aria-label={words.all}>
          <ol className="ruled">
            {LEVEL_IDS.map((id, i) => (
              <li key={id}>
                <a className="challenges__row" href={levelAddress(id)}>
                  <span>
                    <span className="quiet" aria-hidden="true">
                      {i + 1}
                    </span>{' '}
                    {words.titles[id]}
                  </span>
                  {done.has(id) ? (
                    <span className="challenges__score">
                      <Icon name="check" size={13} />
                      {words.done}
                    </span>
                  ) : null}
                </a>
              </li>
            ))}
          </ol>
        </section>
      </main>
    </PageShell>
  );
}
