/** Saves an instructor's edit of one slide to the latest saved version, which another tab may have changed. */
import { LECTURE_LIMITS, type Lecture } from '../../engine/share/lecture-file';
import type { Language } from '../../i18n';
import { isSame } from '../../presenting/lecture-edits';
import { type IsolatedSlide, relocateSlide } from '../../presenting/plan/slide-edits';
import { getSavedLectureStore } from '../../presenting/saved-lectures';

type SlideWords = Readonly<Record<'caption' | 'notes', string>>;

/**
 * Why a slide wasn't saved. A `reworded` problem holds the caption and notes from another tab that this edit would
 * overwrite. A field with no conflict is empty.
 */
export type SlideProblem = { readonly type: 'full' | 'gone' } | ({ readonly type: 'reworded' } & SlideWords);

export interface SlideEdit {
  /** The lecture and the slide as this tab shows them. */
  readonly original: Lecture;
  readonly isolated: IsolatedSlide;
  /** The ID of the saved lecture to change. Without one, the edit starts a new copy. */
  readonly id?: string;
  readonly language: Language;
  /** Returns the edited lecture and the step to show next. */
  readonly apply: (slide: IsolatedSlide) => IsolatedSlide;
  readonly replaces?: Readonly<Record<keyof SlideWords, boolean>>;
  /** The edition of the ready-made lecture that's being edited, which is recorded if the edit starts a new copy. */
  readonly origin?: string | null;
  /** The conflict that the instructor has already been told about. */
  readonly accepted?: SlideProblem | null;
}

export interface SavedSlide extends IsolatedSlide {
  readonly type: 'saved';
  readonly id: string;
  readonly origin: string | null;
  readonly before: IsolatedSlide;
}

const wordsOf = ({ lecture, at }: IsolatedSlide, field: keyof SlideWords) => lecture.steps[at][field] ?? '';

export async function saveSlide(edit: SlideEdit, shelf = getSavedLectureStore()): Promise<SavedSlide | SlideProblem> {
  const { original, isolated, accepted } = edit;
  const findSaved = () => shelf.refresh().find(({ id }) => id === edit.id);
  const saved = findSaved();
  const latest = saved?.lecture ?? original;
  const found = isSame(latest, original)
    ? isolated
    : await relocateSlide(isolated, latest, Boolean(edit.origin), edit.language);
  // Finding the slide can take a download, which gives other tabs time to save again.
  if (!isSame(latest, findSaved()?.lecture ?? original)) return saveSlide(edit, shelf);
  if (found === null && accepted?.type !== 'gone') return { type: 'gone' };
  const before = found ?? isolated;
  const unseen = (field: keyof SlideWords) => {
    const words = wordsOf(before, field);
    return edit.replaces?.[field] && words !== wordsOf(isolated, field) ? words : '';
  };
  const conflict = { type: 'reworded', caption: unseen('caption'), notes: unseen('notes') } as const;
  const isNews = (field: keyof SlideWords) =>
    conflict[field] !== '' && (accepted?.type !== 'reworded' || accepted[field] !== conflict[field]);
  if (isNews('caption') || isNews('notes')) return conflict;
  const { lecture, at } = edit.apply(before);
  if (lecture.steps.length > LECTURE_LIMITS.steps) return { type: 'full' };
  if (!saved || !found) {
    const origin = edit.origin ?? saved?.origin ?? null;
    return { type: 'saved', id: shelf.add(lecture, origin), origin, lecture, at, before };
  }
  shelf.change(saved.id, () => lecture);
  return { type: 'saved', id: saved.id, origin: saved.origin, lecture, at, before };
}
