import { useState } from 'react';
import type { Lesson } from '../../engine/scenario-text';
import { EXAMPLE_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { useExportJob } from '../../tools/export/useExportJob';
import { Button } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import type { ExampleFormat } from './example-files';

/** The example as a picture or a film, for places without scripts. `whole` is null while its text has an error. */
export function ExampleDownloads({ whole }: { readonly whole: Lesson | null }) {
  const store = useAppStore();
  const { stage } = useTexts();
  const words = useTexts(EXAMPLE_TEXTS).downloads;
  const { running, start, cancel } = useExportJob<ExampleFormat>();
  const [hasFailed, setFailed] = useState(false);
  const download = (format: ExampleFormat) => {
    setFailed(false);
    if (whole === null || running?.kind === format) return cancel();
    const make = async (progress: (part: number) => boolean) => {
      const { exampleFile } = await import('./example-files');
      const { run } = store.getState().session;
      const file = await exampleFile(whole, format, { texts: stage, run, time: store.time(), progress });
      if (file !== null && progress(1)) downloadBlobWithSafeName(file.blob, whole.title || 'example', file.ending);
    };
    return start(format, make, () => setFailed(true));
  };
  return (
    <div className="wrap">
      <span className="quiet">{words.title}</span>
      {(['png', 'gif', 'video'] as const).map((format) => (
        <Button key={format} disabled={whole === null} onClick={() => download(format)}>
          {running?.kind === format ? words.cancel : words[format]}
        </Button>
      ))}
      {running === null ? null : <progress aria-label={words[running.kind]} max={1} value={running.part} />}
      {hasFailed ? <p role="alert">{words.failed}</p> : null}
    </div>
  );
}
