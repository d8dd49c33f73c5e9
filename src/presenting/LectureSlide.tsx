import { type PointerEvent, type ReactNode, type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { ChapterFigures } from '../activities/chapter/ChapterFigures';
import { hiddenAfterTakeOver } from '../activities/reader/take-over';
import { lastActionTime, movesOf } from '../engine/sim';
import { BOARD_TEXTS, EDITOR_TEXTS, type Language, LECTURE_TEXTS, useTexts } from '../i18n';
import { polylinePath } from '../picture/primitives/polyline';
import type { StageView } from '../picture/stage/stage-view';
import { UnbrokenNumbers } from '../steps/SentenceText';
import { showsStage } from '../steps/step';
import { longestLogUntil, pictureOfRun, viewOfStep } from '../steps/step-stage';
import { useAppState } from '../store';
import { lazyComponent } from '../store/loading/lazy-component';
import { Button, Icon, IconButton, useSize } from '../ui';
import { announceRef } from '../ui/announcer';
import { BudgetNote } from '../views/BudgetNote';
import { DisabledRulesNote } from '../views/DisabledRulesNote';
import { LiveStage } from '../views/LiveStage';
import { CurrentViolationBadge } from '../views/safety/CurrentViolationBadge';
import { LazyHeadline } from '../views/why/LazyExplanationPane';
import { AskClassButtons, ClassPoll } from './ClassPoll';
import {
  useIsQuestionOpenOnSlide,
  useLectureSession,
  useLectureState,
  useNarratedSlideStep,
  useStepOfShownCaption,
} from './lecture-hooks';
import { type PenStroke, SLIDE_UNITS, slidePointUnderPointer } from './overlay-state';
import { runningTitleOf, type SlideStep } from './plan/lecture-plan';
import { SlideFooter } from './SlideFooter';
import { SlideLines, SlideTask, SlideWords } from './SlideWords';
import { TextSlide } from './TextSlide';
import { isMagnified, useMagnifiedSlide } from './useMagnifiedSlide';
import { WhatIfAnswers, WhatIfStage } from './WhatIf';
import { useWhatIf } from './what-if/useWhatIf';
import { takesMoves } from './what-if/what-if';

/** Load these before a lecture starts, so that the first slide is complete and interactive right away. */
export const loadSlideTexts = (language: Language) =>
  Promise.all([LECTURE_TEXTS.load(language), BOARD_TEXTS.load(language), EDITOR_TEXTS.load(language)]);

/** The slide is laid out at this size and then scaled to the screen. */
const WIDTH = 1090;
const HEIGHT = 613;
/** The slide can grow this tall to fill a 4:3 screen. */
const HEIGHT_MOST = 818;
/** Only windows narrower than this can use the single-column phone layout. */
const NARROW = 640;
/** The smallest readable scale. Below it, a narrow window switches to the phone layout. */
const ZOOM_LEAST = 0.47;

/** The audience's view: stage, caption, logs and steps. The presenter view contains a smaller copy. */
export function LectureSlide({ quiet = false }: { readonly quiet?: boolean }) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const zoom = size === null ? 0 : Math.min(size.width / WIDTH, size.height / HEIGHT);
  const height = size === null || quiet ? HEIGHT : Math.min(HEIGHT_MOST, Math.floor(size.height / zoom));
  const words = useTexts(LECTURE_TEXTS);
  const isZoomedIn = !quiet && size !== null && zoom > 0 && isMagnified();
  const isNarrow = isZoomedIn || (!quiet && size !== null && size.width < NARROW && zoom < ZOOM_LEAST);
  useMagnifiedSlide(box, isZoomedIn, useNarratedSlideStep());
  return (
    <div ref={box} className="lecture__box">
      {zoom === 0 ? null : isNarrow ? (
        <section className={`slide slide--narrow${isZoomedIn ? ' is-magnified' : ''}`} aria-label={words.picture}>
          <Contents quiet={quiet} />
          <StepButtons />
        </section>
      ) : (
        <>
          <section className="slide" style={{ width: WIDTH, height, zoom }} aria-label={words.picture}>
            <Contents quiet={quiet} />
          </section>
          {quiet ? null : <EdgeStepButtons />}
        </>
      )}
    </div>
  );
}

/** Previous and next buttons for phones, which have no keyboard. */
function StepButtons() {
  const { controls } = useLectureSession();
  const { actions } = useTexts(LECTURE_TEXTS);
  const labels = useNarratedSlideStep().voice?.labels;
  return (
    <div className="slide__steps">
      <Button icon={<Icon name="previous" />} onClick={controls.back}>
        {labels?.back ?? actions.slideBack.label}
      </Button>
      <Button variant="primary" icon={<Icon name="next" />} onClick={controls.next}>
        {labels?.next ?? actions.slideNext.label}
      </Button>
    </div>
  );
}

