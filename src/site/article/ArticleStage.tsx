import { useMemo } from 'react';
import { stageHeightOf, USUAL_WIDTH } from '../../figure/figure-content';
import type { FigurePicture } from '../../figure/figure-player';
import type { Language } from '../../i18n';
import { figureTextsIn } from '../../i18n/figure-texts';
import { describeInLines } from '../../picture/stage/describe-marks';
import { StageDrawing } from '../../picture/stage/Stage';
import type { TextStep } from '../../steps/scenario-steps';
import { stillOfStep } from '../../steps/step-stage';
import { violationAt } from '../../steps/violation-at';

const WIDTHS = { narrow: 358, wide: USUAL_WIDTH };
/** The same breakpoint as in `article.css`. */
const NARROW = '(max-width: 599px)';

/** The tours put more labels between their rows than a typical figure does. */
function heightOf({ run, picture }: TextStep): number {
  const arrangement = picture?.arrangement ?? 'rows';
  return stageHeightOf(run.config.servers, arrangement) + (arrangement === 'rows' ? 90 : 20);
}

interface ArticleStageProps {
  readonly steps: readonly TextStep[];
  readonly language: Language;
  /** The current frame, while the figure plays. Otherwise the stage shows the last step. */
  readonly playing?: FigurePicture;
}

/** A still is drawn in both layouts so that CSS can pick one without any script. */
export function ArticleStage({ steps, language, playing }: ArticleStageProps) {
  const texts = figureTextsIn(language).stage;
  const still = useMemo(() => stillOfStep(steps[steps.length - 1], steps), [steps]);
  const description = useMemo(() => describeInLines(still, { texts }).join('. '), [still, texts]);
  const height = Math.max(...steps.map(heightOf));
  return Object.entries(WIDTHS).map(([form, width]) => {
    const picture = playing ?? still;
    const isDrawn = !playing || matchMedia(NARROW).matches === (form === 'narrow');
    return (
      <div
        key={form}
        className={`article__stage is-${form}`}
        style={{ aspectRatio: `${width} / ${height}` }}
        role="img"
        aria-label={description}
      >
        {isDrawn && (
          <StageDrawing
            key={playing ? 'playing' : 'still'}
            {...picture}
            size={{ width, height }}
            texts={texts}
            broken={violationAt(picture.trace, picture.time)}
          />
        )}
      </div>
    );
  });
}
