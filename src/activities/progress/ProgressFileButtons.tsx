import { useRef, useState } from 'react';
import { decodeFile } from '../../engine/share/decode-text';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { downloadBlob } from '../../ui/download';
import type { OpeningResult } from './progress-file';

const loadProgressFile = () => import('./progress-file');

/** Files larger than this many bytes are rejected, because no progress file is that big. */
const MAX_FILE_SIZE = 5_000_000;

/** Buttons to save all progress to a file and to load it again. */
export function ProgressFileButtons() {
  const texts = useTexts(PROGRESS_TEXTS).file;
  const input = useRef<HTMLInputElement>(null);
  const { missing, notText } = useTexts().app;
  const [result, setResult] = useState<OpeningResult | 'missing' | 'notText' | null>(null);
  const fail = () => setResult('missing');
  const save = () =>
    loadProgressFile().then(({ progressFileText }) => {
      downloadBlob(new Blob([progressFileText()], { type: 'application/json' }), 'raftarium-challenges.json');
    }, fail);
  const open = async (file: File) => {
    const text = file.size > MAX_FILE_SIZE ? '' : await decodeFile(file).catch(() => '');
    if (text === null) return setResult('notText');
    await loadProgressFile().then(({ openProgressFile }) => setResult(openProgressFile(text)), fail);
  };
  return (
    <>
      <Button onClick={save}>{texts.save}</Button>
      <Button onClick={() => input.current?.click()}>{texts.open}</Button>
      <input
        ref={input}
        type="file"
        accept=".json,application/json"
        hidden
        onChange={({ target }) => {
          if (target.files?.[0]) void open(target.files[0]);
          target.value = '';
        }}
      />
      <span aria-live="polite">
        {result === 'missing' ? missing.text : result === 'notText' ? notText : result && texts[result]}
      </span>
    </>
  );
}
