/** Exports one part of a lecture as an animated SVG, a strip, a GIF, or a video, for sites that don't allow scripts. */
import { useMemo, useState } from 'react';
import { PHONE_WIDTH } from '../../figure/draw-sequence';
import { DOWNLOAD_TEXTS, useTexts } from '../../i18n';
import { stepNumbersOf } from '../../steps/step-numbers';
import { useExportJob } from '../../tools/export/useExportJob';
import { Button, SelectField, TextField } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { type PostFormat, postFile, previewOfPost, secondsOfPost } from '../post/post-file';
import { centralStepsOf, keyStepsOfPost, type PostPart } from '../post/post-steps';
import { altTextOf, MAX_STEPS_IN_FILM } from '../post/post-stills';
import type { PostChoices } from '../share/PageSteps';
import { Panes } from '../share/Panes';
import { withChosenPoster } from '../share/poster-choice';
import { imageNameOf, rangeNameOf } from './file-name';
import { MarkdownSteps } from './MarkdownSteps';

interface PostDownloadsProps extends PostChoices {
  readonly part: PostPart;
  /** The files' name, without an extension. */
  readonly name: string;
}

const THEMES = ['auto', 'light', 'dark'] as const;

/** The indexes of the first and last step to export. */
type StepRange = readonly [first: number, last: number];

export function PostDownloads({ part: given, name, tool, width, poster }: PostDownloadsProps) {
  const part = useMemo(() => withChosenPoster(given, poster.id), [given, poster.id]);
  const { stage } = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const [choice, setChoice] = useState<StepRange | 'central' | 'key'>(() =>
    part.steps.some((step) => step.isPoster && !centralStepsOf(part).includes(step)) ? 'key' : 'central',
  );
  const [theme, setTheme] = useState<(typeof THEMES)[number]>('auto');
  const isNarrow = width.isPhone;
  const range = typeof choice === 'string' ? null : choice;
  const hasCentral = centralStepsOf(part).length > 0;
  const { image, film, seconds, preview } = useMemo(() => {
    const steps = range === null ? keyStepsOfPost(part) : part.steps.slice(range[0], range[1] + 1);
    const image = { part, steps, texts: stage, theme, isClip: false, width: isNarrow ? PHONE_WIDTH : undefined };
    const film = choice === 'central' && hasCentral ? { ...image, steps: centralStepsOf(part), isClip: true } : image;
    if (film.steps.length > MAX_STEPS_IN_FILM) return { image, film, seconds: null, preview: null };
    return { image, film, seconds: secondsOfPost(film), preview: previewOfPost(film) };
  }, [part, choice, range, hasCentral, stage, isNarrow, theme]);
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
      // A strip has no clip, so its key steps are its usual ones.
      const isInsteadOfClip = hasCentral && !post.isClip && format !== 'picture';
      const steps = range ? rangeNameOf(stepNumbersOf(part.steps), ...range) : isInsteadOfClip ? 'key-steps' : '';
      const saved = downloadBlobWithSafeName(file.blob, imageNameOf(name, { steps, theme, isNarrow }), file.ending);
      setOutcome(texts.fileMade(saved));
      setAltText(altTextOf(post));
      setImageName(format === 'video' ? '' : saved);
    };
    return start(format, make, () => setOutcome(texts.notMade));
  };
  return (
    <Panes
      width={width}
      preview={preview && <img src={`data:image/svg+xml,${encodeURIComponent(preview)}`} alt={texts.previewAlt} />}
    >
      <section className="download">
        <div className="download__choices">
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
        <SelectField
          quiet
          label={texts.theme}
          value={theme}
          choices={THEMES.map((value) => ({ value, label: texts.themes[value] }))}
          onChange={setTheme}
        />
        <div className="wrap">
          {(['animation', 'picture', 'gif', 'video'] as const).map((format) => (
            <Button
              key={format}
              variant={format === 'animation' && altText === '' ? 'primary' : undefined}
              disabled={seconds === null && format !== 'picture'}
              onClick={() => download(format)}
            >
              {running?.kind === format ? texts.cancel : texts.formats[format]}
            </Button>
          ))}
          {running && <progress aria-label={texts.formats[running.kind]} max={1} value={running.part} />}
        </div>
        <p>{seconds === null ? texts.tooLong(MAX_STEPS_IN_FILM) : texts.postAbout(seconds, film.isClip)}</p>
        <p role="status">{outcome}</p>
        {imageName !== '' && <MarkdownSteps file={imageName} altText={altText} tool={tool} />}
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
    </Panes>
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
  const numbers = stepNumbersOf(part.steps);
  const choices = part.steps.map(({ name }, i) => ({ value: i, label: `${numbers[i]}. ${name}` }));
  const chooseFirst = (i: number) => onChange([i, Math.max(i, last)]);
  const chooseLast = (i: number) => onChange([Math.min(first, i), i]);
  return (
    <div className="download__range">
      <SelectField label={texts.firstStep} value={first} choices={choices} onChange={chooseFirst} />
      <SelectField label={texts.lastStep} value={last} choices={choices} onChange={chooseLast} />
    </div>
  );
}
