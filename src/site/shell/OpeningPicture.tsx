import './opening-picture.css';
import type { ReactNode } from 'react';
import { OPENING_STEPS } from '../../content/thumbnail-steps';
import { useTexts } from '../../i18n';
import { LOOKUP, stepAddress } from '../../store/route';
import { Thumbnail } from '../../views/Thumbnail';
import { PART_THUMBNAILS } from './contents/part-thumbnails';

interface OpeningPictureProps {
  readonly page: keyof typeof OPENING_STEPS;
  /** The page's heading, and what it is about. */
  readonly children: ReactNode;
}

/** A page's introduction, next to a still picture whose caption links to a lesson on the same subject. */
export function OpeningPicture({ page, children }: OpeningPictureProps) {
  const step = OPENING_STEPS[page];
  return (
    <div className="opening">
      {children}
      <figure>
        <Thumbnail pictures={PART_THUMBNAILS} id={step} />
        <figcaption>
          <a href={stepAddress(step, LOOKUP)}>{useTexts().pages.openings[page]}</a>
        </figcaption>
      </figure>
    </div>
  );
}
