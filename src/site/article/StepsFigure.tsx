import { useEffect, useReducer, useState } from 'react';
import { playerOf } from '../../figure/FigureView';
import type { FigurePlayer } from '../../figure/figure-player';
import { figureTextsIn } from '../../i18n/figure-texts';
import type { TextStep } from '../../steps/scenario-steps';
import { ruleOffNoteOf } from '../../steps/step-stage';
import { ArticleStage } from './ArticleStage';
import type { ArticleFigureProps } from './figure-props';

/** Shows the last of its steps, and plays through all of them once when the reader asks. */
export function StepsFigure({
  steps,
  caption,
  language,
  words,
}: ArticleFigureProps & { readonly steps: readonly TextStep[] }) {
  const [player, setPlayer] = useState<FigurePlayer | null>(null);
  const [, redraw] = useReducer((frames: number) => frames + 1, 0);
  useEffect(() => {
    if (player === null) return;
    let reached = 0;
    const unsubscribe = player.subscribe(() => {
      const { index } = player.state();
      // The player loops, so going back means that it has finished.
      if (index < reached) setPlayer(null);
      reached = index;
      redraw();
    });
    player.setSeen(true);
    player.setLooping(true);
    return () => {
      unsubscribe();
      player.setLooping(false);
    };
  }, [player]);
  const state = player?.state();
  const ruleOff = ruleOffNoteOf(steps[steps.length - 1], figureTextsIn(language).stage);
  const longest = steps.map(({ sentence }) => sentence.text).reduce((a, b) => (b.length > a.length ? b : a));
  return (
    <>
      {ruleOff && <p className="article__off">{ruleOff}</p>}
      <ArticleStage steps={steps} language={language} playing={player?.picture()} />
      <figcaption>
        <button
          type="button"
          className="button"
          onClick={() => (player ? player.setLooping(!state?.isLooping) : setPlayer(playerOf(steps)))}
        >
          {state?.isLooping ? words.pause : words.play}
        </button>
        <span className="article__caption" data-longest={longest}>
          <span className={state && 'is-replaced'}>{caption}</span>
          <span aria-live="polite">{state?.step.sentence.text}</span>
        </span>
      </figcaption>
    </>
  );
}
