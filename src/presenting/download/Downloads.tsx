import './download.css';
import { Activity, useState } from 'react';
import type { Lesson } from '../../engine/scenario-text';
import { DOWNLOAD_TEXTS, PLAYBACK_TOOL_TEXTS, SEQUENCE_TEXTS, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import { handoutAddress, sheetAddress, slidesAddress } from '../../store/route';
import { Button } from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import { defaultPartOf, type PostPart } from '../post/post-steps';
import type { PostChoices } from '../share/PageSteps';
import { Panes } from '../share/Panes';
import { fileNameOf } from './file-name';
import type { DownloadPlans } from './load-download-plans';
import { PostDownloads } from './PostDownloads';
import { SlideDownloads, SlidePreview } from './SlideDownloads';

const SequenceDownloads = lazyComponent<{ readonly lesson: Lesson; readonly name: string }>(async (language) => {
  const texts = [SEQUENCE_TEXTS, PLAYBACK_TOOL_TEXTS].map((bundle) => bundle.load(language));
  return (await Promise.all([import('./SequenceDownloads'), ...texts]))[0].SequenceDownloads;
});

interface DownloadsProps extends PostChoices {
  readonly kind: 'image' | 'slides';
  /** The URL hash of the lecture. */
  readonly address: string;
  readonly loaded: { readonly data?: DownloadPlans; readonly failed: boolean; readonly retry: () => void };
  /** Without one, the slides are those of the whole lecture. */
  readonly part?: PostPart;
  readonly identity?: string;
  readonly hasOurNotes?: boolean;
}

export function Downloads({
  kind,
  address,
  loaded,
  part,
  identity = address,
  hasOurNotes,
  ...choices
}: DownloadsProps) {
  const { app } = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const { data: plans, failed, retry } = loaded;
  const [hasDiagram, setHasDiagram] = useState(false);
  if (plans === undefined)
    return (
      <div className="download">
        <p role="status">{failed ? texts.notLoaded : app.missing.loading}</p>
        {failed && <Button onClick={retry}>{texts.retry}</Button>}
      </div>
    );
  const isPart = part !== undefined && plans.parts.length > 1;
  const lecture = isPart ? { ...plans.lecture, title: part.title, steps: part.slides ?? part.steps } : plans.lecture;
  const nameOf = (title: string) => fileNameOf(title, plans.isOurs ? null : identity);
  const imagePart = part ?? defaultPartOf(plans.parts);
  return (
    <>
      {/* A finished image's Markdown line has to survive a look at the slides. */}
      <Activity mode={kind === 'image' ? 'visible' : 'hidden'}>
        {plans.parts.length === 0 ? (
          <p>{texts.noPictures}</p>
        ) : (
          <PostDownloads
            key={`${address} ${imagePart.steps[0].id}`}
            part={imagePart}
            name={nameOf(imagePart.title)}
            {...choices}
          />
        )}
        {plans.lesson && (
          <details open={hasDiagram} onToggle={({ currentTarget }) => setHasDiagram(currentTarget.open)}>
            <summary>{texts.diagram}</summary>
            {hasDiagram && (
              <SequenceDownloads key={address} lesson={plans.lesson} name={nameOf(plans.lesson.title ?? '')} />
            )}
          </details>
        )}
      </Activity>
      {kind === 'slides' && (
        <Panes preview={<SlidePreview plan={lecture} />}>
          <SlideDownloads plan={lecture} name={nameOf(lecture.title)} hasOurNotes={hasOurNotes || plans.isOurs} />
          <section className="download">
            <h3>{isPart ? texts.wholeOnPaper : texts.paper}</h3>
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
        </Panes>
      )}
    </>
  );
}
