/** Downloads of a lecture: slides for PowerPoint or reveal.js, pictures for other programs, and a video. */

import { useRef, useState } from 'react';
import { DOWNLOAD_TEXTS, LISTING_TEXTS, useTexts } from '../../i18n';
import { describeInLines } from '../../picture/stage/describe-marks';
import { showsStage } from '../../steps/step';
import { publicPageUrl } from '../../store/address/public-url';
import { canEncodeVideo, renderVideo, type VideoJob } from '../../tools/export/render-video';
import { useExportJob } from '../../tools/export/useExportJob';
import { VIDEO_FRAME_MS } from '../../tools/export/video-frame-times';
import { Button, Checkbox } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { type StepStill, stillOfSlide } from '../PrintedStepPicture';
import { type LecturePlan, type SlideStep, stepNeedsFullWidth, withSpeechInCaption } from '../plan/lecture-plan';
import { pngOfElement } from '../slides/element-to-png';
import { lectureVideoClipsOf } from '../slides/lecture-video-clips';
import { listingSlidesOf } from '../slides/listing-slides';
import type { DeckSlide } from '../slides/powerpoint';
import { withoutAnyNotes } from '../slides/reveal-deck';
import { SLIDE_PIXEL_RATIO, SlidePicture } from '../slides/SlidePicture';
import { zipRevealDeck, zipSlideImages } from '../slides/zip-slides';

type Download = 'powerpoint' | 'slides' | 'pictures' | 'film';

interface Shot {
  readonly step: SlideStep;
  readonly still: StepStill;
  readonly isBare?: boolean;
  readonly done: () => void;
}

/** The size at which the video's frames are laid out. The video is `FILM_SCALE` times as large. */
const FILM = { width: 960, height: 540 };
const FILM_SCALE = 2;

/** The scale for pictures exported without a caption. A cluster's is 1760 pixels wide and fills about half a slide. */
const BARE_SCALE = 4;

/** How long to wait before capturing a diagram, in milliseconds. Diagrams measure their container before they draw. */
const SETTLED = 40;

/** Every slide is drawn in the page and held in memory until the file is made. */
const MAX_POWERPOINT_SLIDES = 400;

interface SlideDownloadsProps {
  readonly plan: LecturePlan;
  /** The files' name, without an extension. */
  readonly name: string;
  readonly hasOurNotes: boolean;
}

/** The first slide on which something has happened. */
export function SlidePreview({ plan: { steps } }: { readonly plan: LecturePlan }) {
  const step = steps.find((one) => showsStage(one) && one.time > steps[0].time) ?? steps.at(0);
  return step && <SlidePicture step={step} still={stillOfSlide(step, steps)} />;
}

