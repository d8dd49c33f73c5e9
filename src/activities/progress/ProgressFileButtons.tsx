import { useRef, useState } from 'react';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { downloadBlob } from '../../ui/download';
import { type OpeningResult, openProgressFile, progressFileText } from './progress-file';

/** Files larger than this many bytes are rejected, because no progress file is that big. */
const MAX_FILE_SIZE = 5_000_000;

/** Buttons to save all progress to a file and to load it again. */
export function ProgressFileButtons() {
  const texts = useTexts(PROGRESS_TEXTS).file;
  const input = useRef<HTMLInputElement>(null);
  const [result, setResult] = useState<OpeningResult | null>(null);
  const save = () =>
    downloadBlob(new Blob([progressFileText()], { type: 'application/json' }), 'raftarium-challenges.json');
  const open = async (file: File) =>
    setResult(openProgressFile(file.size > MAX_FILE_SIZE ? '' : await file.text().catch(() => '')));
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
      <span aria-live="polite">{result && texts[result]}</span>
    </>
  );
}
