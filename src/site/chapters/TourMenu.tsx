import { useState } from 'react';
import { type ChapterCaptions, TOUR_TEXTS, useTexts } from '../../i18n';
import { LazyLectureDownloads } from '../../player/lecture/lazy-lecture-components';
import { exampleAddress, handoutAddress } from '../../player/route';
import { Dialog, Icon, MenuButton, type MenuItem, PanelBody } from '../../ui';
import { sceneTextIn } from './tour-word';

interface TourMenuProps {
  readonly cue: string;
  /** The index of the cue's scene. */
  readonly act: number;
  readonly captions: ChapterCaptions;
  readonly onTakeOver: () => void;
}

const LECTURE = '#lecture=tour';

/** What else can be done with the tour. */
export function TourMenu({ cue, act, captions, onTakeOver }: TourMenuProps) {
  const { pages, app, language } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const [isDownloading, setDownloading] = useState(false);
  const link = (id: string, label: string, address: () => string): MenuItem => ({
    ...{ type: 'item', id, label },
    onSelect: () => {
      window.location.hash = address();
    },
  });
  const items = (): MenuItem[] => [
    link('text', texts.editScene, () => exampleAddress(sceneTextIn(language, act, captions))),
    { type: 'rule' },
    link('lecture', texts.present, () => `${LECTURE}&cue=${cue}`),
    link('handout', texts.handout, () => handoutAddress(LECTURE)),
    link('embed', texts.embed, () => '#embed&story=tour'),
    { type: 'item', id: 'download', label: texts.download, onSelect: () => setDownloading(true) },
  ];
  return (
    <>
      <button
        type="button"
        className="button button--plain tour__take"
        title={pages.story.takeOverHint}
        onClick={onTakeOver}
      >
        <Icon name="hand" size={18} />
        <span>{pages.story.takeOver}</span>
      </button>
      <MenuButton className="button button--plain button--icon" label={texts.more} items={items} hideArrow>
        <Icon name="more" />
      </MenuButton>
      {isDownloading && (
        <Dialog title={texts.download} closeLabel={app.close} onClose={() => setDownloading(false)}>
          <PanelBody label={texts.download}>
            <LazyLectureDownloads address={LECTURE} />
          </PanelBody>
        </Dialog>
      )}
    </>
  );
}
