/** The lectures saved on this device, in localStorage if available. Never throws. */
import { createStore } from 'zustand/vanilla';
import { readyLectureOf } from '../content/tours/catalog';
import {
  contentsOfLecture,
  encodeLecture,
  type IdentifiedStep,
  LECTURE_LIMITS,
  type Lecture,
  type LectureStep,
  lectureFromJson,
  lectureToJson,
} from '../engine/share/lecture-file';
import { isRecord } from '../engine/utils';
import { isTime, labelsAmong, resemblesAny } from '../store/backup-copies';
import { browserStorage, onStorageChange, type StorageArea, storedJson } from '../store/browser-storage';
import { reportSave } from '../store/failed-saves';
import { LECTURES_KEY as KEY } from '../store/stored-keys';
import { unsavedItems } from '../store/unsaved-items';
import { guessOrigin } from '../upgrade/lectures';
import { isSame, withAppendedSteps } from './lecture-edits';
import { randomWindowId } from './sync/window-id';

export interface SavedLecture {
  readonly id: string;
  readonly lecture: Lecture;
  /** When the lecture was last changed, in milliseconds since 1970. Older records don't have this. */
  readonly changed?: number;
  /** The edition of a ready-made lecture that this is a copy of, or null. */
  readonly origin: string | null;
  /** Set if a backup added it next to another version of it, a namesake, or a copy of the same ready-made lecture. */
  readonly isFromBackup?: true;
  /** The ID that it had in a backup, if another version had that ID here. Renaming the lecture clears this. */
  readonly versionOf?: string;
}

function traitsOf({ id, versionOf, lecture, origin }: SavedLecture): readonly string[] {
  const ready = readyLectureOf(origin);
  return [`id ${versionOf ?? id}`, `name ${lecture.name}`, ...(ready ? [`copy ${ready}`] : [])];
}

/** Returns a function that tells whether a lecture's name needs the label that says it came from a backup. */
export const backupLabelsAmong = (all: readonly SavedLecture[]) => labelsAmong(all, traitsOf);

type SavedLectureStore = ReturnType<typeof createSavedLectureStore>;

const changedNow = ({ versionOf, ...kept }: SavedLecture, lecture: Lecture): SavedLecture => ({
  ...kept,
  ...(versionOf !== undefined && lecture.name === kept.lecture.name && { versionOf }),
  lecture,
  changed: Date.now(),
});

const stored = storedJson(KEY, readShelf);

