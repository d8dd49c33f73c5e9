/** Asks where a story is going, and shows what that takes. The Embed page shows the same without a dialog. */
import './share.css';
import { type ReactNode, useState } from 'react';
import { parseLesson } from '../../engine/scenario-text';
import { DOWNLOAD_TEXTS, SHARE_TEXTS, useTexts } from '../../i18n';
import { shareableUrl } from '../../store/address/url-writer';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Dialog, SegmentedControl } from '../../ui';
import { availablePages } from '../../views/layout/site-sections';
import { CodeToCopy } from './CodeToCopy';
import { PageDestination, type SharedPage } from './PageDestination';

const Downloads = lazyComponent(
  async (language) =>
    (await Promise.all([import('../download/Downloads'), DOWNLOAD_TEXTS.load(language)]))[0].Downloads,
);

const DESTINATIONS = ['link', 'page', 'image', 'slides'] as const;
type Destination = (typeof DESTINATIONS)[number];

interface ShareProps {
  /** The URL hash to share. Without one, no link is offered. */
  readonly link?: string;
  /** Without this, no web page is offered. */
  readonly page?: SharedPage;
  /** The URL hash of the lecture that images and slides are made from, or null while the scenario has a mistake. */
  readonly lecture: string | null;
  /** The step whose part is selected at first. */
  readonly stepId?: string | null;
  /** Whether all of the lecture's notes are built in, so that they're safe to include by default. */
  readonly hasOurNotes?: boolean;
  /** Shown above the images and slides. */
  readonly downloadNote?: ReactNode;
  /** How many captions are still marked because their step has changed. */
  readonly markedCaptions?: number;
  readonly first?: Destination;
}

export function Share(props: ShareProps) {
  const { link, page, lecture, stepId, hasOurNotes, downloadNote, markedCaptions = 0, first = 'link' } = props;
  const texts = useTexts(SHARE_TEXTS);
  const { header } = useTexts().app;
  const [where, setWhere] = useState(first);
  const canEmbed = availablePages().some(({ id }) => id === 'embed');
  const isOffered = { link: link !== undefined, page: page !== undefined && canEmbed, image: true, slides: true };
  // A line that doesn't parse may be a mistyped note. One that only fails to play can be shared, to ask for help.
  const isUnreadable = lecture === null && page?.figure !== undefined && !parseLesson(page.figure.text).ok;
  return (
    <div className="share">
      {markedCaptions > 0 && <p className="share__warning">{texts.markedCaptions(markedCaptions)}</p>}
      <h2 className="share__question">{texts.where}</h2>
      <SegmentedControl
        label={texts.where}
        value={where}
        choices={DESTINATIONS.flatMap((value) => (isOffered[value] ? { value, label: texts.destinations[value] } : []))}
        onChange={setWhere}
      />
      {where === 'link' && !isUnreadable ? (
        <>
          <p className="share__hint">{texts.aboutLink}</p>
          <CodeToCopy text={shareableUrl(link ?? '')} labels={header} />
        </>
      ) : where === 'link' || lecture === null ? (
        <p className="share__warning">{texts.fixFirst}</p>
      ) : where === 'page' ? (
        page && <PageDestination {...page} stepId={stepId} />
      ) : (
        <>
          {downloadNote && <p className="share__hint">{downloadNote}</p>}
          <Downloads kind={where} address={lecture} stepId={stepId} hasOurNotes={hasOurNotes} />
        </>
      )}
    </div>
  );
}

export function ShareDialog({ onClose, ...shared }: ShareProps & { readonly onClose: () => void }) {
  const { app } = useTexts();
  const { title } = useTexts(SHARE_TEXTS);
  return (
    <Dialog title={title} closeLabel={app.close} shape="top" onClose={onClose}>
      <Share {...shared} />
    </Dialog>
  );
}
