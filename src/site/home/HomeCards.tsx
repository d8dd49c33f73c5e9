import { useTexts } from '../../i18n';
import { Card, PlayFigure, TextFigure } from '../shell/Card';

/** The three cards: learn, play and teach. */
export function HomeCards() {
  const { cards, learn, games, teach } = useTexts().pages;
  return (
    <nav className="cards" aria-label={cards.label}>
      <Card href="#learn" title={learn} about={cards.learn}>
        <LearnFigure />
      </Card>
      <Card href="#games" title={games} about={cards.games}>
        <PlayFigure />
      </Card>
      <Card href="#teach" title={teach} about={cards.teach}>
        <TextFigure />
      </Card>
    </nav>
  );
}

/** Picture of a chapter: a caption above its steps. */
function LearnFigure() {
  return (
    <svg className="card__figure" viewBox="0 0 240 78" width="240" height="78" aria-hidden="true">
      <path className="card__line" d="M0 22H176M0 32H112" />
      <path className="card__done" d="M0 50H34M38 50H80M84 50H98" />
      <path className="card__rest" d="M98 50H128M132 50H152M156 50H186M190 50H214M216 50H240" />
    </svg>
  );
}
