import '../../presenting/handout.css';
import { memo, Suspense } from 'react';
import { PrintedStepPicture, stillOfSlide } from '../../presenting/PrintedStepPicture';
import type { SlideStep } from '../../presenting/plan/lecture-plan';

const WIDTH = 110;

/** The editor makes new steps with each key. A picture is drawn again only if it shows something else. */
export const ThumbnailPicture = memo(
  function ThumbnailPicture({ step }: { readonly step: SlideStep }) {
    return (
      <Suspense fallback={null}>
        <PrintedStepPicture step={step} still={stillOfSlide(step, [step])} width={WIDTH} />
      </Suspense>
    );
  },
  ({ step: a }, { step: b }) => a.run === b.run && a.time === b.time && a.group === b.group && a.figure === b.figure,
);
