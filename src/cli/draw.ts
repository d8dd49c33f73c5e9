/** `raftarium draw FILE`: writes a scenario or a run as SVG, PNG, or Mermaid text, or a run as a scenario. */
import { ASK_TEXTS } from '../ask';
import { fileErrorMessage } from '../class-server/file-errors';
import {
  type DrawOptions,
  drawLesson,
  drawLessonSequence,
  drawLessonSteps,
  lessonIn,
  type SequenceOptions,
} from '../draw';
import {
  isAboutDisks,
  isRunText,
  isScenarioText,
  type Lesson,
  notesOfLesson,
  notesOfPoints,
} from '../engine/scenario-text';
import { defineCommand, parseCommandLine, readIntegerFlag, UsageError } from './arguments';
import { drawRun, type RunToDraw, readRunToDraw, scenarioToPrint } from './draw-run';
import { saveDrawings, saveScenario, saveSlides } from './drawing-files';
import { readLinkOrFile } from './trace';

const HELP = `
Draws a scenario, a link, or a saved run as SVG or PNG for a README, paper, or slide deck.

  raftarium draw example.raft > example.svg
  raftarium draw example.raft --step each --out slide.svg    writes slide-0.svg, slide-1.svg, …
  raftarium draw example.raft --as animation > story.svg
  raftarium draw example.raft --as sequence --from 1 > sequence.svg
  raftarium draw "https://…#run=…&t=1044" --as mermaid
  raftarium draw "https://…#run=…&t=1044" --as scenario > story.raft

  --step N     draw step N, where 0 is the start (default: the last step)
  --step all   draw every step in one image, with captions
  --step each  write one file per step, all the same size
  --as KIND    cluster (default), animation (an SVG that plays up to --step), sequence (a sequence diagram up to
               --step), mermaid (that diagram as text), or scenario (a link or a saved run as a scenario to edit)
  --from N     start the animation or diagram at step N, where 1 leaves out the lines above the first caption
  --for MS     draw a link or a saved run up to this time (default: the time in the link or the file's name)
  --out FILE   write to a file instead of standard output (for .png, first run: npm install @napi-rs/canvas)
  --force      let --out replace a file that you wrote or edited
  --theme T    auto (follows the viewer, and prints light), light, or dark (both without a background)
  --width N    the maximum width in pixels (default: 680; use 360 for phones)
  --lang L     the language of labels and errors: en or zh (by default, labels follow the captions)
`;

/** Ten minutes of a busy cluster is already more than a picture can show. */
const MAX_LENGTH_MS = 600_000;

const TEXT = { type: 'string' } as const;

