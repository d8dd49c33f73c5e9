/** While the reader decides for a server, this hides (veils) whatever that server can't know. */
import { range } from 'd3';
import type { ServerView } from '../../../engine/trace/frame-types';
import { firstThatFits } from '../../marks/fit-text';
import { textMark } from '../../marks/label';
import { LAYER, type Mark } from '../../marks/mark-types';
import type { StageScene } from '../scene/stage-scene';
import { UNKNOWN_TERM } from '../scene/veil';

/**
 * Marks the unknown parts of a veiled scene, where an unknown server would otherwise look like a follower with an empty
 * log.
 */
export function withVeil(scene: StageScene, marks: readonly Mark[]): readonly Mark[] {
  if (!scene.isVeiled) return marks;
  const { unknown, restUnknown } = scene.texts.verdicts.veil;
  const others = scene.servers.filter(({ id }) => id !== scene.view.you);
  const kept = marks.flatMap((mark): Mark | Mark[] => {
    const server = others.find(({ id }) => new RegExp(`^(server|state|row|value) ${id}\\b`).test(mark.key));
    if (server === undefined || / slot \D/.test(mark.key)) return mark;
    if (mark.key.startsWith('value'))
      return [
        mark,
        textMark({ key: `veil ${mark.key}`, text: '?', look: 'quiet' }, mark.x, mark.y, scene.layout.sizes.word),
      ];
    const isUnknown = server.term === UNKNOWN_TERM;
    if (mark.type !== 'server') return isUnknown || mark.type === 'box' ? [] : mark;
    const said = (known = '') => (isUnknown ? `${mark.name}, ${unknown}` : `${known}, ${restUnknown}`);
    const spoken = { ...mark, description: said(mark.description), says: said(mark.says) };
    return isUnknown ? { ...spoken, term: UNKNOWN_TERM, termText: '?', termNumber: '?' } : spoken;
  });
  return [...kept, ...others.flatMap((server) => veilOfLog(scene, server))];
}

/**
 * A band that covers the unknown part of a log, from its last known entry to the scene's last column, as far as there's
 * room.
 */
function veilOfLog(scene: StageScene, { id, log }: ServerView): Mark[] {
  const { layout, view, frame, columns, texts } = scene;
  if (layout.logs === null || !scene.shows('logs')) return [];
  const from = Math.max(frame.firstIndex, scene.columnAt(log, log.index) + 1);
  const to = range(from, (view.entries ?? scene.longestLog) + 1).findLast(
    (column) => column <= scene.longestLog || scene.endOf(id, column).x <= scene.limitOfRow(id),
  );
  if (to === undefined) return [];
  const { x, y } = scene.slot(id, from, to);
  const size = { width: columns.width(from, to), height: layout.logs.cellHeight };
  const font = layout.sizes.note;
  const text = firstThatFits([texts.verdicts.veil.unknown, '?'], size.width - font, font);
  return [
    { ...size, type: 'box', key: `veil ${id}`, layer: LAYER.ground, look: 'veil', x, y, r: 6, opacity: 1 },
    textMark({ key: `veil ${id} words`, text, look: 'quiet' }, x, y, font),
  ];
}
