import { encodeLecture, lectureFromJson } from '../../engine/share/lecture-file';
import { NO_LECTURE_OVERLAYS } from '../../presenting/overlay-state';
import { saveLectureFromLink } from '../../presenting/saved-lectures';
import { loadLectureFile } from '../../presenting/sync/lecturer-client';
import { navigate, updateHistoryState } from '../../store/address/url-writer';

/** Presents the lecture that `raftarium class` was started with, and adds it to those on this device. */
export async function presentLectureFile(key: string): Promise<void> {
  const lecture = lectureFromJson(await loadLectureFile(key));
  if (!lecture.ok) throw new Error(lecture.fault.code);
  const steps = encodeLecture(lecture.value);
  saveLectureFromLink(steps);
  navigate(`#lecture=named&steps=${steps}`, { replace: true });
  // Start by showing the QR code, so that the class can join.
  updateHistoryState({ lecture: { show: { ...NO_LECTURE_OVERLAYS, qr: true } } });
}
