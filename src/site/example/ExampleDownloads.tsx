import { useEffect, useRef, useState } from 'react';
import type { Lesson } from '../../engine/scenario-text';
import { EXAMPLE_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { Button } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import type { ExampleFormat } from './example-files';

/** The example as a picture or a film, for places without scripts. `whole` is null while its text has an error. */
export function ExampleDownloads({ whole }: { readonly whole: Lesson | null }) {
  const store = useAppStore();
  const { stage } = useTexts();
  const words = useTexts(EXAMPLE_TEXTS).downloads;
  const [making, setMaking] = useState<{ readonly format: ExampleFormat; readonly part: number } | null>(null);
  const [hasFailed, setFailed] = useState(false);
  const job = useRef<AbortController | null>(null);
  useEffect(() => () => job.current?.abort(), []);

  const download = async (format: ExampleFormat) => {
    job.current?.abort();
    setFailed(false);
    if (whole === null || making?.format === format) return setMaking(null);
    job.current = new AbortController();
    const { signal } = job.current;
    const progress = (part: number) => {
      if (!signal.aborted) setMaking({ format, part });
      return !signal.aborted;
    };
    progress(0);
    try {
      const { exampleFile } = await import('./example-files');
      const { run } = store.getState().session;
      const file = await exampleFile(whole, format, { texts: stage, run, time: store.time(), progress });
      if (file !== null && !signal.aborted) downloadBlobWithSafeName(file.blob, whole.title || 'example', file.ending);
    } catch {
      setFailed(true);
    }
    if (!signal.aborted) setMaking(null);
  };
  return (
    <div className="wrap">
      <span className="quiet">{words.title}</span>
      {(['png', 'gif', 'video'] as const).map((format) => (
        <Button key={format} disabled={whole === null} onClick={() => download(format)}>
          {making?.format === format ? words.cancel : words[format]}
        </Button>
      ))}
      {making === null ? null : <progress aria-label={words[making.format]} max={1} value={making.part} />}
      {hasFailed ? <p role="alert">{words.failed}</p> : null}
    </div>
  );
}
