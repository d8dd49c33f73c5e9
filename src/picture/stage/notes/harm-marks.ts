/**
 * Marks trouble that nothing else shows, such as a missing leader, a client that's stuck waiting, or servers that
 * disagree.
 */
import { mode } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import type { ServerView } from '../../../engine/trace/frame-types';
import { faded } from '../../marks/blend-marks';
import { labelMarks } from '../../marks/label';
import { boxOfMark } from '../../marks/mark-box';
import { boxMark, LAYER, type Mark, pathMark } from '../../marks/mark-types';
import type { StageScene } from '../scene/stage-scene';

function stallOf({ frame: { servers, clients }, texts }: StageScene): string | null {
  const { stalls } = texts.verdicts;
  const leaders = servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');
  if (leaders.length === 0) return stalls.noLeader;
  // A client that has moved on to a later request isn't waiting anymore.
  if (clients.some(({ pending, serial }) => pending.some((request) => request.serial === serial)))
    return stalls.clientWaits;
  return leaders.every(({ log, commitIndex }) => commitIndex < log.index) ? stalls.noCommit : null;
}

/**
 * Reports in red, below the picture, why the cluster is stuck. It appears once virtual time has stopped, and a line
 * grows under the text to show the wait.
 */
export function stallMarks(scene: StageScene): Mark[] {
  const { note, layout, progress, time } = scene;
  const text = time === progress.until && progress.settle > 0 ? stallOf(scene) : null;
  if (text === null || note === null) return [];
  const words = { key: 'harm', text, look: 'fault', font: layout.sizes.word } as const;
  const opacity = Math.min(1, progress.settle * 6);
  const marks = labelMarks({ ...note, y: note.y - 4 }, [{ parts: [words], opacity }], layout.sizes);
  const box = marks.length === 1 ? boxOfMark(marks[0]) : null;
  if (box === null) return marks;
  const d = `M0 0h${Math.round(box.width * progress.settle)}`;
  const place = { layer: LAYER.notes, x: box.x, y: box.y + box.height + 3, opacity };
  return [...marks, pathMark('harm grows', 'fault', d, place)];
}

export function redCircle({ layout }: StageScene, id: ServerId): Mark {
  const [{ x, y }, r] = [layout.seats[id - 1], layout.r + 2];
  return boxMark(`harm value ${id}`, 'broken', { x, y, r, width: 2 * r, height: 2 * r, layer: LAYER.notes });
}

/**
 * When servers are shown only as copies of a value and a step ends with different values, this marks the ones that
 * differ.
 */
export function disagreementMarks(scene: StageScene): readonly Mark[] {
  const { layout, progress, texts } = scene;
  const areCopies = scene.shows('values') && !scene.shows('logs') && !scene.shows('roles') && !scene.shows('messages');
  const isOver = scene.look.comesToRest && scene.time === progress.until;
  if (!areCopies || !isOver || scene.look.hidesAnswers || scene.isVeiled) return [];
  const heldBy = ({ values }: ServerView) => [...values].join();
  const running = scene.servers.filter(({ status, values }) => status === 'up' && values.size > 0);
  const usual = running[mode(running, (one) => running.findIndex((other) => heldBy(other) === heldBy(one)))];
  const outlines = running.filter((server) => heldBy(server) !== heldBy(usual)).map(({ id }) => redCircle(scene, id));
  if (outlines.length === 0) return [];
  const words = { key: 'harm', text: texts.verdicts.disagree, look: 'fault', font: layout.sizes.word } as const;
  return faded([...outlines, ...labelMarks(scene.note, [{ parts: [words] }], layout.sizes)], progress.settle);
}
