/** A reader's device with its storage and its calendar, for tests without a DOM. */
import { afterEach, beforeEach, vi } from 'vitest';
import { forgetVerdicts } from '../../activities/code-editor/code-drafts';
import { forgetUnsavedCode } from '../../activities/code-editor/saved-code';
import { forgetUnsavedTexts } from '../../activities/editor/saved-texts';
import { forgetUnsavedTrash } from '../../activities/editor/scenario-trash';
import { saveTourStep } from '../../activities/progress/practice-record';
import { closeProgress } from '../../activities/progress/progress-store';
import { COURSE } from '../../content/course';
import { closeSavedLectureStore } from '../../presenting/saved-lectures';
import { savedBranches } from '../../store/saved-branches';
import { forgetUnsavedBreakpoints } from '../../store/saved-breakpoints';

export const stored = new Map<string, string>();

export const goToDay = (day: number) => vi.setSystemTime(new Date(2027, 0, 10 + day, 15));

export function changeDevice() {
  stored.clear();
  forgetUnsavedCode();
  forgetVerdicts();
  forgetUnsavedTexts();
  forgetUnsavedTrash();
  forgetUnsavedBreakpoints();
  closeProgress();
  savedBranches.close();
  closeSavedLectureStore();
}

export function saveInAnotherTab(key: string, value: object) {
  stored.set(key, JSON.stringify(value));
  window.dispatchEvent(Object.assign(new Event('storage'), { key }));
}

const storageOf = (items: Map<string, string>) => ({
  getItem: (key: string) => items.get(key) ?? null,
  setItem: (key: string, text: string) => items.set(key, text),
  removeItem: (key: string) => items.delete(key),
  key: (place: number) => [...items.keys()][place] ?? null,
  get length() {
    return items.size;
  },
});

/** Gives each test in the file a new device, on day 1. */
export function giveEachTestADevice() {
  beforeEach(() => {
    vi.stubGlobal(
      'window',
      Object.assign(new EventTarget(), {
        localStorage: storageOf(stored),
        sessionStorage: storageOf(new Map()),
      }),
    );
    goToDay(1);
    changeDevice();
  });
  afterEach(() => {
    changeDevice();
    vi.unstubAllGlobals();
    vi.useRealTimers();
  });
}

/** Goes through the steps of these parts, without answering. */
export function readParts(...keys: readonly string[]) {
  for (const { tour, steps, asides } of COURSE.filter(({ key }) => keys.includes(key))) {
    for (const [i, cue] of steps.filter((id) => !asides.includes(id)).entries()) {
      saveTourStep(tour, { cue, step: i + 1 });
    }
  }
}
