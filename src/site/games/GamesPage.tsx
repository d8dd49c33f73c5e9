/** The Play section, which lists everything that the reader can experiment with or solve. */
import './games.css';
import { useProgressValue } from '../../activities/progress/progress-store';
import { puzzleStatusOf } from '../../activities/progress/solved-puzzles';
import { PUZZLES, type PuzzleId, puzzlePremiseOf, puzzleTitleOf } from '../../content/puzzles';
import { createLazyCache, PROGRESS_TEXTS, PUZZLE_TEXTS, useTexts } from '../../i18n';
import { ALGORITHM_START_ADDRESS, puzzleAddress } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PictureCard } from '../shell/contents/PictureCard';
import { PART_THUMBNAILS } from '../shell/contents/Thumbnail';
import { PageShell } from '../shell/PageShell';

const PUZZLE_THUMBNAILS = createLazyCache(async (language, id = '') =>
  (await import('./load-puzzle-thumbnail')).loadPuzzleThumbnail(language, id),
);

export function GamesPage() {
  const { app, pages } = useTexts();
  const { games } = useTexts(PROGRESS_TEXTS);
  usePageTitle(pages.titles.story(pages.games));
  return (
    <PageShell page="games" className="contents-page">
      <main className="page-body contents games">
        <div className="contents__head">
          <div className="intro">
            <PageHeading>{pages.games}</PageHeading>
            <p>{games.about}</p>
          </div>
          <a className="button button--primary" href="#play">
            {games.open}
          </a>
        </div>
        <div className="contents__tour games__tools">
          <PictureCard href="#play" pictures={PART_THUMBNAILS} id="tour/five" heading="h2" title={pages.play}>
            {games.play}
          </PictureCard>
          <PictureCard
            href={ALGORITHM_START_ADDRESS}
            pictures={PART_THUMBNAILS}
            id="tour-2/repair"
            heading="h2"
            title={app.tools.names.algorithm}
          >
            {pages.cards.algorithm}
          </PictureCard>
          <PictureCard
            href="#failures"
            pictures={PART_THUMBNAILS}
            id="tour-2/on-majority"
            heading="h2"
            title={pages.failures}
          >
            {games.failures}
          </PictureCard>
          <PictureCard href="#levels" pictures={PART_THUMBNAILS} id="tour/raft" heading="h2" title={games.levels.title}>
            {games.levels.about}
          </PictureCard>
          <PictureCard
            href="#challenges"
            pictures={PART_THUMBNAILS}
            id="tour-2/longest"
            heading="h2"
            title={games.challenges.title}
          >
            {games.challenges.about}
          </PictureCard>
          <PictureCard href="#example" pictures={PART_THUMBNAILS} id="tour/lacks" heading="h2" title={pages.example}>
            {games.example}
          </PictureCard>
        </div>
        <section className="contents__tour">
          <header className="contents__tile">
            <p>{games.order}</p>
            <h2 className="voice">{pages.puzzles}</h2>
            <p>{games.puzzles}</p>
          </header>
          {PUZZLES.map(({ id }, i) => (
            <PuzzleCard key={id} id={id} number={i + 1} />
          ))}
        </section>
      </main>
    </PageShell>
  );
}

function PuzzleCard({ id, number }: { readonly id: PuzzleId; readonly number: number }) {
  const text = useTexts(PUZZLE_TEXTS)[id];
  const { statuses } = useTexts(PROGRESS_TEXTS).games;
  const status = useProgressValue(() => puzzleStatusOf(id));
  return (
    <PictureCard
      href={puzzleAddress({ puzzle: id })}
      pictures={PUZZLE_THUMBNAILS}
      id={id}
      number={number}
      title={puzzleTitleOf(text)}
      mark={status && statuses[status]}
      isDone={status === 'solved'}
    >
      {puzzlePremiseOf(text)}
    </PictureCard>
  );
}
