import { memo, useMemo, useSyncExternalStore } from 'react';
import { USUAL_WIDTH } from '../../figure/figure-content';
import type { Language } from '../../i18n';
import { figureTextsIn } from '../../i18n/figure-texts';
import type { Size } from '../../picture/primitives/geometry';
import { describeInLines } from '../../picture/stage/describe-marks';
import { StageDrawing, type StageProps } from '../../picture/stage/Stage';
import type { StageMoment } from '../../picture/stage/stage-view';
import { violationAt } from '../../steps/violation-at';
import { onWindowResize } from '../../ui/on-window-resize';

const WIDTHS = { narrow: 358, wide: USUAL_WIDTH };

/** The same breakpoint as in `article.css`. */
const currentForm = () => (matchMedia('(max-width: 599px)').matches ? 'narrow' : 'wide');

interface ArticleStageProps extends Pick<StageProps, 'onSelect'> {
  /** The static picture, which is drawn when there's no `moving` one. Screen readers get a description of it. */
  readonly still: StageMoment;
  readonly moving?: Omit<StageProps, 'texts'>;
  readonly height: number;
  readonly language: Language;
}

/**
 * Renders the static picture in both layouts so that CSS can pick one without JavaScript. Only the visible layout
 * animates.
 */
export function ArticleStage({ still, moving, height, language, onSelect }: ArticleStageProps) {
  const texts = figureTextsIn(language).stage;
  const visible = useSyncExternalStore(onWindowResize, currentForm, () => 'wide');
  const description = useMemo(() => describeInLines(still, { texts }).join(' '), [still, texts]);
  const shared = { height, texts, onSelect };
  return Object.entries(WIDTHS).map(([form, width]) => (
    <div
      key={form}
      className={`article__stage is-${form}`}
      style={{ aspectRatio: `${width} / ${height}` }}
      {...(!onSelect && { role: 'img', 'aria-label': description })}
    >
      <Drawing {...shared} width={width} picture={moving && form === visible ? moving : still} />
    </div>
  ));
}

type DrawingProps = Size & Pick<StageProps, 'texts' | 'onSelect'> & { readonly picture: Omit<StageProps, 'texts'> };

const Drawing = memo(({ picture, width, height, ...props }: DrawingProps) => (
  <StageDrawing {...picture} {...props} size={{ width, height }} broken={violationAt(picture.trace, picture.time)} />
));
