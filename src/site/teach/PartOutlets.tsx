import { useState } from 'react';
import type { TourPart } from '../../activities/chapter/tour-parts';
import { lectureToJson } from '../../engine/share/lecture-file';
import { LECTURE_EDITOR_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { DownloadsDialog } from '../../presenting/DownloadsDialog';
import { LazyClassDialog } from '../../presenting/lazy-lecture-components';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { exampleAddress, handoutAddress, sheetAddress, slidesAddress } from '../../store/route';
import { Button, Icon, MenuButton, type MenuItem } from '../../ui';
import { availablePages } from '../../views/layout/site-sections';
import { embedAddressOfParts, lectureOfParts, textOfParts } from './chosen-parts';
import { lectureAddress } from './useLectureFileActions';

interface PartOutletsProps {
  readonly name: string;
  readonly parts: readonly TourPart[];
}

/** All that can be done with some parts of the tours. */
export function PartOutlets({ name, parts }: PartOutletsProps) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const [dialog, setDialog] = useState<'class' | 'download' | null>(null);
  const lecture = lectureOfParts(name, parts);
  const address = lectureAddress(lecture);
  const go = (to: string) => window.location.assign(to);
  const item = (label: string, to: () => string): MenuItem => ({
    type: 'item',
    id: label,
    label,
    onSelect: () => go(to()),
  });
  const papers = () => [
    item(texts.handout, () => handoutAddress(address)),
    item(editor.pdf, () => slidesAddress(address)),
    item(texts.sheet, () => sheetAddress(address)),
  ];
  const edits = () => [
    item(texts.editText, () => exampleAddress(textOfParts(name, parts))),
    item(texts.editOrder, () => `#teach=${getSavedLectureStore().add(lecture)}`),
  ];
  const close = () => setDialog(null);
  return (
    <>
      <fieldset className="outlets wrap" aria-label={name} disabled={parts.length === 0}>
        <Button
          variant={parts.length === 0 ? undefined : 'primary'}
          icon={<Icon name="play" />}
          onClick={() => go(address)}
        >
          {texts.present}
        </Button>
        <Button onClick={() => setDialog('class')}>{texts.hall.title}</Button>
        <MenuButton label={texts.papers} items={papers}>
          {texts.papers}
        </MenuButton>
        <Button onClick={() => setDialog('download')}>{texts.download}</Button>
        {availablePages().some(({ id }) => id === 'embed') && (
          <Button onClick={() => go(embedAddressOfParts(name, parts))}>{texts.embed}</Button>
        )}
        <MenuButton label={editor.edit} items={edits}>
          {editor.edit}
        </MenuButton>
      </fieldset>
      {dialog === 'class' && (
        <LazyClassDialog
          title={name}
          file={{ text: lectureToJson(lecture), ending: 'lecture.json' }}
          address={address}
          onClose={close}
        />
      )}
      {dialog === 'download' && <DownloadsDialog title={texts.download} address={address} onClose={close} />}
    </>
  );
}