/** Previous and next buttons on either side of the slide, for tablets and for phones in landscape. */
function EdgeStepButtons() {
  const { controls } = useLectureSession();
  const { actions } = useTexts(LECTURE_TEXTS);
  return (
    <div className="lecture__thumbs">
      <IconButton
        label={actions.slideBack.label}
        icon={<Icon name="previous" />}
        variant="outline"
        onClick={controls.back}
      />
      <IconButton
        label={actions.slideNext.label}
        icon={<Icon name="next" />}
        variant="primary"
        onClick={controls.next}
      />
    </div>
  );
}

function Contents({ quiet }: { readonly quiet: boolean }) {
  const { plan } = useLectureSession();
  const step = plan.steps[useLectureState().place.index];
  const { picture = pictureOfRun(step.run), lines } = step;
  // Servers arranged in rows get the slide's full width, unless the slide has `lines` to show beside them or its
  // picture sets `words`.
  const isWide = picture.arrangement === 'rows' && picture.words === undefined && lines === undefined;
  const layout = step.hasNoCluster ? ' has-only-words' : isWide || !showsStage(step) ? ' has-figure' : '';
  const title = runningTitleOf(step);
  return (
    <Overlays quiet={quiet}>
      {title !== undefined && step.heading !== title && (
        <h2 className="slide__title" lang={step.voice?.language}>
          {title}
        </h2>
      )}
      {step.heading === undefined ? (
        <div className={`slide__body${layout}`} lang={step.voice?.language}>
          {showsStage(step) ? (
            <SlideStage />
          ) : step.hasNoCluster ? null : (
            <div className="slide__figure">
              <ChapterFigures step={step} />
            </div>
          )}
          <Caption quiet={quiet} />
        </div>
      ) : (
        <div className="slide__body" ref={quiet ? undefined : announceRef}>
          <TextSlide step={step} />
        </div>
      )}
      <SlideFooter quiet={quiet} />
    </Overlays>
  );
}

/**
 * The current step's caption, dimmed once playback has passed that step. If the presenter changes the simulation, this
 * shows a generated explanation instead.
 */
function Caption({ quiet }: { readonly quiet: boolean }) {
  const { explains, voice, task } = useNarratedSlideStep();
  const { improvised } = useLectureState();
  const { step, isPast } = useStepOfShownCaption();
  const isWhy = explains || improvised;
  const whatIf = useWhatIf();
  const isAtTable = useAppState(
    ({ session: { run }, playback }) =>
      run.text !== undefined && playback.time <= (movesOf(run).length === 0 ? lastActionTime(run) : 0),
  );
  // A lesson in another language can translate labels but not our generated explanations, so hide those.
  if (isWhy && voice?.isForeign) return null;
  const whyLength = lengthOf(whatIf?.caption ?? '') === 'longest' ? 'longest' : 'long';
  const choices =
    step?.poll === undefined ? (
      <SlideLines lines={step?.lines} />
    ) : (
      <>
        <ClassPoll
          poll={step.poll}
          lines={step.lines ?? []}
          isRevealed={!step.isQuestion && step.played === undefined}
          played={step.played}
        />
        {quiet || !step.isQuestion ? null : <AskClassButtons key={step.id} poll={step.poll} />}
      </>
    );
  return (
    <div
      className={`slide__caption${(whatIf?.caption ? whatIf.isPast : isPast && !isWhy) ? ' is-past' : ''}`}
      data-length={
        isWhy ? whyLength : lengthOf([step?.sentence.text, step?.asks?.text, ...(step?.lines ?? [])].join(' '))
      }
      ref={quiet ? undefined : announceRef}
    >
      {isWhy && <SlideTask task={task} />}
      {whatIf?.caption ? (
        <p>
          <UnbrokenNumbers text={whatIf.caption} />
        </p>
      ) : improvised && isAtTable ? (
        <WhatIfAnswers />
      ) : isWhy ? (
        <LazyHeadline />
      ) : (
        step && <SlideWords step={step}>{choices}</SlideWords>
      )}
      {explains && !improvised ? choices : null}
    </div>
  );
}

/** Classifies a caption by its length. A CJK character counts as two letters. */
function lengthOf(caption: string): 'usual' | 'long' | 'longest' {
  const width = [...caption].reduce((sum, character) => sum + (character > '\u2e7f' ? 2 : 1), 0);
  if (width > 190) return 'longest';
  return width > 118 ? 'long' : 'usual';
}

