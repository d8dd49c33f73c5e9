import { useTexts } from '../../i18n';
import { ALGORITHM_START_ADDRESS } from '../../store/route';
import { Card, PlayFigure, TextFigure } from '../shell/Card';

export function HomeCards() {
  const { cards, learn, practice, teach } = useTexts().pages;
  return (
    <nav className="cards" aria-label={cards.label}>
      <Card href="#learn" title={learn} about={cards.learn}>
        <LearnFigure />
      </Card>
      <Card href="#practice" title={practice} about={cards.practice}>
        <PlayFigure />
      </Card>
      <Card href={ALGORITHM_START_ADDRESS} title={cards.algorithmTitle} about={cards.algorithm}>
        <CodeFigure />
      </Card>
      <Card href="#teach" title={teach} about={cards.teach}>
        <TextFigure />
      </Card>
    </nav>
  );
}

/** The illustration of a chapter, which is a caption above a row of steps. */
function LearnFigure() {
  return (
    <svg className="card__figure" viewBox="0 0 240 78" width="240" height="78" aria-hidden="true">
      <path className="card__line" d="M0 22H176M0 32H112" />
      <path className="card__done" d="M0 50H34M38 50H80M84 50H98" />
      <path className="card__rest" d="M98 50H128M132 50H152M156 50H186M190 50H214M216 50H240" />
    </svg>
  );
}

/** The illustration of the Algorithm pane, which is lines of code with one highlighted. */
function CodeFigure() {
  return (
    <svg className="card__figure" viewBox="0 0 240 78" width="240" height="78" aria-hidden="true">
      <path className="card__rest" d="M0 10H96M16 24H168M16 54H140M16 68H104" />
      <path className="card__done" d="M16 39H184" />
      <path className="card__line" d="M0 34L7 39L0 44" />
    </svg>
  );
}
