import { useInView } from 'framer-motion';
import { useRef } from 'react';
import type { SlideStep } from '../../presenting/plan/lecture-plan';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { ThumbnailPicture } from './ThumbnailPicture';

/** A small picture of a step. It's only drawn once it scrolls into view, because a lecture may have 200 steps. */
export function StepThumbnail({ step }: { readonly step: SlideStep | null | undefined }) {
  const box = useRef<HTMLDivElement>(null);
  const isSeen = useInView(box, { once: true, margin: '300px' });
  return (
    <div ref={box} className="editor__thumbnail" aria-hidden="true" inert>
      {step?.heading !== undefined ? (
        <b>{step.name}</b>
      ) : step && isSeen ? (
        <LoadBoundary>
          <ThumbnailPicture step={step} />
        </LoadBoundary>
      ) : null}
    </div>
  );
}
