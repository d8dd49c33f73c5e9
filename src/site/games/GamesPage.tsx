/** The section Play: free play, the puzzles, and one's own example. */
import './games.css';
import { PuzzleRow } from '../../activities/progress/PuzzleRow';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { Card, PlayFigure, TextFigure } from '../shell/Card';
import { PageShell } from '../shell/PageShell';

export function GamesPage() {
  const { pages } = useTexts();
  const { games } = useTexts(PROGRESS_TEXTS);
  usePageTitle(pages.titles.story(pages.games));
  return (
    <PageShell page="games">
      <main className="page-body games">
        <PageHeading>{pages.games}</PageHeading>
        <div className="games__cards">
          <Card href="#play" title={pages.play} about={games.play}>
            <PlayFigure />
          </Card>
          <Card href="#example" title={pages.example} about={games.example}>
            <TextFigure />
          </Card>
        </div>
        <section className="sections">
          <div>
            <h2>{pages.puzzles}</h2>
            <p className="quiet">{games.puzzles}</p>
          </div>
          <PuzzleRow />
        </section>
      </main>
    </PageShell>
  );
}
