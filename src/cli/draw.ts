/** `raftarium draw FILE`: writes a scenario as SVG or PNG. */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileErrorMessage } from '../class-server/file-errors';
import { requireOptional } from '../class-server/optional-package';
import { type DrawOptions, draw, drawSteps } from '../draw';
import { okResult } from '../engine/utils';
import { parseCommandLine, printHelpIfAsked, printUsageError, readIntegerFlag, readTextFile } from './arguments';

const HELP = `
Draws a scenario as SVG or PNG for a README, paper, or slide deck.

  raftarium draw example.raft > example.svg
  raftarium draw example.raft --step each --out slide.svg    writes slide-0.svg, slide-1.svg, …

  --step N     draw step N, where 0 is the start (default: the last step)
  --step all   draw every step in one image, with captions
  --step each  write one file per step, all the same size
  --out FILE   write to a file instead of standard output (for .png, first run: npm install @napi-rs/canvas)
  --theme T    auto (follows the viewer, and prints light), light, or dark (both without a background)
  --width N    the maximum width in pixels (default: 680)
  --lang L     output language: en or zh
`;

const TEXT = { type: 'string' } as const;

export async function main(argv: string[]): Promise<number> {
  if (printHelpIfAsked(argv, HELP)) return 0;
  const refuse = (reason: string) => printUsageError('draw', reason);
  const read = parseCommandLine(argv, { step: TEXT, out: TEXT, theme: TEXT, width: TEXT, lang: TEXT });
  if (!read.ok) return refuse(read.error);
  const { flags, positionals } = read.value;
  const { step, out, theme = 'auto', lang = 'en' } = flags as Partial<Record<string, string>>;
  const language = lang.replace(/-CN$/i, '');
  const width = readIntegerFlag(flags, 'width', 320, 2000, 680);
  if (!width.ok) return refuse(width.error);
  if (language !== 'en' && language !== 'zh') return refuse('--lang must be en or zh');
  if (theme !== 'auto' && theme !== 'light' && theme !== 'dark') return refuse('--theme must be auto, light, or dark');
  if (step !== undefined && !/^(?:\d{1,4}|all|each)$/.test(step))
    return refuse('--step must be a number, "all", or "each"');
  if (out !== undefined && !/\.(?:svg|png)$/i.test(out))
    return refuse('--out must name a file that ends in .svg or .png');
  if (step === 'each' && out === undefined) return refuse('--step each needs --out, such as --out slide.svg');
  if (positionals.length !== 1) return refuse('specify one scenario file, or - for standard input');
  const [file] = positionals;
  const input = file === '-' ? okResult(readFileSync(0, 'utf8')) : readTextFile(file);
  if (!input.ok) return refuse(input.error);

  const options: DrawOptions = { theme, language, width: width.value };
  try {
    if (step === 'each') {
      for (const one of drawSteps(input.value, options))
        await save(`${out?.slice(0, -4)}-${one.step}${out?.slice(-4)}`, one.svg);
      return 0;
    }
    const svg = draw(input.value, { ...options, step: step === undefined || step === 'all' ? step : Number(step) });
    if (out === undefined) process.stdout.write(svg);
    else await save(out, svg);
    return 0;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'MODULE_NOT_FOUND')
      return refuse('a PNG requires an extra package: npm install @napi-rs/canvas');
    if (error instanceof RangeError) return refuse(`${file === '-' ? 'standard input' : file}: ${error.message}`);
    if (error instanceof Error && 'syscall' in error) return refuse(fileErrorMessage(error, out, 'write'));
    throw error;
  }
}

/** A PNG has this many pixels per pixel of the picture, so that it's sharp on slides and phones. */
const PNG_SCALE = 2;

async function pngOf(svg: string): Promise<Buffer> {
  const { createCanvas, loadImage } = requireOptional<typeof import('@napi-rs/canvas')>('@napi-rs/canvas');
  const larger = svg.replace(
    /width="(\d+)" height="(\d+)"/,
    (_, width, height) => `width="${width * PNG_SCALE}" height="${height * PNG_SCALE}"`,
  );
  const image = await loadImage(Buffer.from(larger));
  const canvas = createCanvas(image.width, image.height);
  canvas.getContext('2d').drawImage(image, 0, 0);
  return canvas.encode('png');
}

async function save(path: string, svg: string): Promise<void> {
  writeFileSync(path, /\.png$/i.test(path) ? await pngOf(svg) : svg);
  process.stdout.write(`${path}\n`);
}
