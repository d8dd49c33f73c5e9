import './contents.css';
import type { ReactNode } from 'react';
import { Icon } from '../../../ui';
import { Thumbnail, type ThumbnailProps } from '../../../views/Thumbnail';

interface PictureCardProps extends ThumbnailProps {
  readonly href: string;
  readonly heading?: 'h2' | 'h3';
  readonly number?: number;
  readonly title: string;
  /** A short note beside the title. If `isDone`, a check mark takes its place on screen. */
  readonly mark?: string | undefined;
  readonly isDone?: boolean;
  readonly children: ReactNode;
}

export function PictureCard(props: PictureCardProps) {
  const { href, heading: Heading = 'h3', number, title, mark, isDone, children, ...thumbnail } = props;
  return (
    <a className="contents__part" href={href}>
      <Thumbnail {...thumbnail} />
      <Heading className="voice">
        <span className="quiet">{number}</span> {title}
      </Heading>
      <span className="contents__mark">
        {isDone && <Icon name="check" size={18} />}
        <span className={isDone ? 'unseen' : undefined}>{mark}</span>
      </span>
      <p>{children}</p>
    </a>
  );
}
