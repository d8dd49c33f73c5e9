import { useState } from 'react';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { SHARE_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { LoadErrorFallback } from '../../store/loading/LoadBoundary';
import { SelectField } from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import { PageSteps, type SharedFigure } from './PageSteps';
import { iframeAddressOfPart, partOfTour, textOfPart } from './tour-figures';

export interface SharedPage {
  /** Absent if the story isn't written as a scenario. */
  readonly figure?: SharedFigure;
  /** The ID of a tour, which is shared one part at a time. */
  readonly tour?: string;
  /** The URL hash that opens the iframe builder with the same content. */
  readonly iframe: string;
}

export function PageDestination({ figure, tour, iframe, stepId }: SharedPage & { readonly stepId?: string | null }) {
  const { page: texts } = useTexts(SHARE_TEXTS);
  if (tour !== undefined) return <TourPartSteps tour={tour} stepId={stepId} />;
  return (
    <>
      {figure ? <PageSteps {...figure} /> : <p>{texts.needsIframe}</p>}
      <PrivateLink href={iframe}>{figure ? texts.toIframe : texts.iframeOnly}</PrivateLink>
    </>
  );
}

function TourPartSteps({ tour, stepId }: { readonly tour: string; readonly stepId?: string | null }) {
  const { page: texts } = useTexts(SHARE_TEXTS);
  const { loading } = useTexts().app.missing;
  const { data: all = [], failed, retry } = useLocalizedResource(TOUR_PARTS);
  const [chosen, choose] = useState(stepId);
  const part = partOfTour(all, tour, chosen);
  if (part === undefined) return failed ? <LoadErrorFallback onRetry={retry} /> : <p role="status">{loading}</p>;
  return (
    <>
      <SelectField
        label={texts.part}
        value={part.id}
        choices={all.flatMap(({ tour: { id: of }, id, title }) => (of === tour ? { value: id, label: title } : []))}
        onChange={choose}
      />
      <PageDestination figure={{ text: textOfPart(part) }} iframe={iframeAddressOfPart(part)} />
    </>
  );
}
