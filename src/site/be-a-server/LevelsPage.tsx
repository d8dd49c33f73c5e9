import '../../player/chapter/chapter.css';
import '../../player/challenge/list.css';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import { LEVEL_IDS } from '../../lessons/levels/ids';
import { passedLevels } from '../../lessons/levels/progress';
import { useProgress } from '../../player/challenge/progress-store';
import { useTitle } from '../../player/layout/document-hooks';
import { PageHeading } from '../../player/layout/PageHeading';
import { SectionLinks } from '../../player/layout/SectionLinks';
import { levelAddress } from '../../player/route';
import { Icon } from '../../ui';
import { PageFrame } from '../shell/PageFrame';

/** The levels of "Be a server". */
export function LevelsPage() {
  const words = useTexts(LEVEL_TEXTS);
  const done = passedLevels(useProgress());
  const next = LEVEL_IDS.find((id) => !done.has(id)) ?? LEVEL_IDS[0];
  useTitle(`${words.title} · Raftarium`);
  return (
    <PageFrame page="levels">
      <SectionLinks page="levels" />
      <main className="chapters challenges">
        <div className="intro">
          <PageHeading>{words.title}</PageHeading>
          <p>{words.about}</p>
        </div>
        <div className="wrap">
          <a className="button button--primary" href={levelAddress(next)}>
            {words.start(LEVEL_IDS.indexOf(next) + 1)}
          </a>
        </div>
        <section className="challenges__topic" aria-label={words.all}>
          <ol className="ruled">
            {LEVEL_IDS.map((id, i) => (
              <li key={id}>
                <a className="challenges__row" href={levelAddress(id)}>
                  <span>
                    <span className="quiet">{i + 1}</span> {words.titles[id]}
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
    </PageFrame>
  );
}
