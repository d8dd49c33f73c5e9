/** A marker in every kind of note, for tests that look for it where an audience could. */
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { createLecture, decodeLecture, type Lecture } from '../../engine/share/lecture-file';
import { createRaftRun, type Run } from '../../engine/sim';

export const SECRET = 'xyzzy';

export const BOOKMARKED_RUN: Run = {
  ...createRaftRun(7),
  bookmarks: [{ at: 200_000, name: 'Look.', caption: 'Look.', notes: `${SECRET} bookmark` }],
};

export const NOTED_LESSON = `## Elections
servers 3
> Look.
exercise Why?
marking ${SECRET} marking
note ${SECRET} lesson
> A leader.
elect S1
`;

export const NOTED_LECTURE: Lecture = createLecture('Mine', [
  { type: 'chapter', chapter: 'tour', cue: 'leader', caption: 'Look.', notes: `${SECRET} step` },
  { type: 'scenario', text: NOTED_LESSON },
]);

/** A text along with the runs and lectures in its links, so that a secret can't hide in one. */
export const withLinksOpened = (text: string): string =>
  text +
  JSON.stringify(
    [...text.matchAll(/(run|now|steps)=([\w.~-]+)/g)].map(([, field, link]) =>
      field === 'steps' ? decodeLecture(link) : decodeAnyRun(link),
    ),
  );
