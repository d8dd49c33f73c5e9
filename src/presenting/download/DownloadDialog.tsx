/** All that can be taken away from a lecture or a lesson, by its purpose. */
import './download.css';
import { useEffect, useState } from 'react';
import { DOWNLOAD_TEXTS, useTexts } from '../../i18n';
import { handoutAddress, sheetAddress, slidesAddress } from '../../store/route';
import { Button, Dialog, PanelBody } from '../../ui';
import { type DownloadPlans, loadDownloadPlans } from './load-download-plans';
import { PostDownloads } from './PostDownloads';
import { SlideDownloads } from './SlideDownloads';

interface DownloadDialogProps {
  /** Of the lecture, from `#` on. */
  readonly address: string;
  /** A post begins with the part of this step. */
  readonly stepId?: string | null;
  /** It consists of parts of the tours. */
  readonly hasOurNotes?: boolean;
  readonly onClose: () => void;
}

export function DownloadDialog({ address, stepId, hasOurNotes, onClose }: DownloadDialogProps) {
  const all = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const [plans, setPlans] = useState<DownloadPlans | 'loading' | 'failed'>('loading');
  useEffect(() => {
    if (plans !== 'loading') return;
    loadDownloadPlans(address, all).then(setPlans, () => setPlans('failed'));
  }, [plans, address, all]);
  const title =
    typeof plans === 'string' || plans.lecture.title === '' ? texts.title : texts.titleOf(plans.lecture.title);
  return (
    <Dialog title={title} closeLabel={all.app.close} onClose={onClose}>
      <PanelBody label={title}>
        {typeof plans === 'string' ? (
          <div className="download">
            <p role="status">{plans === 'failed' ? texts.notLoaded : all.app.missing.loading}</p>
            {plans === 'failed' && <Button onClick={() => setPlans('loading')}>{texts.retry}</Button>}
          </div>
        ) : (
          <>
            <SlideDownloads plan={plans.lecture} hasOurNotes={hasOurNotes || plans.isOurs} />
            <section className="download">
              <h3>{texts.paper}</h3>
              <div className="wrap">
                <a className="button" href={handoutAddress(address)}>
                  {texts.handout}
                </a>
                <a className="button" href={slidesAddress(address)}>
                  {texts.pdf}
                </a>
                {plans.lecture.steps.some(({ teaching }) => teaching?.exercise) && (
                  <a className="button" href={sheetAddress(address)}>
                    {texts.sheet}
                  </a>
                )}
              </div>
            </section>
            {plans.parts.length > 0 && <PostDownloads parts={plans.parts} stepId={stepId} />}
          </>
        )}
      </PanelBody>
    </Dialog>
  );
}
