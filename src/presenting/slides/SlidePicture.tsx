import '../../activities/chapter/chapter.css';
import '../handout.css';
import './slides.css';
import { type ReactNode, type Ref, Suspense, useLayoutEffect, useRef } from 'react';
import { PrintedStepPicture, type StepStill } from '../PrintedStepPicture';
import { runningTitleOf, type SlideStep, stepNeedsFullWidth } from '../plan/lecture-plan';
import { SlideWords } from '../SlideWords';
import { TextSlide } from '../TextSlide';
import { isLongCaption } from './reveal-deck';

/** Slides are laid out at 640 × 360 and exported at this multiple of that size. */
export const SLIDE_PIXEL_RATIO = 3;

/** The width at which a picture is laid out, to match the live cluster that covers it in a deck. */
const WIDTH = 588;

/** Narrow enough that the logs go below the ring instead of beside it. */
const BARE_WIDTH = 500;

interface SlidePictureProps {
  readonly ref?: Ref<HTMLDivElement>;
  readonly step: SlideStep;
  readonly still: StepStill;
  /** Whether to draw only the picture, for a program that lays out the text itself. */
  readonly isBare?: boolean;
  readonly onDrawn?: () => void;
}

export function SlidePicture({ ref, step, still, isBare, onDrawn }: SlidePictureProps) {
  const section = runningTitleOf(step);
  const className = `slide-picture__title${step.storyTitle === undefined ? '' : ' is-of-story'}`;
  const title = section && section !== step.heading && <div className={className}>{section}</div>;
  if (step.heading !== undefined) {
    return (
      <div ref={ref} className="slide-picture">
        {title}
        <TextSlide step={step} />
        {onDrawn === undefined ? null : <OnRendered onDrawn={onDrawn} />}
      </div>
    );
  }
  return (
    <div
      ref={ref}
      className={`slide-picture${stepNeedsFullWidth(step) ? ' slide-picture--figure' : ''}${isBare ? ' slide-picture--bare' : ''}`}
    >
      <Suspense fallback={null}>
        <ScaledToFit>
          <PrintedStepPicture step={step} still={still} width={isBare ? BARE_WIDTH : WIDTH} />
        </ScaledToFit>
        <div
          className={`slide-picture__words column${isLongCaption(step) ? ' is-long' : ''}`}
          lang={step.voice?.language}
        >
          {title}
          <SlideWords step={step} />
          <small>{step.source?.text}</small>
        </div>
        {onDrawn === undefined ? null : <OnRendered onDrawn={onDrawn} />}
      </Suspense>
    </div>
  );
}

/** Scales a picture, which is laid out at a fixed size, to fit its box. */
function ScaledToFit({ children }: { readonly children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const inner = box.current?.firstElementChild;
    if (box.current === null || !(inner instanceof HTMLElement)) return;
    const { clientWidth, clientHeight } = box.current;
    const share = Math.min(clientWidth / inner.offsetWidth, clientHeight / inner.offsetHeight);
    inner.style.transform = `translate(-50%, -50%) scale(${share})`;
  });
  return (
    <div ref={box} className="slide-picture__stage">
      <div>{children}</div>
    </div>
  );
}

/** Calls `onDrawn` once its siblings have rendered. */
export function OnRendered({ onDrawn }: { readonly onDrawn: () => void }) {
  useLayoutEffect(() => {
    let isHere = true;
    // Preact runs effects even while a sibling is suspended, and then unmounts. The microtask waits for that.
    queueMicrotask(() => {
      if (isHere) onDrawn();
    });
    return () => {
      isHere = false;
    };
  }, [onDrawn]);
  return null;
}
