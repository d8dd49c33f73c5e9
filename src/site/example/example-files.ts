/** An example as a file for places without scripts. It is dark on light, as most of them are. */
import type { Lesson } from '../../engine/scenario-text';
import type { AnyRun, Microseconds } from '../../engine/sim';
import { drawFrames, drawStills } from '../../figure/draw-stills';
import { stepsOfFigure, stillOfFigure } from '../../figure/figure-content';
import { framesOfFigure } from '../../figure/figure-film';
import type { StageTexts } from '../../picture/stage/stage-types';
import { renderGif } from '../../tools/export/render-gif';
import { renderVideo } from '../../tools/export/render-video';
import { svgToPng } from '../../tools/export/svg-file';

export type ExampleFormat = 'png' | 'gif' | 'video';

interface ExampleFileOptions {
  readonly texts: StageTexts;
  /** A PNG shows the step that stands at this instant. */
  readonly time: Microseconds;
  readonly run: AnyRun;
  /** Returns false to cancel. */
  progress(part: number): boolean;
}

/** A GIF is large for what it shows, so it has fewer frames and pixels. */
const FILMS = { gif: { frameMs: 80, scale: 1.5 }, video: { frameMs: 40, scale: 2 } };

/** Null if cancelled. */
export async function exampleFile(
  lesson: Lesson,
  format: ExampleFormat,
  { texts, run, time, progress }: ExampleFileOptions,
): Promise<{ readonly blob: Blob; readonly ending: string } | null> {
  const look = { texts, theme: 'light', hasBackground: true } as const;
  if (format === 'png') {
    const steps = stepsOfFigure(lesson);
    const shown = steps.findLast((step) => step.run === run && step.time <= time) ?? steps[0];
    const { svg, width, height } = drawStills([stillOfFigure(shown, steps, texts)], look);
    const blob = await svgToPng(svg, width, height, 2);
    if (blob === null) throw new Error('The browser has drawn nothing.');
    return { blob, ending: 'png' };
  }
  const frames = framesOfFigure(lesson, FILMS[format].frameMs, texts);
  const { frame, ...size } = drawFrames(frames, look);
  const job = { ...size, ...FILMS[format], count: frames.length, frame: async (n: number) => frame(n), progress };
  if (format === 'video') return renderVideo(job);
  const blob = await renderGif(job);
  return blob && { blob, ending: 'gif' };
}
