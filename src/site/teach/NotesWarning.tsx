import { linkWithoutSpeakerNotes } from '../../engine/protocols/run-link';
import { decodeLecture, encodeLecture, withoutSpeakerNotes } from '../../engine/share/lecture-file';
import { TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { type LectureAddress, parseLectureAddress } from '../../presenting/lecture-address';

/** The lecture as it's encoded in a link, with and without its speaker notes. Null if it has no notes. */
function spellingsOf(source: LectureAddress['source'] | undefined): readonly [string, string] | null {
  if (source?.type === 'own') {
    const bare = linkWithoutSpeakerNotes(source.run);
    return bare === source.run ? null : [source.run, bare];
  }
  const read = source?.type === 'named' ? decodeLecture(source.steps) : null;
  if (source?.type !== 'named' || !read?.ok) return null;
  const bare = encodeLecture(withoutSpeakerNotes(read.value));
  const steps = read.value.steps.map((step) => ({ ...step, notes: step.notes || undefined }));
  return bare === encodeLecture({ ...read.value, steps }) ? null : [source.steps, bare];
}

/** Warns when the URL of a page for students contains the instructor's notes, and links to a version without them. */
export function NotesWarning({ lecture }: { readonly lecture: string }) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const spellings = spellingsOf(parseLectureAddress(lecture)?.source);
  if (spellings === null) return null;
  return (
    <p className="handout__warning">
      {texts.addressHasNotes} <a href={window.location.hash.replace(...spellings)}>{texts.withoutNotes}</a>
    </p>
  );
}
