import { useState } from 'react';
import { decodeFile } from '../../../engine/share/decode-text';
import { PROGRESS_TEXTS, useTexts } from '../../../i18n';
import { protectSavedWork } from '../../../store/lasting-storage';
import { Button, FileButton } from '../../../ui';
import { downloadBlob } from '../../../ui/download';
import type { OpeningNote } from './backup';

const loadBackup = () => import('./backup');

/** Files larger than this many bytes are rejected, because no browser stores that much. */
const MAX_FILE_SIZE = 50_000_000;

export function BackupButtons({ onOpened }: { readonly onOpened?: () => void }) {
  const texts = useTexts(PROGRESS_TEXTS).file;

  const { missing, notText } = useTexts().app;
  const { list } = useTexts().common;
  const [notes, setNotes] = useState<readonly (OpeningNote | 'missing' | 'notText')[]>([]);
  const messages = { ...texts, missing: missing.text, notText };
  const fail = () => setNotes(['missing']);
  const save = () =>
    loadBackup().then(({ backupText }) => {
      downloadBlob(new Blob([backupText()], { type: 'application/json' }), 'raftarium-backup.json');
      protectSavedWork();
    }, fail);
  const open = async (file: File) => {
    const text = file.size > MAX_FILE_SIZE ? '' : await decodeFile(file).catch(() => '');
    if (text === null) return setNotes(['notText']);
    await loadBackup().then(({ openBackup }) => setNotes(openBackup(text)), fail);
    onOpened?.();
  };
  return (
    <>
      <Button onClick={save}>{texts.save}</Button>
      <FileButton accept=".json,application/json" onFile={open}>
        {texts.open}
      </FileButton>
      <span aria-live="polite">
        {notes
          .map((note) =>
            typeof note === 'string'
              ? messages[note]
              : texts.partly(list(note.unreadable.map((kind) => texts.kinds[kind]))),
          )
          .join(' ')}
      </span>
    </>
  );
}
