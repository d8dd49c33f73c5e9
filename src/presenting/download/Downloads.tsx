import './download.css';
import { Activity, useState } from 'react';
import type { Lesson } from '../../engine/scenario-text';
import { DOWNLOAD_TEXTS, PLAYBACK_TOOL_TEXTS, SEQUENCE_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import { handoutAddress, sheetAddress, slidesAddress } from '../../store/route';
import { Button } from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import { loadDownloadPlans } from './load-download-plans';
import { PostDownloads } from './PostDownloads';
import { SlideDownloads } from './SlideDownloads';

const SequenceDownloads = lazyComponent<{ readonly lesson: Lesson }>(async (language) => {
  const texts = [SEQUENCE_TEXTS, PLAYBACK_TOOL_TEXTS].map((bundle) => bundle.load(language));
  return (await Promise.all([import('./SequenceDownloads'), ...texts]))[0].SequenceDownloads;
});

interface DownloadsProps {
  readonly kind: 'image' | 'slides';
  /** The URL hash of the lecture. */
  readonly address: string;
  /** The step whose part is selected by default for exporting as an image or video. */
  readonly stepId?: string | null;
  readonly hasOurNotes?: boolean;
}

export function Downloads({ kind, address, stepId, hasOurNotes }: DownloadsProps) {
  const { app } = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const { data: plans, failed, retry } = useLocalizedResource(loadDownloadPlans, address);
  const [hasDiagram, setHasDiagram] = useState(false);
  if (plans === undefined)
    return (
      <div className="download">
        <p role="status">{failed ? texts.notLoaded : app.missing.loading}</p>
        {failed && <Button onClick={retry}>{texts.retry}</Button>}
      </div>
    );
  return (
    <>
      {/* A finished image's Markdown line has to survive a look at the slides. */}
      <Activity mode={kind === 'image' ? 'visible' : 'hidden'}>
        {plans.parts.length === 0 ? (
          <p>{texts.noPictures}</p>
        ) : (
          <PostDownloads key={`${address} ${stepId}`} parts={plans.parts} stepId={stepId} />
        )}
        {plans.lesson && (
          <details open={hasDiagram} onToggle={({ currentTarget }) => setHasDiagram(currentTarget.open)}>
            <summary>{texts.diagram}</summary>
            {hasDiagram && <SequenceDownloads key={address} lesson={plans.lesson} />}
          </details>
        )}
      </Activity>
      {kind === 'slides' && (
        <>
          <SlideDownloads plan={plans.lecture} hasOurNotes={hasOurNotes || plans.isOurs} />
          <section className="download">
            <h3>{texts.paper}</h3>
            <div className="wrap">
              <PrivateLink className="button" href={handoutAddress(address)}>
                {texts.handout}
              </PrivateLink>
              <PrivateLink className="button" href={slidesAddress(address)}>
                {texts.pdf}
              </PrivateLink>
              {plans.lecture.steps.some(({ teaching }) => teaching?.exercise) && (
                <PrivateLink className="button" href={sheetAddress(address)}>
                  {texts.sheet}
                </PrivateLink>
              )}
            </div>
          </section>
        </>
      )}
    </>
  );
}
