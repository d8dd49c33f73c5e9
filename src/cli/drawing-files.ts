/** Saves what `raftarium draw` drew, without replacing a file that the user wrote or edited. */
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { requireOptional } from '../class-server/optional-package';
import { digestOf, hasDigest } from '../engine/share/file-digest';
import { editedFilesError, printUsageError } from './arguments';

/** A PNG has this many pixels per pixel of the picture, so that it's sharp on slides and phones. */
const PNG_SCALE = 2;

const PNG_HEADER_BYTES = 33;

const isPng = (path: string) => /\.png$/i.test(path);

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

/** Adds a digest of the contents as a comment or a PNG text chunk, so that a later edit can be detected. */
async function stamped(path: string, bytes: Buffer): Promise<Buffer> {
  const stamp = `Raftarium ${await digestOf(bytes)}`;
  if (!isPng(path)) return Buffer.from(`${bytes}${/\.mmd$/i.test(path) ? `%% ${stamp}` : `<!-- ${stamp} -->`}\n`);
  const chunk = Buffer.from(`\0\0\0\x1btEXtSoftware\0${stamp}\0\0\0\0`);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return Buffer.concat([bytes.subarray(0, PNG_HEADER_BYTES), chunk, bytes.subarray(PNG_HEADER_BYTES)]);
}

const STAMP = /(?:%%|<!--) Raftarium (\w{8})(?: -->)?\r?\n$|.{4}tEXtSoftware\0Raftarium (\w{8}).{4}/s;

function isOurs(path: string): Promise<boolean> {
  const there = readFileSync(path, 'latin1');
  const [, inText, inPng] = STAMP.exec(there) ?? [];
  return hasDigest(Buffer.from(there.replace(STAMP, ''), 'latin1'), inText ?? inPng);
}

const isReplaceable = async (path: string) => !existsSync(path) || statSync(path).size === 0 || isOurs(path);

/** Writes all of the files or none, and returns the exit code. */
export async function saveDrawings(
  files: readonly (readonly [path: string, drawn: string])[],
  isForced: boolean,
): Promise<number> {
  const edited: string[] = [];
  for (const [path] of files) if (!isForced && !(await isReplaceable(path))) edited.push(path);
  if (edited.length > 0) return printUsageError('draw', editedFilesError(edited));
  for (const [path, drawn] of files) {
    writeFileSync(path, await stamped(path, isPng(path) ? await pngOf(drawn) : Buffer.from(drawn)));
    process.stdout.write(`${path}\n`);
  }
  return 0;
}

/** Saves a scenario and returns the exit code. It's meant to be edited, so it has no digest and replaces no file. */
export function saveScenario(path: string, text: string, isForced: boolean): number {
  if (!isForced && existsSync(path) && statSync(path).size > 0)
    return printUsageError('draw', `${path} already exists; pass --force to replace it`);
  writeFileSync(path, text);
  process.stdout.write(`${path}\n`);
  return 0;
}

/** Saves one numbered file per step, and removes the slides that only an earlier version of the scenario had. */
export async function saveSlides(
  out: string,
  slides: readonly { readonly step: number; readonly svg: string }[],
  isForced: boolean,
): Promise<number> {
  const pathOf = (step: number) => `${out.slice(0, -4)}-${step}${out.slice(-4)}`;
  const code = await saveDrawings(
    slides.map(({ step, svg }) => [pathOf(step), svg]),
    isForced,
  );
  if (code !== 0) return code;
  const steps = slides.map(({ step }) => step);
  // The slides end at the first gap, because a file such as slide-2024.svg is another drawing.
  for (let step = 0; step <= Math.max(...steps) || existsSync(pathOf(step)); step++) {
    const path = pathOf(step);
    if (steps.includes(step) || !existsSync(path)) continue;
    const isStale = await isOurs(path);
    if (isStale) rmSync(path);
    const outcome = isStale ? `removed ${path}, because` : `kept your own ${path}, although`;
    process.stderr.write(`draw: ${outcome} there is no step ${step}\n`);
  }
  return 0;
}
