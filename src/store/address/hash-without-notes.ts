/** Removes the instructor's notes from every field of a URL hash that can hold them. */
import { linkWithoutSpeakerNotes } from '../../engine/protocols/run-link';
import { decodeLecture, encodeLecture, withoutSpeakerNotes } from '../../engine/share/lecture-file';
import { withoutNoteLines } from '../../engine/share/note-lines';
import { NOTED_FIELDS } from '../route';

let parse: typeof import('../../engine/scenario-text/parse/parse-lesson').parseLesson | undefined;

/** A line that doesn't parse may be a mistyped note, so its whole text is left out, as is any until the parser loads. */
const isReadable = (text: string): boolean => parse?.(text).ok === true;

/** The parser is large, so it loads only for a page whose address can hold a text as it was typed. */
export const needsParser = (hash: string): boolean =>
  parse === undefined && /[#&](?:text=|steps=|example|lecture=saved)/.test(hash);

export async function loadParser(): Promise<void> {
  ({ parseLesson: parse } = await import('../../engine/scenario-text/parse/parse-lesson'));
  FIELDS.steps = rememberingLast(lectureWithoutNotes);
}

function lectureWithoutNotes(link: string): string {
  const read = decodeLecture(link);
  if (!read.ok) return link;
  const bare = withoutSpeakerNotes(read.value, isReadable);
  return JSON.stringify(bare) === JSON.stringify(read.value) ? link : encodeLecture(bare);
}

function textWithoutNotes(field: string): string {
  const text = new URLSearchParams(`text=${field}`).get('text') ?? '';
  const bare = isReadable(text) ? withoutNoteLines(text) : '';
  return bare === text ? field : String(new URLSearchParams({ text: bare })).slice('text='.length);
}

/** Playback updates the URL twice a second, and usually changes only the time. */
function rememberingLast(strip: (value: string) => string): (value: string) => string {
  let last = { value: '', bare: '' };
  return (value) => {
    if (value !== last.value) last = { value, bare: strip(value) };
    return last.bare;
  };
}

const FIELDS: Record<string, (value: string) => string> = {
  run: rememberingLast(linkWithoutSpeakerNotes),
  now: rememberingLast(linkWithoutSpeakerNotes),
  steps: rememberingLast(lectureWithoutNotes),
  text: textWithoutNotes,
};

export const hashWithoutNotes = (hash: string): string =>
  hash.replace(NOTED_FIELDS, (_, mark, name, value) => `${mark}${name}=${FIELDS[name](value)}`);
