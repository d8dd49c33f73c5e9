/** A link to a page, with a line about it and a small figure. */
import type { ReactNode } from 'react';
import { ServerBadge } from '../../picture/marks/badges';
import { Icon } from '../../ui';

interface CardProps {
  readonly href: string;
  readonly title: string;
  readonly about: string;
  readonly children: ReactNode;
}

export function Card({ href, title, about, children }: CardProps) {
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

/** The illustration of a split brain, which is two leaders with a partition between them. */
export function PlayFigure() {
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

/** The illustration of a scenario, in which lines of text become servers. */
export function TextFigure() {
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
