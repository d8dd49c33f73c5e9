import './download.css';
import type { Lesson } from '../../engine/scenario-text';
import { DOWNLOAD_TEXTS, PLAYBACK_TOOL_TEXTS, SEQUENCE_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import { handoutAddress, sheetAddress, slidesAddress } from '../../store/route';
import { Button, Dialog } from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import { loadDownloadPlans } from './load-download-plans';
import { PostDownloads } from './PostDownloads';
import { SlideDownloads } from './SlideDownloads';

const SequenceDownloads = lazyComponent<{ readonly lesson: Lesson }>(async (language) => {
  const texts = [SEQUENCE_TEXTS, PLAYBACK_TOOL_TEXTS].map((bundle) => bundle.load(language));
  return (await Promise.all([import('./SequenceDownloads'), ...texts]))[0].SequenceDownloads;
});

interface DownloadDialogProps {
  /** The URL hash of the lecture. */
  readonly address: string;
  /** The step whose part is selected by default for exporting as an image or video. */
  readonly stepId?: string | null;
  /** Whether all of the lecture's notes are built in, so that they're safe to include by default. */
  readonly hasOurNotes?: boolean;
  /** Whether to offer only images and videos. */
  readonly isForPost?: boolean;
  readonly onClose: () => void;
}

export function DownloadDialog({ address, stepId, hasOurNotes, isForPost, onClose }: DownloadDialogProps) {
  const { app } = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const { data: plans, failed, retry } = useLocalizedResource(loadDownloadPlans, address);
  const title = plans?.lecture.title ? texts.titleOf(plans.lecture.title) : texts.title;
  return (
    <Dialog title={title} closeLabel={app.close} shape={plans?.lesson ? 'wide' : 'usual'} onClose={onClose}>
      {plans === undefined ? (
        <div className="download">
          <p role="status">{failed ? texts.notLoaded : app.missing.loading}</p>
          {failed && <Button onClick={retry}>{texts.retry}</Button>}
        </div>
      ) : isForPost && plans.parts.length > 0 ? (
        <PostDownloads parts={plans.parts} stepId={stepId} />
      ) : (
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
          {plans.parts.length > 0 && <PostDownloads parts={plans.parts} stepId={stepId} />}
        </>
      )}
      {plans?.lesson && <SequenceDownloads lesson={plans.lesson} />}
    </Dialog>
  );
}
