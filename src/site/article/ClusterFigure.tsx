import { useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { ShadowFigure } from '../../figure/ShadowFigure';
import { figureTextsIn } from '../../i18n/figure-texts';
import type { TextStep } from '../../steps/scenario-steps';
import { ArticleStage } from './ArticleStage';
import type { ArticleFigureProps } from './figure-props';

/** The live cluster that bloggers embed. A still holds its place until the reader starts it. */
export function ClusterFigure({
  poster,
  caption,
  language,
  words,
}: ArticleFigureProps & { readonly poster: readonly TextStep[] }) {
  const box = useRef<HTMLDivElement>(null);
  const [isStarted, setStarted] = useState(false);
  const start = () => {
    // The button is about to disappear, and Tab should continue into the cluster's controls.
    box.current?.focus({ preventScroll: true });
    setStarted(true);
  };
  return (
    <>
      <div className="article__cluster" ref={box} tabIndex={-1}>
        {isStarted ? (
          <ShadowFigure
            className="article__live"
            text={'servers 5\nfigure live'}
            texts={figureTextsIn(language)}
            portal={createPortal}
          />
        ) : (
          <>
            <ArticleStage steps={poster} language={language} />
            <button type="button" className="button button--primary" onClick={start}>
              {words.start}
            </button>
          </>
        )}
      </div>
      <figcaption>{caption}</figcaption>
    </>
  );
}
