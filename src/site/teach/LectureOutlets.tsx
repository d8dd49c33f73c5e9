import { useState } from 'react';
import { LECTURE_EDITOR_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { LazyClassDialog, LazyShareDialog } from '../../presenting/lazy-lecture-components';
import { navigate } from '../../store/address/url-writer';
import { Button, Icon, IconMenuButton, type MenuItem, menuItem, onSingleClick } from '../../ui';
import { availablePages } from '../../views/layout/site-sections';

interface LectureOutletsProps {
  readonly name: string;
  readonly isEmpty?: boolean;
  readonly hasOurNotes?: boolean;
  readonly isMain?: boolean;
  readonly isEmbeddable?: boolean;
  /** Returns the lecture's URLs. Called lazily because it may compile a lesson. */
  readonly open: () => { readonly address: string; embedAddress(): string };
  /** The file to pass to `raftarium class`. */
  readonly file: { readonly text: string; readonly ending: 'lecture.json' | 'raft' };
  /** Returns the ID of the saved lecture to edit. */
  readonly edit: () => string;
  /** Whether the buttons act on the instructor's copy of a ready-made lecture. */
  readonly isCopy?: boolean;
}

export function LectureOutlets(props: LectureOutletsProps) {
  const { name, isEmpty, hasOurNotes, isMain, isEmbeddable = true, open, file, edit, isCopy } = props;
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const [dialog, setDialog] = useState<'class' | 'download' | null>(null);
  // Another tab can edit the lecture while a dialog is open.
  const latest = dialog && open();
  const close = () => setDialog(null);
  const embed = () => navigate(open().embedAddress());
  const canEmbed = isEmbeddable && availablePages().some(({ id }) => id === 'embed');
  const items = (): MenuItem[] => [
    menuItem(texts.classroom.title, () => setDialog('class')),
    ...(canEmbed ? [menuItem(isCopy ? texts.embedOriginal : texts.embed, embed)] : []),
  ];
  return (
    <>
      <fieldset className="outlets wrap" aria-label={name} disabled={isEmpty}>
        <Button
          variant={isEmpty || !isMain ? undefined : 'primary'}
          icon={<Icon name="play" />}
          aria-label={isMain || isCopy ? undefined : editor.presentOf(name)}
          onClick={() => navigate(open().address)}
        >
          {isCopy ? texts.presentCopy : texts.present}
        </Button>
        <Button onClick={onSingleClick(() => navigate(`#teach=${edit()}`))}>
          {isCopy ? texts.editOwnCopy : texts.editCopy}
        </Button>
        <Button onClick={() => setDialog('download')}>{texts.download}</Button>
        <IconMenuButton label={editor.more(name)} items={items} />
      </fieldset>
      {latest && dialog === 'class' && (
        <LazyClassDialog title={name} file={file} address={latest.address} onClose={close} />
      )}
      {latest && dialog === 'download' && (
        <LazyShareDialog first="slides" lecture={latest.address} hasOurNotes={hasOurNotes} onClose={close} />
      )}
    </>
  );
}