export function createSavedLectureStore(storage: StorageArea) {
  const load = () => storage && stored.load(storage);
  let removed: { readonly place: number; readonly kept: SavedLecture } | null = null;
  const unsaved = unsavedItems<SavedLecture>();
  const first = load();
  let isReadable = first !== null;
  let lastStored = first?.lectures ?? [];
  const store = createStore(() => lastStored);
  const reload = () => {
    const there = load();
    isReadable = there !== null;
    lastStored = there?.lectures ?? lastStored;
    return there;
  };
  const refresh = () => {
    reload();
    store.setState(unsaved.appliedTo(lastStored), true);
    return store.getState();
  };
  const set = (change: (all: readonly SavedLecture[]) => readonly SavedLecture[]) => {
    // Another tab may have changed something.
    const there = reload();
    const save = (lectures: readonly SavedLecture[]) => {
      if (there === null) return reportSave(KEY, false);
      const isStored = stored.update(() => writeShelf({ ...there, lectures }), storage);
      if (isStored) lastStored = lectures;
      return isStored;
    };
    store.setState(unsaved.change(lastStored, change, save).all, true);
  };
  const isSaved = (id?: string) => isReadable && !unsaved.has(id);
  const checked = new Set(['']);
  /**
   * An earlier text that doesn't parse has no polls, and may hold a mistyped note, so it's emptied. The parser is large,
   * so it's loaded only if there's a text to check. One that has `polls` is known to parse.
   */
  const forgetUnreadableTexts = async () => {
    const texts = store
      .getState()
      .flatMap(({ lecture }) => lecture.steps)
      .flatMap(({ presented }) =>
        presented && !presented.polls && !checked.has(presented.text) ? presented.text : [],
      );
    if (texts.length === 0) return;
    const { parseLesson } = await import('../engine/scenario-text/parse/parse-lesson');
    const unreadable = texts.filter((text) => !parseLesson(text).ok);
    for (const text of texts) if (!unreadable.includes(text)) checked.add(text);
    if (unreadable.length === 0) return;
    const emptied = (step: IdentifiedStep): IdentifiedStep =>
      step.presented && unreadable.includes(step.presented.text)
        ? { ...step, presented: { ...step.presented, text: '' } }
        : step;
    set((all) =>
      all.map((kept) => ({ ...kept, lecture: { ...kept.lecture, steps: kept.lecture.steps.map(emptied) } })),
    );
  };
  // If the parser can't be loaded, the next change tries again.
  const tidy = () => void forgetUnreadableTexts().catch(() => undefined);
  store.subscribe(tidy);
  tidy();
  return {
    getState: store.getState,
    subscribe: store.subscribe,
    /** Picks up what other tabs have saved. */
    refresh,
    /** Puts a new lecture first, and returns its id. */
    add: (lecture: Lecture, origin: SavedLecture['origin'] = null) => {
      const id = randomWindowId();
      set((all) => [{ id, origin, lecture, changed: Date.now() }, ...all]);
      return id;
    },
    /** Adds the lectures that differ from every saved one, each under its own ID if that's free. Returns `isSaved()`. */
    addMissing: (lectures: readonly SavedLecture[]) => {
      set((all) => {
        const known = new Set(all.map(({ lecture }) => contentsOfLecture(lecture)));
        const ids = new Set(all.map(({ id }) => id));
        const [resemblesOwn, isLabeled] = [resemblesAny(all, traitsOf), backupLabelsAmong(all)];
        const added = lectures
          .filter(({ lecture }) => !known.has(contentsOfLecture(lecture)))
          .map((one) => ({
            ...one,
            ...(ids.has(one.id) && { id: randomWindowId(), versionOf: one.versionOf ?? one.id }),
            ...(resemblesOwn(one) && { isFromBackup: true as const }),
          }));
        if (added.length === 0) return all;
        // One that has outlasted the other version is this browser's own by now.
        const adopted = ({ isFromBackup: _, ...one }: SavedLecture) => one;
        return [...all.map((one) => (one.isFromBackup && !isLabeled(one) ? adopted(one) : one)), ...added];
      });
      return isSaved();
    },
    /** Every lecture in its stored form, including those that couldn't be saved or parsed. */
    records: () => writeShelf({ lectures: refresh(), others: load()?.others ?? [] }),
    change: (id: string, change: (lecture: Lecture) => Lecture) =>
      set((all) => all.map((kept) => (kept.id === id ? changedNow(kept, change(kept.lecture)) : kept))),
    /** Stores the texts and poll IDs that a class is about to see. This isn't an edit, so `changed` stays as it is. */
    recordPresented: (id: string, shown: Lecture) => {
      const recorded = (step: IdentifiedStep): IdentifiedStep => {
        const presented = shown.steps.find((one) => one.id === step.id)?.presented;
        return (presented?.revision ?? 0) > (step.presented?.revision ?? 0) ? { ...step, presented } : step;
      };
      const steps = refresh().find((kept) => kept.id === id)?.lecture.steps ?? [];
      if (steps.every((step) => recorded(step) === step)) return;
      const withRecords = (lecture: Lecture) => ({ ...lecture, steps: lecture.steps.map(recorded) });
      set((all) => all.map((kept) => (kept.id === id ? { ...kept, lecture: withRecords(kept.lecture) } : kept)));
    },
    /**
     * Appends steps and moves the lecture to the top, making it the default next time. Returns false if the lecture is
     * gone or the steps don't fit.
     */
    append: (id: string, steps: readonly LectureStep[]) => {
      const found = refresh().find((kept) => kept.id === id);
      if (found === undefined || found.lecture.steps.length + steps.length > LECTURE_LIMITS.steps) return false;
      set((all) => {
        const { lecture } = all.find((kept) => kept.id === id) ?? found;
        return [changedNow(found, withAppendedSteps(lecture, steps)), ...all.filter((kept) => kept.id !== id)];
      });
      return true;
    },
    remove: (id: string) =>
      set((all) => {
        const place = all.findIndex((kept) => kept.id === id);
        if (place >= 0) removed = { place, kept: all[place] };
        return all.filter((kept) => kept.id !== id);
      }),
    restore: () => {
      if (removed === null) return;
      const { place, kept } = removed;
      removed = null;
      set((all) => all.toSpliced(place, 0, kept));
    },
    /** Whether storage has the latest version of this lecture, or of every lecture. */
    isSaved,
  };
}

