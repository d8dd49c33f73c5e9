import '../../presenting/handout.css';
import { memo, Suspense } from 'react';
import { PrintedStepPicture, stillOfSlide } from '../../presenting/PrintedStepPicture';
import type { SlideStep } from '../../presenting/plan/lecture-plan';

const WIDTH = 110;

/** The editor creates new steps on every keystroke, so a picture is only redrawn if what it shows has changed. */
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
