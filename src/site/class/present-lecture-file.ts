import { lectureFromJson } from '../../engine/share/lecture-file';
import { NO_LECTURE_OVERLAYS } from '../../presenting/overlay-state';
import { getSavedLectureStore, savedIdOf, savedLectureAddress } from '../../presenting/saved-lectures';
import { loadLectureFile } from '../../presenting/sync/lecturer-client';
import { navigate, updateHistoryState } from '../../store/address/url-writer';

/** Presents the lecture that `raftarium class` was started with, and adds it to those on this device. */
export async function presentLectureFile(key: string): Promise<void> {
  const lecture = lectureFromJson(await loadLectureFile(key));
  if (!lecture.ok) throw new Error(lecture.fault.code);
  const id = savedIdOf(lecture.value) ?? getSavedLectureStore().add(lecture.value);
  navigate(savedLectureAddress({ id, lecture: lecture.value }), { replace: true });
  // Start by showing the QR code, so that the class can join.
  updateHistoryState({ lecture: { show: { ...NO_LECTURE_OVERLAYS, qr: true } } });
}
