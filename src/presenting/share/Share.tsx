/** Asks where a story is going, and shows what that takes. The Embed page shows the same without a dialog. */
import './share.css';
import { type ReactNode, useState } from 'react';
import { parseLesson } from '../../engine/scenario-text';
import { DOWNLOAD_TEXTS, type Language, SHARE_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { shareableUrl } from '../../store/address/url-writer';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Dialog, SegmentedControl, SelectField } from '../../ui';
import { CodeToCopy } from '../../views/CodeToCopy';
import { availablePages } from '../../views/layout/site-sections';
import { defaultPartOf } from '../post/post-steps';
import { PageDestination, type SharedPage } from './PageDestination';
import { type PosterChoice, suggestedPosterOf } from './poster-choice';
import { useBlogTool } from './useBlogTool';

const Downloads = lazyComponent(
  async (language) =>
    (await Promise.all([import('../download/Downloads'), DOWNLOAD_TEXTS.load(language)]))[0].Downloads,
);

const loadPlans = async (language: Language, address: string) =>
  (await import('../download/load-download-plans')).loadDownloadPlans(language, address);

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
  /** Whether the page has a menu of its own for the part, so that images and slides get the part of `stepId`. */
  readonly isPartChosen?: boolean;
  /** The ID of a saved scenario, which keeps its files' names the same after a fix. */
  readonly identity?: string;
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
  const tool = useBlogTool();
  const [isPhone, setPhone] = useState(false);
  const [posterId, setPoster] = useState<PosterChoice['id']>(
    () => page?.figure && suggestedPosterOf(page.figure.text, page.figure.selectedLine),
  );
  const choices = { tool, width: { isPhone, onChange: setPhone }, poster: { id: posterId, onChange: setPoster } };
  const { isPartChosen } = props;
  const needsPlans = lecture !== null && (!isPartChosen || where === 'image' || where === 'slides');
  const loaded = useLocalizedResource(needsPlans ? loadPlans : null, lecture ?? '');
  const parts = loaded.data?.parts ?? [];
  /** The index of the chosen part, or -1 for all of them. */
  const [chosen, choose] = useState(-1);
  // An image, or a figure from a tour, shows only one part.
  const needsPart = isPartChosen || where === 'image' || (where === 'page' && page?.tour !== undefined);
  const part = (isPartChosen ? undefined : parts[chosen]) ?? (needsPart ? defaultPartOf(parts, stepId) : undefined);
  const onePart = parts.length > 1 && !isPartChosen ? part : undefined;
  const cue = onePart?.steps.find(({ origin, standsAt }) => origin && !standsAt)?.origin?.stepId;
  const address = cue ? `${link?.replace(/&cue=[^&]*/, '')}&cue=${encodeURIComponent(cue)}` : (link ?? '');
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
      {parts.length > 1 && !isPartChosen && (
        <SelectField
          quiet
          label={texts.part}
          value={part ? parts.indexOf(part) : -1}
          choices={[
            ...(needsPart ? [] : [{ value: -1, label: texts.allParts }]),
            ...parts.map(({ title }, i) => ({ value: i, label: title || texts.firstPart })),
          ]}
          onChange={choose}
        />
      )}
      {where === 'link' && !isUnreadable ? (
        <>
          <p className="share__hint">{texts.aboutLink}</p>
          <CodeToCopy text={shareableUrl(address)} labels={header} />
          <a href={shareableUrl(address)} target="_blank" rel="noopener">
            {texts.tryLink}
          </a>
        </>
      ) : where === 'link' || lecture === null ? (
        <p className="share__warning">{texts.fixFirst}</p>
      ) : where === 'page' ? (
        page && <PageDestination {...page} {...choices} part={onePart} stepId={stepId} />
      ) : (
        <>
          {downloadNote && <p className="share__hint">{downloadNote}</p>}
          <Downloads
            kind={where}
            address={lecture}
            identity={props.identity}
            {...{ loaded, part, hasOurNotes }}
            {...choices}
          />
        </>
      )}
    </div>
  );
}

export function ShareDialog({ onClose, ...shared }: ShareProps & { readonly onClose: () => void }) {
  const { app } = useTexts();
  const { title } = useTexts(SHARE_TEXTS);
  return (
    <Dialog title={title} closeLabel={app.close} shape="panes" onClose={onClose}>
      <Share {...shared} />
    </Dialog>
  );
}
