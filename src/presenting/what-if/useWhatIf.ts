import type { Run } from '../../engine/sim';
import { LECTURE_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { useLectureSession, useLectureState, useNarratedSlideStep } from '../lecture-hooks';
import { captionOfMoment } from './moment-caption';
import { momentsOf, takesMoves } from './what-if';

/** The latest consequence of the instructor's change. Null while the slide is unchanged. */
export function useWhatIf() {
  const texts = useTexts(LECTURE_TEXTS).whatIf;
  const slide = useNarratedSlideStep();
  const { steps } = useLectureSession().plan;
  const { improvised } = useLectureState();
  const { run, trace } = useAppState(({ session }) => session);
  const moments = improvised && takesMoves(trace) ? momentsOf(run as Run, slide, steps) : [];
  const moment = useAppState(({ playback }) => moments.findLast(({ at }) => at <= playback.time));
  const isPast = useAppState(({ playback }) => playback.playing);
  if (!improvised) return null;
  return {
    caption: moment ? captionOfMoment(moment, slide, texts) : '',
    isPast,
    since: moment && moment !== moments[0] ? moment.at : undefined,
    until: moments.at(-1)?.at,
  };
}
