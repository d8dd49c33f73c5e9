import '../../lecture/handout.css';
import { memo, Suspense } from 'react';
import { PrintedCuePicture, stillOfCue } from '../../lecture/PrintedCuePicture';
import type { LectureCue } from '../../lecture/plan/lecture-plan';

const WIDTH = 110;

/** The editor makes new cues with each key. A picture is drawn again only if it shows something else. */
export const ThumbnailPicture = memo(
  function ThumbnailPicture({ cue }: { readonly cue: LectureCue }) {
    return (
      <Suspense fallback={null}>
        <PrintedCuePicture cue={cue} still={stillOfCue(cue, [cue])} width={WIDTH} />
      </Suspense>
    );
  },
  ({ cue: a }, { cue: b }) => a.run === b.run && a.time === b.time && a.group === b.group && a.figure === b.figure,
);
