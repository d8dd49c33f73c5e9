import { usePageTitle } from '../../views/layout/document-hooks';
import '../../activities/chapter/chapter.css';
import '../../presenting/handout.css';
import { memo, Suspense, useEffect, useMemo } from 'react';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import {
  type Language,
  LECTURE_TEXTS,
  LISTING_TEXTS,
  loadTexts,
  TEACH_PAGE_TEXTS,
  useLocalizedResource,
} from '../../i18n';
import { parseLectureAddress, serializeLectureAddress } from '../../presenting/lecture-address';
import { PrintedStepPicture, type StepStill, stillOfSlide } from '../../presenting/PrintedStepPicture';
import {
  hasNothingToReveal,
  keyStepsOf,
  opensPart,
  type SlideStep,
  slideNumberOf,
  stepNeedsFullWidth,
  withoutRepeatedNotes,
  withoutSolutions,
  withSpeechInCaption,
} from '../../presenting/plan/lecture-plan';
import { loadLecturePlan } from '../../presenting/plan/load-plan';
import { printablePlanOf } from '../../presenting/plan/printable-plan';
import { SlideList } from '../../presenting/SlideList';
import { SlideWords } from '../../presenting/SlideWords';
import { endsWithListing, listingSlidesOf } from '../../presenting/slides/listing-slides';
import { SlidePicture } from '../../presenting/slides/SlidePicture';
import { importLinkCodec } from '../../store';
import { publicPageUrl } from '../../store/address/public-url';
import { currentHash, navigate } from '../../store/address/url-writer';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { Listing } from '../../tools/algorithm/Listing';
import { ListingExcerpt } from '../../tools/algorithm/ListingExcerpt';
import { Button, Checkbox } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { PrivateLink } from '../../views/PrivateLink';

type HandoutContent = Awaited<ReturnType<typeof loadContent>>;

/** `plan` is null if the URL doesn't name a valid lecture. */
async function loadContent(language: Language, address: string) {
  const found = parseLectureAddress(address);
  const [texts, lecture, listing, all, links] = await Promise.all([
    TEACH_PAGE_TEXTS.load(language),
    LECTURE_TEXTS.load(language),
    LISTING_TEXTS.load(language),
    loadTexts(language),
    importLinkCodec(),
  ]);
  const loaded = found === null ? null : await loadLecturePlan(found, all, links);
  const plan = loaded && (await printablePlanOf(loaded.plan, language));
  return { texts, lecture, listing, source: found?.source ?? null, plan };
}

interface HandoutPageProps {
  /** The URL hash of the lecture whose steps the handout shows, with the handout's options. */
  readonly lecture: string;
}

/** A chapter or a lecture on paper: its steps, each with its picture and its caption. */
export function HandoutPage({ lecture }: HandoutPageProps) {
  // The handout's own options don't change the lecture, so choosing one doesn't load it again.
  const found = parseLectureAddress(lecture);
  const address = found === null ? '' : serializeLectureAddress(found);
  const { data: loaded, failed, retry } = useLocalizedResource(loadContent, address);
  const fields = new URLSearchParams(lecture);
  const options = {
    notes: fields.get('notes') === '1',
    slides: fields.get('slides') === '1',
    isWhole: fields.get('all') === '1',
    solutions: fields.get('solutions') !== '0',
    isSmall: fields.get('small') === '1',
  };
  if (loaded !== undefined) return <Handout {...loaded} {...options} />;
  return <PageLoadingFallback failed={failed} retry={retry} />;
}

interface HandoutProps extends HandoutContent {
  readonly notes: boolean;
  /** Whether to print one step per page, for a PDF of slides. */
  readonly slides: boolean;
  readonly solutions: boolean;
  /** Whether to include every step instead of just the key steps. */
  readonly isWhole: boolean;
  /** Whether to print twelve steps per page instead of six. */
  readonly isSmall: boolean;
}

