import { type RefObject, useState } from 'react';
import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { useBrowserLayoutEffect } from '../ui/useBrowserLayoutEffect';
import { indexOfStep } from './figure-content';
import type { FigurePlayer } from './figure-player';
import { drawSheet, printPageForEachStep, stepsForOnePage, whilePrinting } from './print';
import { letProseDrive } from './prose';
import { fillSlide, hasPageForEachStep, isExportOfSlidev, letDeckDrive, slideOf } from './slides';

export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/**
 * The step most recently selected by scrolling. Used to ignore the duplicate notification that comes when a figure is
 * moved in the DOM.
 */
const scrolledTo = new WeakMap<FigurePlayer, string>();

/** Starts a player, which runs only while the element is on screen. Returns a function that stops it. */
export function playWhileVisible(player: FigurePlayer, element: Element): () => void {
  const sight = new IntersectionObserver((entries) => player.setSeen(entries[entries.length - 1].isIntersecting));
  sight.observe(element);
  player.autoplay();
  return () => {
    sight.disconnect();
    player.setSeen(false);
  };
}

/** Lets the page around a figure drive it, size it and print it. */
export function useHostPage(
  figure: RefObject<HTMLElement | null>,
  title: string | null,
  player: FigurePlayer,
  texts: ScenarioFigureTexts,
) {
  const [isOnSlide, setOnSlide] = useState(false);
  const [isSteppedByDeck, setSteppedByDeck] = useState(false);
  useBrowserLayoutEffect(() => {
    const element = figure.current as HTMLElement;
    const { host } = element.getRootNode() as ShadowRoot;
    const { play } = player.steps[0].scene.figure;
    const { steps } = player;
    const slide = slideOf(host);
    setOnSlide(slide !== null);
    host.toggleAttribute('data-raft-slide', slide !== null);

    // An audience sees a slide's story from its beginning.
    if (slide !== null) player.leavePoster();
    const stopPlaying = playWhileVisible(player, element);

    const sheet = element.querySelector('.figure__sheet') as HTMLElement;
    const draw = (...shown: typeof steps) => drawSheet(sheet, shown, steps, texts.stage);
    const print = (hasPages = false) => {
      if (player.isLive) return draw({ ...player.state().step, time: player.picture().time });
      if (play === 'still' || hasPageForEachStep(host)) return draw(player.state().step);
      draw(...(slide === null ? steps : stepsForOnePage(steps)));
      if (hasPages) printPageForEachStep(host, steps, draw);
    };
    if (isExportOfSlidev(host)) {
      sheet.classList.add('is-shown');
      print();
    }

    const ends = [
      letProseDrive({
        host,
        title,
        play: (id, isPressed) => {
          if (isPressed) player.setSeen(true);
          else if (scrolledTo.get(player) === id) return;
          else scrolledTo.set(player, id);
          const index = indexOfStep(steps, id);
          if (index < 0) console.warn(`Raftarium: ${texts.noStep(id, steps[steps.length - 1].number)}`);
          else if (isPressed || player.state().step !== steps[index]) player.playStep(index);
        },
      }),
      whilePrinting(host.ownerDocument.defaultView ?? window, print, () => {
        if (!isExportOfSlidev(host)) sheet.replaceChildren();
      }),
      slide && fillSlide(slide),
      slide && play === 'steps' ? letDeckDrive(host, player, () => setSteppedByDeck(true)) : null,
    ];
    return () => {
      for (const end of ends) end?.();
      stopPlaying();
    };
  }, [player, title, texts]);
  return { isOnSlide, isSteppedByDeck };
}