function SlideStage() {
  const texts = useTexts();
  const box = useRef<HTMLDivElement>(null);
  const { show, side, improvised } = useLectureState();
  const { player } = useLectureSession();
  const step = useNarratedSlideStep();
  const { showsFaults, voice } = step;
  const { isPast } = useStepOfShownCaption();
  const isAsking = useIsQuestionOpenOnSlide();
  const transform = useFocusTransform(box, show.focus);
  const Stage = useAppState(({ session }) => takesMoves(session.trace)) ? WhatIfStage : LiveStage<SlideStep>;
  const whatIf = useWhatIf();
  const run = useAppState(({ session }) => session.run);
  const until = whatIf?.until;
  const entries = useMemo(() => (until === undefined ? 0 : longestLogUntil(run, until)), [run, until]);
  const viewAt = (step: SlideStep): Partial<StageView> => ({
    ...(!isAsking && { isQuestion: false }),
    ...((improvised || side !== 0) && { notes: undefined }),
    ...((improvised || isPast) && { subject: undefined }),
    ...(whatIf && { without: hiddenAfterTakeOver(step, run), isVeiled: false, isHarm: false, notice: undefined }),
    ...(whatIf?.caption && {
      subject: { timers: true, since: whatIf.since ?? step.about?.since },
      playedFrom: undefined,
      entries: Math.max(viewOfStep(step, player.steps).entries ?? 0, entries),
    }),
  });
  return (
    <section className="slide__stage" aria-label={texts.app.regions.stage}>
      {showsFaults ? (
        <div className="slide__faults">
          <DisabledRulesNote className="slide__off" step={step} />
          <BudgetNote className="slide__off" />
          {voice?.isForeign ? null : <CurrentViolationBadge brief />}
        </div>
      ) : null}
      <div ref={box} className="slide__zoom" style={{ transform }}>
        <Stage player={player} view={viewAt} />
      </div>
    </section>
  );
}

// The magnification when zooming in on one server.

const SCALE = 2.3;

/** The CSS transform that zooms in on a server. If `server` is null, the whole cluster is shown. */
function useFocusTransform(box: RefObject<HTMLElement | null>, server: number | null): string {
  const [transform, setTransform] = useState('none');
  useLayoutEffect(() => {
    const stage = box.current;
    const mark =
      server === null
        ? null
        : (stage?.querySelector(`[data-server="${server}"] .body, [data-server="${server}"]`) ?? null);
    if (stage === null || mark === null) {
      setTransform('none');
      return;
    }
    const before = stage.style.transform;
    stage.style.transform = 'none';
    const whole = stage.getBoundingClientRect();
    const part = mark.getBoundingClientRect();
    stage.style.transform = before;
    const x = ((part.left + part.right) / 2 - whole.left) / whole.width;
    const y = ((part.top + part.bottom) / 2 - whole.top) / whole.height;
    setTransform(`translate(${percent(0.5 - x * SCALE)}, ${percent(0.5 - y * SCALE)}) scale(${SCALE})`);
  }, [box, server]);
  return transform;
}

const percent = (share: number) => `${Math.round(share * 10_000) / 100}%`;

const LectureQrOverlay = lazyComponent(async () => (await import('./LectureQrOverlay')).LectureQrOverlay);

/** The picture, with the laser pointer, drawings and overlays. */
function Overlays({ quiet, children }: { readonly quiet: boolean; readonly children: ReactNode }) {
  const { show, ink, laser, tool } = useLectureState();
  const box = useRef<HTMLDivElement>(null);
  return (
    <div ref={box} className={`slide__over${tool === null ? '' : ` has-${tool}`}`}>
      {children}
      <svg
        className="slide__ink"
        viewBox={`0 0 ${SLIDE_UNITS.width} ${SLIDE_UNITS.height}`}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        {ink.map((stroke, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: strokes have no other identity.
          <path key={i} d={polylinePath(stroke)} />
        ))}
        {laser === null ? null : <circle className="slide__dot" cx={laser[0]} cy={laser[1]} r="9" />}
      </svg>
      {tool === null ? null : <Pad tool={tool} />}
      {show.qr ? <LectureQrOverlay /> : null}
      {show.black ? <BlackScreen quiet={quiet} /> : null}
    </div>
  );
}

/** Captures the pointer while a tool is active. */
function Pad({ tool }: { readonly tool: 'laser' | 'ink' }) {
  const session = useLectureSession();
  const stroke = useRef<PenStroke | null>(null);
  const pointOf = (event: PointerEvent) =>
    slidePointUnderPointer(event.currentTarget.getBoundingClientRect(), event.clientX, event.clientY);
  const onMove = (event: PointerEvent) => {
    if (tool === 'laser') session.point(pointOf(event));
    if (stroke.current === null) return;
    stroke.current = [...stroke.current, pointOf(event)];
    session.draw(stroke.current, false);
  };
  return (
    <div
      className="slide__pad"
      onPointerDown={(event) => {
        if (tool !== 'ink') return;
        event.currentTarget.setPointerCapture(event.pointerId);
        stroke.current = [pointOf(event)];
        session.draw(stroke.current, true);
      }}
      onPointerMove={onMove}
      onPointerUp={() => {
        stroke.current = null;
      }}
      onPointerCancel={() => {
        stroke.current = null;
      }}
      onPointerLeave={() => {
        if (tool === 'laser') session.point(null);
      }}
    />
  );
}

/** The black screen, with a visible hint for the presenter only. */
function BlackScreen({ quiet }: { readonly quiet: boolean }) {
  const words = useTexts(LECTURE_TEXTS);
  return (
    <div className="slide__black" role="status">
      <p className={quiet ? undefined : 'unseen'}>
        {words.black} {words.blackHint}
      </p>
    </div>
  );
}