function Handout(props: HandoutProps) {
  const { texts, lecture, listing, source, plan, notes, slides, solutions, isWhole, isSmall } = props;
  const faults = { chapter: lecture.notFound, saved: lecture.notSaved, named: lecture.damaged, own: lecture.damaged };
  const title = plan?.title ?? faults[source?.type ?? 'chapter'];
  usePageTitle(`${title} · Raftarium`);
  const all = useMemo(() => (solutions ? (plan?.steps ?? []) : withoutSolutions(plan?.steps ?? [])), [plan, solutions]);
  // A handout omits the title slide, since the page already has a heading.
  const steps = useMemo(
    () =>
      slides && plan
        ? [...all, ...listingSlidesOf(plan, listing)]
        : (isWhole ? all : keyStepsOf(all)).filter(({ id, heading }) => id !== 'title' || !heading),
    [all, isWhole, slides, plan, listing],
  );
  // A user-written protocol must run before it can be drawn, so redirect to the sandbox, which asks for permission.
  const isKnown = steps.every(({ run, time }) => (protocolKitOf(run).knownUntil?.(run) ?? time) >= time);
  useEffect(() => {
    if (!isKnown && source?.type === 'own') navigate(`#run=${source.run}`, { replace: true });
  }, [isKnown, source]);
  const stills = useMemo(() => steps.map((step) => stillOfSlide(step, steps)), [steps]);
  const voice = steps[0]?.voice;
  // An exercise's solution starts a new page. The step after a prediction (`asks`) just continues the story.
  const firsts = steps.flatMap((_, i) =>
    i === 0 || (solutions && steps[i - 1].isQuestion && !steps[i - 1].asks && !hasNothingToReveal(steps[i - 1]))
      ? i
      : [],
  );
  const page = publicPageUrl();
  const partOf = (first: number, end?: number) =>
    steps.slice(first, end).map((step, i) => [headingOf(step, steps[first + i - 1]), stepOf(step, first + i)]);
  const headingOf = ({ id, inPart, storyTitle, heading }: SlideStep, before: SlideStep | undefined) =>
    [
      // A lone scenario's title is already at the top of the page.
      storyTitle !== before?.storyTitle && storyTitle !== title && storyTitle,
      heading === undefined && inPart?.title !== before?.inPart?.title && inPart?.title,
    ].map(
      (text, level) =>
        text && (
          // biome-ignore lint/suspicious/noArrayIndexKey: the two headings never swap places.
          <li key={`heading ${level} ${id}`} className="is-wide is-heading">
            <h2>{text}</h2>
          </li>
        ),
    );
  const stepOf = (step: SlideStep, i: number) => (
    <li key={step.id} className={classOf(step, steps[i - 1], isSmall)} lang={step.voice?.language}>
      <Picture step={step} still={stills[i]} isSmall={isSmall} />
      {step.isList ? (
        <SlideList step={withSpeechInCaption(step)} />
      ) : (
        <SlideWords
          step={withSpeechInCaption(step)}
          number={!step.continues && !step.heading && <b>{slideNumberOf(step, plan?.steps ?? [])} </b>}
        />
      )}
      {step.ruleCode && (
        <div className="handout__code">
          {step.ruleCode.map((code) => (
            <ListingExcerpt key={code.link.address} {...code} />
          ))}
        </div>
      )}
      <small>{notes ? withoutRepeatedNotes(step, steps[i - 1]) : step.source?.text}</small>
    </li>
  );
  return (
    <main className="handout">
      <div className="handout__tools wrap apart">
        <PrivateLink className="button" href={plan?.home ?? (source?.type === 'own' ? `#run=${source.run}` : '#teach')}>
          {texts.back}
        </PrivateLink>
        {plan === null ? null : (
          <>
            <Checkbox label={texts.asSlides} checked={slides} onChange={(shown) => setField('slides=1', shown)} />
            {slides ? null : (
              <>
                {all.some(({ isMinor }) => isMinor) && (
                  <Checkbox label={lecture.allSteps} checked={isWhole} onChange={(shown) => setField('all=1', shown)} />
                )}
                <Checkbox label={texts.withNotes} checked={notes} onChange={(shown) => setField('notes=1', shown)} />
                <Checkbox
                  label={texts.twelveSteps}
                  checked={isSmall}
                  onChange={(small) => setField('small=1', small)}
                />
              </>
            )}
            {plan.steps.some(({ isQuestion }) => isQuestion) ? (
              <Checkbox
                label={texts.withSolutions}
                checked={solutions}
                onChange={(shown) => setField('solutions=0', !shown)}
              />
            ) : null}
            <Button variant="primary" onClick={() => window.print()}>
              {texts.print}
            </Button>
          </>
        )}
      </div>
      <PageHeading>{title}</PageHeading>
      {plan === null ? null : (
        <small>
          {voice?.isForeign ? 'Raftarium' : texts.source}
          {page && ` · ${page}${source?.type === 'chapter' && plan.home === undefined ? `#story=${source.id}` : ''}`}
        </small>
      )}
      <Suspense fallback={null}>
        {slides ? (
          <div className="handout__slides">
            {/* Makes each printed page the size of a slide. */}
            <style>{'@page { size: 640px 360px; margin: 0 }'}</style>
            {steps.map((step, i) => (
              <SlidePicture key={step.id} step={step} still={stills[i]} />
            ))}
          </div>
        ) : (
          firsts.map((first, part) => (
            <ol key={first} className="handout__steps">
              {partOf(first, firsts[part + 1])}
            </ol>
          ))
        )}
        {!slides && plan && endsWithListing(plan) && (
          <section className="handout__listing is-heading">
            <h2>{listing.title}</h2>
            <Listing texts={listing} />
          </section>
        )}
      </Suspense>
    </main>
  );
}

/** Nothing moves on paper, so a small picture doesn't need to leave room for what other steps show. */
const Picture = memo(({ step, still, isSmall }: { step: SlideStep; still: StepStill; isSmall: boolean }) => (
  <PrintedStepPicture
    step={step}
    still={{ ...still, view: { ...still.view, room: undefined } }}
    {...(isSmall ? { width: 216, height: 140 } : { width: 334, height: 208 })}
  />
));

function classOf(step: SlideStep, before: SlideStep | undefined, isSmall: boolean): string | undefined {
  if (step.isList) return `is-wide is-list${before?.heading === step.heading ? ' is-continued' : ''}`;
  if (opensPart(step)) return 'is-wide is-heading';
  if (step.heading !== undefined && step.inPart) return 'is-wide is-rule';
  if (stepNeedsFullWidth(step)) return 'is-wide';
  return isSmall ? 'is-small' : undefined;
}

/** Sets an option in the URL without adding a history entry, so that Back still leaves this page. */
function setField(field: string, isSet: boolean): void {
  const bare = currentHash().replace(`&${field}`, '');
  navigate(isSet ? `${bare}&${field}` : bare, { replace: true });
}
