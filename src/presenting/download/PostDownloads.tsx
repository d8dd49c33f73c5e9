/** Exports one part of a lecture as an animated SVG, a strip, a GIF, or a video, for sites that don't allow scripts. */
import { useMemo, useState } from 'react';
import { PHONE_WIDTH } from '../../figure/draw-sequence';
import { DOWNLOAD_TEXTS, useTexts } from '../../i18n';
import { markdownImageOf } from '../../tools/export/clipboard-formats';
import { useExportJob } from '../../tools/export/useExportJob';
import { Button, Checkbox, SelectField, TextField } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { type PostFormat, postFile, secondsOfPost } from '../post/post-file';
import { centralStepsOf, defaultPartOf, keyStepsOfPost, type PostPart } from '../post/post-steps';
import { altTextOf } from '../post/post-stills';
import { CodeToCopy } from '../share/CodeToCopy';

interface PostDownloadsProps {
  readonly parts: readonly PostPart[];
  readonly stepId?: string | null;
}

/** The indexes of the first and last step to export. */
type StepRange = readonly [first: number, last: number];

export function PostDownloads({ parts, stepId }: PostDownloadsProps) {
  const { stage } = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const [part, setPart] = useState(() => defaultPartOf(parts, stepId));
  const [choice, setChoice] = useState<StepRange | 'central' | 'key'>('central');
  const [isNarrow, setNarrow] = useState(false);
  const range = typeof choice === 'string' ? null : choice;
  const hasCentral = centralStepsOf(part).length > 0;
  const { image, film, seconds } = useMemo(() => {
    const steps = range === null ? keyStepsOfPost(part) : part.steps.slice(range[0], range[1] + 1);
    const image = { part, steps, texts: stage, isClip: false, width: isNarrow ? PHONE_WIDTH : undefined };
    const film = choice === 'central' && hasCentral ? { ...image, steps: centralStepsOf(part), isClip: true } : image;
    return { image, film, seconds: secondsOfPost(film) };
  }, [part, choice, range, hasCentral, stage, isNarrow]);
  const [altText, setAltText] = useState('');
  /** The name of the last image that was downloaded. */
  const [imageName, setImageName] = useState('');
  const [outcome, setOutcome] = useState('');
  const { running, start, cancel } = useExportJob<PostFormat>();
  const download = (format: PostFormat) => {
    setOutcome('');
    if (running?.kind === format) return cancel();
    const make = async (progress: (part: number) => boolean) => {
      const post = format === 'picture' ? image : film;
      const file = await postFile(post, format, progress);
      if (file === null || !progress(1)) return;
      const name = downloadBlobWithSafeName(file.blob, part.title || 'raftarium', file.ending);
      setOutcome(texts.fileMade(name));
      setAltText(altTextOf(post));
      setImageName(format === 'video' ? '' : name);
    };
    return start(format, make, () => setOutcome(texts.notMade));
  };
  return (
    <section className="download">
      <div className="download__choices">
        {parts.length > 1 && (
          <SelectField
            quiet
            label={texts.part}
            value={parts.indexOf(part)}
            choices={parts.map(({ title }, i) => ({ value: i, label: title }))}
            onChange={(i) => {
              setPart(parts[i]);
              if (range !== null) setChoice('central');
            }}
          />
        )}
        <SelectField
          quiet
          label={texts.steps}
          value={film.isClip ? 'central' : range === null ? 'key' : 'range'}
          choices={[
            ...(hasCentral ? [{ value: 'central', label: texts.central }] : []),
            { value: 'key', label: texts.keySteps },
            { value: 'range', label: texts.range },
          ]}
          onChange={(value) => setChoice(value === 'key' || value === 'central' ? value : [0, part.steps.length - 1])}
        />
      </div>
      {range !== null && <RangeFields part={part} range={range} onChange={setChoice} />}
      <Checkbox label={texts.narrow} checked={isNarrow} onChange={setNarrow} />
      <div className="wrap">
        {(['animation', 'picture', 'gif', 'video'] as const).map((format) => (
          <Button
            key={format}
            variant={format === 'animation' && altText === '' ? 'primary' : undefined}
            onClick={() => download(format)}
          >
            {running?.kind === format ? texts.cancel : texts.formats[format]}
          </Button>
        ))}
        {running && <progress aria-label={texts.formats[running.kind]} max={1} value={running.part} />}
      </div>
      <p>{texts.postAbout(seconds, film.isClip)}</p>
      <p role="status">{outcome}</p>
      {imageName !== '' && (
        <>
          <h3>{texts.markdown}</h3>
          <CodeToCopy key={imageName} text={markdownImageOf(imageName, altText)} autoFocus />
        </>
      )}
      {altText !== '' && (
        <TextField
          label={texts.altText}
          hint={texts.altTextHint}
          rows={2}
          value={altText}
          autoFocus={imageName === ''}
          onFocus={(event) => event.target.select()}
          onChange={setAltText}
        />
      )}
    </section>
  );
}

interface RangeFieldsProps {
  readonly part: PostPart;
  readonly range: StepRange;
  readonly onChange: (range: StepRange) => void;
}

/** Fields for the first and last step. If one is moved past the other, both change, so the range is never empty. */
function RangeFields({ part, range: [first, last], onChange }: RangeFieldsProps) {
  const texts = useTexts(DOWNLOAD_TEXTS);
  const choices = part.steps.map(({ name }, i) => ({ value: i, label: `${i + 1}. ${name}` }));
  const chooseFirst = (i: number) => onChange([i, Math.max(i, last)]);
  const chooseLast = (i: number) => onChange([Math.min(first, i), i]);
  return (
    <div className="download__range">
      <SelectField label={texts.firstStep} value={first} choices={choices} onChange={chooseFirst} />
      <SelectField label={texts.lastStep} value={last} choices={choices} onChange={chooseLast} />
    </div>
  );
}
