import './opening-picture.css';
import type { ReactNode } from 'react';
import type { ChapterStepRef } from '../../content/faq/faq-types';
import { useTexts } from '../../i18n';
import { lookupAddress } from '../../store/texts/listed-chapters';
import { StepStill } from './StepStill';

/** The step of a tour that each page opens with. */
const OPENING_STEPS = {
  lab: { chapter: 'tour', stepId: 'split' },
  questions: { chapter: 'tour', stepId: 'two-leaders' },
} as const satisfies Record<string, ChapterStepRef>;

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
        <div className="opening__stage" inert>
          <StepStill {...step} />
        </div>
        <figcaption>
          <a href={lookupAddress(step)}>{useTexts().pages.openings[page]}</a>
        </figcaption>
      </figure>
    </div>
  );
}
