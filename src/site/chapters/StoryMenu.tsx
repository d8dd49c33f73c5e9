import { useState } from 'react';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import type { Story } from '../../steps/step';
import { lazyComponent } from '../../store/loading/lazy-component';
import { type ChapterLink, chapterLectureAddress, exampleAddress, handoutAddress } from '../../store/route';
import { Icon, MenuButton, type MenuItem } from '../../ui';

const DownloadsDialog = lazyComponent(async () => (await import('../../lecture/DownloadsDialog')).DownloadsDialog);

interface StoryMenuProps {
  readonly story: Story;
  readonly link: ChapterLink;
  /** The chapter that tells more of this part. */
  readonly more?: { readonly label: string; readonly address: string };
}

/** The other outlets of a story. */
export function StoryMenu({ story: { lesson, steps }, link, more }: StoryMenuProps) {
  const texts = useTexts(TOUR_TEXTS);
  const [isDownloading, setDownloading] = useState(false);
  const lecture = chapterLectureAddress({ ...link, cue: null });
  const item = (id: string, label: string, address: string): MenuItem => ({
    ...{ type: 'item', id, label },
    onSelect: () => window.location.assign(address),
  });
  const embedded = link.run === undefined ? `story=${link.chapter}` : `run=${link.run}`;
  const items = (): MenuItem[] => [
    ...(more ? [item('chapter', more.label, more.address)] : []),
    ...(lesson ? [item('text', texts.makeItYours, exampleAddress(lesson.text)), { type: 'rule' } as const] : []),
    item('lecture', texts.present, chapterLectureAddress(link)),
    item('handout', texts.handout, handoutAddress(lecture)),
    ...(steps[0].together ? [] : [item('embed', texts.embed, `#embed&${embedded}`)]),
    { type: 'item', id: 'download', label: texts.download, onSelect: () => setDownloading(true) },
  ];
  return (
    <>
      <MenuButton className="button button--plain button--icon" label={texts.more} items={items} hideArrow>
        <Icon name="more" />
      </MenuButton>
      {isDownloading && (
        <DownloadsDialog title={texts.download} address={lecture} onClose={() => setDownloading(false)} />
      )}
    </>
  );
}
