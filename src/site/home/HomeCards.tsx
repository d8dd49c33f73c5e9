import type { ReactNode } from 'react';
import { LESSON_COUNTS } from '../../content/lesson-counts';
import { useTexts } from '../../i18n';
import { ServerBadge } from '../../picture/marks/badges';
import { Icon } from '../../ui';

/** The three cards: learn, play and teach. */
export function HomeCards() {
  const { label, learn, play, teach } = useTexts().pages.cards;
  return (
    <nav className="cards" aria-label={label}>
      <Card href="#learn" title={learn.title} about={learn.about(LESSON_COUNTS.chapters, LESSON_COUNTS.challenges)}>
        <LearnFigure />
      </Card>
      <Card href="#play" {...play}>
        <PlayFigure />
      </Card>
      <Card href="#teach" {...teach}>
        <TeachFigure />
      </Card>
    </nav>
  );
}

interface CardProps {
  readonly href: string;
  readonly title: string;
  readonly about: string;
  readonly children: ReactNode;
}

function Card({ href, title, about, children }: CardProps) {
  return (
    <a className="card" href={href}>
      <h2>
        {title}
        <Icon name="next" />
      </h2>
      <p>{about}</p>
      {children}
    </a>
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

/** Picture of a split brain: two leaders with a cut between them. */
function PlayFigure() {
  return (
    <svg className="card__figure" viewBox="0 0 176 78" width="176" height="78" aria-hidden="true">
      <g transform="scale(1.5)">
        <ServerBadge look="leader" term={1} x={17} y={17} />
        <ServerBadge look="follower" term={1} x={17} y={42} />
        <ServerBadge look="leader" term={2} x={101} y={29} />
        <ServerBadge look="follower" term={2} x={70} y={13} />
        <ServerBadge look="follower" term={2} x={70} y={42} />
      </g>
      <path className="stage-line is-cut" d="M66 4V74" />
    </svg>
  );
}

/** Picture of a scenario: lines of text become servers. */
function TeachFigure() {
  return (
    <svg className="card__figure" viewBox="0 0 240 78" width="240" height="78" aria-hidden="true">
      {['S1: 1 1', 'S2: 1 2', 'S3: 1 2'].map((line, i) => (
        <text key={line} className="card__code" y={22 + 21 * i}>
          {line}
        </text>
      ))}
      <path className="card__line" d="M78 39H112M105 33L112 39L105 45" />
      <rect className="card__line" x="126" y="2" width="112" height="74" rx="6" />
      <g transform="scale(1.5)">
        <ServerBadge look="leader" term={1} x={121} y={21} />
        <ServerBadge look="follower" term={1} x={104} y={38} />
        <ServerBadge look="follower" term={1} x={138} y={38} />
      </g>
    </svg>
  );
}
