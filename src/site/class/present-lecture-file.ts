import { contentsOfLecture, lectureFromJson } from '../../engine/share/lecture-file';
import { hashText } from '../../engine/utils';
import { NO_LECTURE_OVERLAYS } from '../../presenting/overlay-state';
import { getSavedLectureStore, savedIdOf, savedLectureAddress } from '../../presenting/saved-lectures';
import { loadLectureFile } from '../../presenting/sync/lecturer-client';
import { navigate } from '../../store/address/url-writer';
import { loadText, storeText } from '../../store/browser-storage';

/**
 * Presents the lecture that `raftarium class` was started with. The first time, that adds it to those on this device.
 * After that, the same file leads to that saved lecture, with any edits that the instructor has made since.
 */
export async function presentLectureFile(key: string): Promise<void> {
  const file = lectureFromJson(await loadLectureFile(key));
  if (!file.ok) throw new Error(file.fault.code);
  const shelf = getSavedLectureStore();
  const idKey = `raftarium.class-file.${hashText(contentsOfLecture(file.value))}`;
  const saved = shelf.refresh().find(({ id }) => id === loadText(idKey)) ?? {
    id: savedIdOf(file.value) ?? shelf.add(file.value),
    lecture: file.value,
  };
  storeText(idKey, saved.id);
  // Start by showing the QR code, so that the class can join.
  const state = { lecture: { show: { ...NO_LECTURE_OVERLAYS, qr: true } } };
  navigate(savedLectureAddress(saved), { replace: true, state });
}
