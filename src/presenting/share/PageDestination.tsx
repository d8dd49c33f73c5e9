import { useMemo } from 'react';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { compileLesson } from '../../engine/scenario-text';
import { joinExcerpts } from '../../engine/scenario-text/excerpt';
import { SHARE_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { LoadErrorFallback } from '../../store/loading/LoadBoundary';
import { PrivateLink } from '../../views/PrivateLink';
import type { PostPart } from '../post/post-steps';
import { PageSteps, type PostChoices, type SharedFigure } from './PageSteps';
import { iframeAddressOfPart, partOfTour, textOfPart } from './tour-figures';

export interface SharedPage {
  /** Absent if the story isn't written as a scenario. */
  readonly figure?: SharedFigure;
  /** The ID of a tour, which is shared one part at a time. */
  readonly tour?: string;
  /** The URL hash that opens the iframe builder with the same content. */
  readonly iframe: string;
}

interface PageDestinationProps extends SharedPage, PostChoices {
  /** The part to share. Without one, it's the whole scenario, or the tour's part that has the step `stepId`. */
  readonly part?: PostPart;
  readonly stepId?: string | null;
}

export function PageDestination({ figure, tour, iframe, part, stepId, ...choices }: PageDestinationProps) {
  const { page: texts } = useTexts(SHARE_TEXTS);
  const whole = figure?.text;
  const excerpt = useMemo(() => whole && part && excerptOf(whole, part), [whole, part]);
  if (tour !== undefined)
    return <TourPartSteps tour={tour} stepId={part?.steps[0].origin?.stepId ?? stepId} {...choices} />;
  const toIframe = <PrivateLink href={iframe}>{figure ? texts.toIframe : texts.iframeOnly}</PrivateLink>;
  if (figure === undefined)
    return (
      <>
        <p>{texts.needsIframe}</p>
        {toIframe}
      </>
    );
  return (
    <PageSteps key={part?.steps[0].id ?? iframe.match(/cue=[^&]*/)?.[0]} {...(excerpt || figure)} {...choices}>
      {toIframe}
    </PageSteps>
  );
}

function excerptOf(text: string, { title, steps }: PostPart): SharedFigure {
  const lesson = compileLesson(text);
  const own = (lesson.ok ? stepsOfLesson(lesson.value) : []).filter(
    ({ id, line }) => line !== null && steps.some(({ origin }) => origin?.stepId === id),
  );
  return {
    text: joinExcerpts(title, [{ text, steps: own.flatMap(({ line }) => line ?? []) }]),
    stepIds: own.map(({ id }) => id),
  };
}

function TourPartSteps({
  tour,
  stepId,
  ...choices
}: PostChoices & { readonly tour: string; readonly stepId?: string | null }) {
  const { loading } = useTexts().app.missing;
  const { data: all = [], failed, retry } = useLocalizedResource(TOUR_PARTS);
  const part = partOfTour(all, tour, stepId);
  if (part === undefined) return failed ? <LoadErrorFallback onRetry={retry} /> : <p role="status">{loading}</p>;
  return <PageDestination figure={{ text: textOfPart(part) }} iframe={iframeAddressOfPart(part)} {...choices} />;
}
