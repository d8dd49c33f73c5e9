import { useState } from 'react';
import type { Lecture } from '../../engine/share/lecture-file';
import { LECTURE_EDITOR_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { LazyClassDialog, LazyDownloadDialog } from '../../presenting/lazy-lecture-components';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { Button, Icon } from '../../ui';
import { availablePages } from '../../views/layout/site-sections';

interface LectureOutletsProps {
  readonly name: string;
  readonly isEmpty?: boolean;
  readonly hasOurNotes?: boolean;
  /** Present is the page's dark button. */
  readonly isMain?: boolean;
  readonly isEmbeddable?: boolean;
  /** Asked for only on a press, because a text has to be compiled first. Null: it cannot be presented. */
  readonly open: () => { readonly address: string; embedAddress?(): string } | null;
  /** What `raftarium class` is started with. */
  readonly file: { readonly text: string; readonly ending: 'lecture.json' | 'raft' };
  /** What “Edit a copy” copies. */
  readonly original?: Lecture;
}

/** All that can be done with a lecture. */
export function LectureOutlets(props: LectureOutletsProps) {
  const { name, isEmpty = false, hasOurNotes, isMain, isEmbeddable = true, open, file, original } = props;
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const [dialog, setDialog] = useState<{ readonly kind: 'class' | 'download'; readonly address: string } | null>(null);
  const go = (to: (address: string, embedAddress?: () => string) => string) => () => {
    const opened = open();
    if (opened !== null) window.location.assign(to(opened.address, opened.embedAddress));
  };
  const show = (kind: 'class' | 'download') => () => {
    const opened = open();
    setDialog(opened && { kind, address: opened.address });
  };
  const close = () => setDialog(null);
  return (
    <>
      <fieldset className="outlets wrap" aria-label={name} disabled={isEmpty}>
        <Button
          variant={isEmpty || !isMain ? undefined : 'primary'}
          icon={<Icon name="play" />}
          aria-label={isMain ? undefined : editor.presentOf(name)}
          onClick={go((address) => address)}
        >
          {texts.present}
        </Button>
        <Button onClick={show('class')}>{texts.hall.title}</Button>
        <Button onClick={show('download')}>{texts.download}</Button>
        {isEmbeddable && availablePages().some(({ id }) => id === 'embed') && (
          <Button onClick={go((address, embedAddress) => embedAddress?.() ?? address)}>{texts.embed}</Button>
        )}
        {original && (
          <Button onClick={() => window.location.assign(`#teach=${getSavedLectureStore().add(original)}`)}>
            {texts.editCopy}
          </Button>
        )}
      </fieldset>
      {dialog?.kind === 'class' && (
        <LazyClassDialog title={name} file={file} address={dialog.address} onClose={close} />
      )}
      {dialog?.kind === 'download' && (
        <LazyDownloadDialog address={dialog.address} hasOurNotes={hasOurNotes} onClose={close} />
      )}
    </>
  );
}
