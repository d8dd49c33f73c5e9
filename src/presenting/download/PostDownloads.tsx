/** A part as a picture or a film, for places that run no scripts. */
import { useState } from 'react';
import { DOWNLOAD_TEXTS, useTexts } from '../../i18n';
import { useExportJob } from '../../tools/export/useExportJob';
import { Button, SelectField, TextField } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { type PostFormat, postFile } from '../post/post-file';
import { decisiveStepsOf, keyStepsOfPost, type PostPart } from '../post/post-steps';
import { altTextOf } from '../post/post-stills';

interface PostDownloadsProps {
  readonly parts: readonly PostPart[];
  readonly stepId?: string | null;
}

/** `choice` is "key", "all", or the index of one step. */
function stepsOf(part: PostPart, choice: string, format: PostFormat) {
  if (choice === 'key') return format === 'picture' ? keyStepsOfPost(part) : decisiveStepsOf(part);
  return choice === 'all' ? part.steps : [part.steps[Number(choice)]];
}

export function PostDownloads({ parts, stepId }: PostDownloadsProps) {
  const { stage } = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const [part, setPart] = useState(() => parts.find(({ steps }) => steps.some(({ id }) => id === stepId)) ?? parts[0]);
  const [choice, setChoice] = useState('key');
  const [altText, setAltText] = useState('');
  const [hasFailed, setFailed] = useState(false);
  const { running, start, cancel } = useExportJob<PostFormat>();
  const download = (format: PostFormat) => {
    setFailed(false);
    if (running?.kind === format) return cancel();
    const make = async (progress: (part: number) => boolean) => {
      const post = { part, steps: stepsOf(part, choice, format), texts: stage };
      const file = await postFile(post, format, progress);
      if (file === null || !progress(1)) return;
      downloadBlobWithSafeName(file.blob, part.title || 'raftarium', file.ending);
      setAltText(altTextOf(post));
    };
    return start(format, make, () => setFailed(true));
  };
  return (
    <section className="download">
      <h3>{texts.post}</h3>
      <div className="download__choices">
        {parts.length > 1 && (
          <SelectField
            quiet
            label={texts.part}
            value={String(parts.indexOf(part))}
            choices={parts.map(({ title }, i) => ({ value: String(i), label: title }))}
            onChange={(i) => {
              setPart(parts[Number(i)]);
              setChoice('key');
            }}
          />
        )}
        <SelectField
          quiet
          label={texts.steps}
          value={choice}
          choices={[
            { value: 'key', label: texts.keySteps },
            { value: 'all', label: texts.wholePart },
            ...part.steps.map(({ name }, i) => ({
              value: String(i),
              label: `${i + 1}. ${name}`,
              group: texts.oneStep,
            })),
          ]}
          onChange={setChoice}
        />
      </div>
      <div className="wrap">
        {(['picture', 'gif', 'video'] as const).map((format) => (
          <Button key={format} onClick={() => download(format)}>
            {running?.kind === format ? texts.cancel : texts.formats[format]}
          </Button>
        ))}
        {running && <progress aria-label={texts.formats[running.kind]} max={1} value={running.part} />}
      </div>
      <p role="status">{hasFailed ? texts.notMade : texts.postAbout}</p>
      {altText !== '' && (
        <TextField
          label={texts.altText}
          hint={texts.altTextHint}
          rows={4}
          value={altText}
          autoFocus
          onFocus={(event) => event.target.select()}
          onChange={setAltText}
        />
      )}
    </section>
  );
}
