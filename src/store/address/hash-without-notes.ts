/** Removes the instructor's notes from every field of a URL hash that can hold them. */
import { linkWithoutSpeakerNotes } from '../../engine/protocols/run-link';
import { decodeLecture, encodeLecture, withoutSpeakerNotes } from '../../engine/share/lecture-file';
import { withoutNoteLines } from '../../engine/share/note-lines';
import { NOTED_FIELDS } from '../route';

function lectureWithoutNotes(link: string): string {
  const read = decodeLecture(link);
  if (!read.ok) return link;
  const bare = withoutSpeakerNotes(read.value);
  return JSON.stringify(bare) === JSON.stringify(read.value) ? link : encodeLecture(bare);
}

function textWithoutNotes(field: string): string {
  const text = new URLSearchParams(`text=${field}`).get('text') ?? '';
  const bare = withoutNoteLines(text, true);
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

const FIELDS: Readonly<Record<string, (value: string) => string>> = {
  run: rememberingLast(linkWithoutSpeakerNotes),
  now: rememberingLast(linkWithoutSpeakerNotes),
  steps: rememberingLast(lectureWithoutNotes),
  text: textWithoutNotes,
};

export const hashWithoutNotes = (hash: string): string =>
  hash.replace(NOTED_FIELDS, (_, mark, name, value) => `${mark}${name}=${FIELDS[name](value)}`);