export function SlideDownloads({ plan: lecture, name, hasOurNotes }: SlideDownloadsProps) {
  const all = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const studio = useRef<HTMLDivElement>(null);
  const [shot, setShot] = useState<Shot | null>(null);
  const [said, say] = useState('');
  const [count, setCount] = useState('');
  // Slides are often posted online, and an instructor's own notes may be private.
  const [withNotes, setWithNotes] = useState(hasOurNotes);
  const aboutNotes = withNotes ? texts.hasNotes : texts.hasNoNotes;
  const [isWhole, setWhole] = useState(false);
  const hasMinorSteps = lecture.steps.some(({ isMinor }) => isMinor);
  const { running, start, cancel } = useExportJob<Download>();
  const isBusy = running !== null;
  const draw = async (parts: Omit<Shot, 'done'>, scale = SLIDE_PIXEL_RATIO) => {
    await new Promise<void>((done) => setShot({ ...parts, done }));
    if (stepNeedsFullWidth(parts.step)) await new Promise((done) => setTimeout(done, SETTLED));
    if (studio.current === null) throw new Error('The page was left.');
    return pngOfElement(studio.current, scale);
  };
  const film = async ({ steps }: LecturePlan, progress: VideoJob['progress']) => {
    const shots = lectureVideoClipsOf(steps);
    const frames = shots.flatMap(({ frames }, i) => Array<number>(frames).fill(i));
    let drawn: { readonly shot: number; readonly picture: Uint8Array } | null = null;
    const made = await renderVideo({
      ...FILM,
      count: frames.length,
      frame: async (n) => {
        const shot = frames[n];
        if (drawn?.shot !== shot) {
          const { step, motion } = shots[shot];
          drawn = { shot, picture: await draw({ step, still: stillOfSlide(step, steps, motion) }, FILM_SCALE) };
        }
        return drawn.picture;
      },
      progress,
    });
    if (made !== null) downloadBlobWithSafeName(made.blob, name, made.ending);
    say(made === null ? '' : made.ending.endsWith('zip') ? texts.framesMade(VIDEO_FRAME_MS) : texts.filmMade);
  };
  const descriptionOf = (step: SlideStep, still: StepStill) => {
    if (!showsStage(step)) return step.name;
    return describeInLines(still, { texts: all.stage }).join(' ');
  };
  const powerPoint = async ({ title, steps }: LecturePlan) => {
    const [{ powerPointOf }, { deckStepsOf, liveUrlOf }] = await Promise.all([
      import('../slides/powerpoint'),
      import('../slides/deck-steps'),
    ]);
    const site = publicPageUrl();
    const chosen = deckStepsOf(steps, isWhole);
    if (chosen.length > MAX_POWERPOINT_SLIDES) return say(texts.tooManySlides(MAX_POWERPOINT_SLIDES, chosen.length));
    const slides: DeckSlide[] = [];
    for (const { step, among, number } of chosen) {
      setCount(texts.making(slides.length + 1, chosen.length));
      const still = stillOfSlide(step, among);
      const png =
        step.heading === undefined && !step.hasNoCluster ? await draw({ step, still, isBare: true }, BARE_SCALE) : null;
      const picture = png && { png, description: descriptionOf(step, still) };
      slides.push({ step, number, picture, url: site && liveUrlOf(step, steps, site) });
    }
    const file = await powerPointOf(slides, {
      title,
      language: all.language,
      withNotes,
      linkLabel: texts.liveLink,
    });
    downloadBlobWithSafeName(new Blob([file as BlobPart]), name, 'pptx');
    say(`${texts.powerPointMade} ${aboutNotes}`);
  };
  const make = async (what: Download, progress: VideoJob['progress']) => {
    if (what === 'film') return film({ ...lecture, steps: lecture.steps.map(withSpeechInCaption) }, progress);
    const listing = listingSlidesOf(lecture, await LISTING_TEXTS.load(all.language));
    const plan = { ...lecture, steps: [...lecture.steps, ...listing] };
    if (what === 'powerpoint') return powerPoint(plan);
    const pictures: Uint8Array[] = [];
    for (const [i, step] of plan.steps.entries()) {
      setCount(texts.making(i + 1, plan.steps.length));
      pictures.push(await draw({ step, still: stillOfSlide(step, plan.steps) }));
    }
    const deck =
      what === 'slides' ? await zipRevealDeck(withNotes ? plan : withoutAnyNotes(plan), pictures, all.language) : null;
    const zip = deck?.zip ?? zipSlideImages(pictures);
    downloadBlobWithSafeName(new Blob([zip as BlobPart], { type: 'application/zip' }), name, `${what}.zip`);
    say(deck === null ? texts.picturesMade : `${deck.isLive ? texts.slidesMade : texts.slidesStill} ${aboutNotes}`);
  };
  const begin = (what: Download) => {
    if (isBusy) return;
    say('');
    setCount('');
    const fail = () => say(texts.notMade);
    void start(what, (progress) => make(what, progress), fail);
  };
  return (
    <section className="download">
      <div className="wrap">
        <Button variant="primary" aria-disabled={isBusy} onClick={() => begin('powerpoint')}>
          PowerPoint
        </Button>
        <Button aria-disabled={isBusy} onClick={() => begin('slides')}>
          reveal.js
        </Button>
        <Button aria-disabled={isBusy} onClick={() => begin('pictures')}>
          {texts.pictures}
        </Button>
        {running?.kind === 'film' ? (
          <Button onClick={cancel}>{texts.cancel}</Button>
        ) : (
          <Button aria-disabled={isBusy} onClick={() => begin('film')}>
            {canEncodeVideo() ? texts.film : texts.frames}
          </Button>
        )}
      </div>
      <div className="download__choices">
        <Checkbox label={texts.speakerNotes} checked={withNotes} onChange={setWithNotes} />
        {hasMinorSteps && <Checkbox label={texts.allSteps} checked={isWhole} onChange={setWhole} />}
      </div>
      {/* The count isn't announced, or a screen reader would still be reading it long after the file was ready. */}
      {running === null ? (
        said === '' && <p>{texts.slidesAbout(isWhole || !hasMinorSteps)}</p>
      ) : (
        <p>{running.kind === 'film' ? texts.filming(Math.round(running.part * 100)) : count}</p>
      )}
      <p role="status">{said}</p>
      {shot === null ? null : (
        <div aria-hidden="true" inert>
          <SlidePicture ref={studio} step={shot.step} still={shot.still} isBare={shot.isBare} onDrawn={shot.done} />
        </div>
      )}
    </section>
  );
}