export const main = defineCommand('draw', HELP, async (argv) => {
  const { flags, positionals } = parseCommandLine(argv, {
    as: TEXT,
    from: TEXT,
    for: TEXT,
    step: TEXT,
    out: TEXT,
    force: { type: 'boolean' },
    theme: TEXT,
    width: TEXT,
    lang: TEXT,
  });
  const { as: kind = 'cluster', from, step, out, theme = 'auto', lang } = flags as Partial<Record<string, string>>;
  const language = lang?.replace(/-CN$/i, '') ?? 'en';
  const width = readIntegerFlag(flags, 'width', 320, 2000, 680);
  if (language !== 'en' && language !== 'zh') throw new UsageError('--lang must be en or zh');
  if (theme !== 'auto' && theme !== 'light' && theme !== 'dark')
    throw new UsageError('--theme must be auto, light, or dark');
  if (step !== undefined && !/^(?:\d{1,4}|all|each)$/.test(step))
    throw new UsageError('--step must be a number, "all", or "each"');
  if (!['cluster', 'animation', 'sequence', 'mermaid', 'scenario'].includes(kind))
    throw new UsageError('--as must be cluster, animation, sequence, mermaid, or scenario');
  const unsuited = ['step', 'from', 'theme', 'width'].find((name) => name in flags);
  if (kind === 'scenario' && unsuited) throw new UsageError(`--${unsuited} doesn't work with --as scenario`);
  if (kind === 'scenario' && out !== undefined && !/\.raft$/i.test(out))
    throw new UsageError('for a scenario, --out must name a file that ends in .raft');
  if (kind === 'cluster' && from !== undefined)
    throw new UsageError('--from needs --as animation, sequence, or mermaid');
  if (kind !== 'cluster' && [from, step].some((one) => one !== undefined && !/^\d+$/.test(one)))
    throw new UsageError(`with --as ${kind}, --from and --step must be numbers`);
  if (kind === 'mermaid' && out !== undefined && !/\.mmd$/i.test(out))
    throw new UsageError('for Mermaid text, --out must name a file that ends in .mmd');
  if (kind === 'animation' && out !== undefined && !/\.svg$/i.test(out))
    throw new UsageError('for an animation, --out must name a file that ends in .svg');
  if (['cluster', 'sequence'].includes(kind) && out !== undefined && !/\.(?:svg|png)$/i.test(out))
    throw new UsageError(
      '--out must name a file that ends in .svg or .png, unless you pass --as mermaid or --as scenario',
    );
  if (step === 'each' && out === undefined) throw new UsageError('--step each needs --out, such as --out slide.svg');
  if (positionals.length !== 1) throw new UsageError('specify one link or file, or - for standard input');
  const input = readLinkOrFile(positionals[0], 'the link');
  const length = readIntegerFlag(flags, 'for', 1, MAX_LENGTH_MS, 0);

  const options: Omit<DrawOptions, 'step'> = {
    theme,
    language: lang === undefined ? undefined : language,
    width: flags.width === undefined ? undefined : width,
  };
  const format = kind === 'mermaid' ? kind : 'svg';
  const isForced = flags.force === true;
  const write = async (drawn: string) => {
    if (out !== undefined) return saveDrawings([[out, drawn]], isForced);
    process.stdout.write(drawn);
    return 0;
  };
  const animate = async (lesson: Lesson, range?: Pick<SequenceOptions, 'from' | 'step'>) => {
    const { drawLessonAnimation } = await import('./draw-lesson-animation');
    return write(await drawLessonAnimation(lesson, { ...options, ...range }));
  };
  const convert = (run: RunToDraw) => {
    const made = scenarioToPrint(run, language);
    if (made.warning !== null) process.stderr.write(`${made.warning}\n`);
    return made.text;
  };
  try {
    const { text } = input;
    if (text.trim() === '') throw new UsageError(`${input.name} is empty`);
    const isRun = isRunText(text) || (length > 0 && !isScenarioText(text));
    const given = isRun ? await readRunToDraw(input, length) : null;
    if (kind === 'scenario') {
      if (given === null)
        throw new UsageError(`--as scenario needs a link or a saved run, and ${input.name} is neither`);
      return out === undefined ? await write(convert(given)) : saveScenario(out, convert(given), isForced);
    }
    if (given?.lesson === null) {
      if (from !== undefined || step !== undefined)
        throw new UsageError('this run has no steps, so use --for MS instead of --step or --from');
      if (kind === 'animation') return await animate(lessonIn(convert(given), options));
      return await write(await drawRun(given, { ...options, format: kind === 'cluster' ? kind : format }));
    }
    const lesson = given?.lesson ?? lessonIn(text, options);
    if (length > 0) throw new UsageError('--for works only with a link or a saved run; for a scenario, use --step');
    // The picture of a story that loses nothing would suggest that fsync doesn't matter.
    for (const note of [...notesOfLesson(lesson, {}).filter(isAboutDisks), ...notesOfPoints(lesson)])
      process.stderr.write(`${ASK_TEXTS[language].note(note)}\n`);
    if (step === 'each' && out !== undefined) return await saveSlides(out, drawLessonSteps(lesson, options), isForced);
    const [first, last] = [from, step].map((one) => (one === undefined ? one : Number(one)));
    if (kind === 'animation') return await animate(lesson, { from: first, step: last });
    const drawn =
      kind === 'cluster'
        ? drawLesson(lesson, { ...options, step: step === 'all' ? step : last })
        : drawLessonSequence(lesson, { ...options, from: first, step: last, format });
    return await write(drawn);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'MODULE_NOT_FOUND')
      throw new UsageError('a PNG requires an extra package: npm install @napi-rs/canvas');
    if (error instanceof RangeError) throw new UsageError(`${input.name}: ${error.message}`);
    if (error instanceof Error && 'syscall' in error) throw new UsageError(fileErrorMessage(error, out, 'write'));
    throw error;
  }
});