interface StoredLectures {
  readonly lectures: readonly SavedLecture[];
  /** Records that this version can't parse. They're kept unchanged, since a newer version may have saved them. */
  readonly others: readonly unknown[];
}

/** Each tied step's scenario, by the step's ID. They're stored beside the lecture's file, which never has them. */
function tiesOf({ steps }: Lecture): Record<string, string> | undefined {
  const ties = steps.flatMap((step) =>
    step.type === 'scenario' && step.savedAs !== undefined ? [[step.id, step.savedAs]] : [],
  );
  return ties.length === 0 ? undefined : Object.fromEntries(ties);
}

function withTies({ name, steps }: Lecture, ties: unknown): Lecture {
  const tied = (step: IdentifiedStep): IdentifiedStep => {
    const savedAs = isRecord(ties) ? ties[step.id] : undefined;
    return step.type === 'scenario' && typeof savedAs === 'string' ? { ...step, savedAs } : step;
  };
  return { name, steps: steps.map(tied) };
}

const writeShelf = ({ lectures, others }: StoredLectures): unknown[] => [
  ...lectures.map(({ id, lecture, changed, origin, versionOf, isFromBackup }) => ({
    id,
    file: lectureToJson(lecture),
    ties: tiesOf(lecture),
    changed,
    origin,
    versionOf,
    isFromBackup,
  })),
  ...others,
];

/** Null if the stored data isn't a list. It's left alone then, because someone may still be able to recover it. */
export function readShelf(saved: unknown): StoredLectures | null {
  const all = saved === null ? [] : saved;
  if (!Array.isArray(all)) return null;
  const read = all.map((item: unknown) => readKept(item) ?? { other: item });
  const lectures = read.filter((one) => 'lecture' in one);
  const firstById = new Map(lectures.toReversed().map((kept) => [kept.id, kept]));
  return {
    // Storage may hold outdated duplicates of a lecture, so keep only the first with each ID.
    lectures: lectures.filter((kept) => firstById.get(kept.id) === kept),
    others: read.flatMap((one) => ('other' in one ? [one.other] : [])),
  };
}

function readKept(item: unknown): SavedLecture | null {
  if (!isRecord(item) || typeof item.id !== 'string' || typeof item.file !== 'string') return null;
  const found = lectureFromJson(item.file);
  if (!found.ok) return null;
  const changed = isTime(item.changed) ? item.changed : undefined;
  const origin = typeof item.origin === 'string' || item.origin === null ? item.origin : guessOrigin(found.value);
  return {
    id: item.id,
    lecture: withTies(found.value, item.ties),
    changed,
    origin,
    ...(typeof item.versionOf === 'string' && { versionOf: item.versionOf }),
    ...(item.isFromBackup === true && { isFromBackup: true }),
  };
}

export const savedIdOf = (lecture: Lecture, shelf = getSavedLectureStore()): string | undefined =>
  shelf.refresh().find((saved) => isSame(saved.lecture, lecture))?.id;

let shared: SavedLectureStore | null = null;

export function getSavedLectureStore(): SavedLectureStore {
  if (shared === null) {
    const storage = browserStorage('localStorage');
    shared = createSavedLectureStore(storage);
    if (storage !== null) onStorageChange(KEY, shared.refresh);
  }
  return shared;
}

export function closeSavedLectureStore(): void {
  shared = null;
}

/** The URL hash that presents a lecture in any browser. */
export const lectureAddress = (lecture: Lecture): string => `#lecture=named&steps=${encodeLecture(lecture)}`;

/**
 * The URL hash that presents a saved lecture of any size without revealing its notes. If the browser couldn't save the
 * lecture, the hash has to hold it, or the presenter window wouldn't find it. `changed` is never read, but it makes an
 * open dialog load the lecture again after an edit.
 */
export function savedLectureAddress({ id, lecture }: Pick<SavedLecture, 'id' | 'lecture'>): string {
  const shelf = getSavedLectureStore();
  const { changed = 0 } = shelf.getState().find((saved) => saved.id === id) ?? {};
  return shelf.isSaved(id) ? `#lecture=saved&id=${encodeURIComponent(id)}&changed=${changed}` : lectureAddress(lecture);
}
