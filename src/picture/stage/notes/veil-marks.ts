/** Hides (veils) what isn't known, either to the server that the reader decides for or from a real cluster's log files. */
import { range } from 'd3';
import type { ServerView } from '../../../engine/trace/frame-types';
import { firstThatFits } from '../../marks/fit-text';
import { textMark } from '../../marks/label';
import { boxMark, type Mark, type ServerMark } from '../../marks/mark-types';
import type { StageScene } from '../scene/stage-scene';
import { isInBlindSpot, isSilent, UNKNOWN_TERM } from '../scene/veil';

const unknownDisc = ({ texts: { verdicts } }: StageScene, mark: ServerMark): ServerMark => ({
  ...mark,
  look: 'follower',
  wasLeader: false,
  term: UNKNOWN_TERM,
  termText: '?',
  termNumber: '?',
  description: `${mark.name}, ${verdicts.veil.unknown}`,
  says: verdicts.spoken.unknown(mark.id),
  saysOfLog: '',
});

/**
 * Marks the unknown parts of a veiled scene, where an unknown server would otherwise look like a follower with an empty
 * log.
 */
export function withVeil(scene: StageScene, marks: readonly Mark[]): readonly Mark[] {
  if (scene.isFromLogFiles) return withBlindSpots(scene, marks);
  if (!scene.isVeiled) return marks;
  const { restUnknown } = scene.texts.verdicts.veil;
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
    const { spoken } = scene.texts.verdicts;
    if (isUnknown) return unknownDisc(scene, mark);
    const says = spoken.join([mark.says ?? '', spoken.restUnknown]);
    return { ...mark, description: `${mark.description}, ${restUnknown}`, says };
  });
  return [...kept, ...others.flatMap((server) => veilOfLog(scene, server))];
}

/** Log files only give a server's last entry now and then, and they say nothing about a server that was killed. */
function withBlindSpots(scene: StageScene, marks: readonly Mark[]): readonly Mark[] {
  const { trace, time, layout, frame } = scene;
  const kept = marks.flatMap((mark): Mark | [] => {
    // The snapshot only stands for unknown entries, and a message without a logged reply may not have been lost.
    if (/^(snapshot|lost|row \d slot \d)/.test(mark.key)) return [];
    if (mark.type !== 'server' || !isSilent(trace, frame.servers[mark.id - 1], time)) return mark;
    return unknownDisc(scene, mark);
  });
  if (layout.logs === null || !scene.shows('logs')) return kept;
  const bands = scene.servers.flatMap(({ id, base, log }) => [
    ...band(scene, `veil ${id} start`, id, frame.firstIndex, base),
    ...(isInBlindSpot(trace, id, 'logEnd', time)
      ? band(scene, `veil ${id}`, id, log.index + 1, Math.ceil(scene.longestLog) + 1)
      : []),
  ]);
  return [...kept, ...bands];
}

/**
 * A band that covers the unknown part of a log, from its last known entry to the scene's last column, as far as there's
 * room.
 */
function veilOfLog(scene: StageScene, { id, log }: ServerView): Mark[] {
  const { layout, view, frame } = scene;
  if (layout.logs === null || !scene.shows('logs')) return [];
  const from = Math.max(frame.firstIndex, scene.columnAt(log, log.index) + 1);
  const to = range(from, (view.entries ?? scene.longestLog) + 1).findLast(
    (column) => column <= scene.longestLog || scene.endOf(id, column).x <= scene.limitOfRow(id),
  );
  return to === undefined ? [] : band(scene, `veil ${id}`, id, from, to);
}

function band(scene: StageScene, key: string, id: number, from: number, to: number): Mark[] {
  const { layout, columns, texts } = scene;
  if (layout.logs === null || to < from) return [];
  const { x, y } = scene.slot(id, from, to);
  const size = { width: columns.width(from, to), height: layout.logs.cellHeight };
  const font = layout.sizes.note;
  const text = firstThatFits([texts.verdicts.veil.unknown, '?'], size.width - font, font);
  return [
    boxMark(key, 'veil', { ...size, x, y, r: 6 }),
    textMark({ key: `${key} words`, text, look: 'quiet' }, x, y, font),
  ];
}
