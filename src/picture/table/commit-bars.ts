/** Shows what each server knows is committed, as a bar under its log that ends at its commitIndex. */

import type { ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { knownCommitRanges } from '../logs/log-lookup';
import { type CommitBarMark, LAYER } from '../marks/mark-types';
import type { StageScene } from '../stage/scene/stage-scene';
import { isAboutPointers } from '../stage/stage-view';

function showsCommitBars(scene: StageScene): boolean {
  if (!scene.shows('commit') || !scene.shows('indexes')) return false;
  // In a step about nextIndex, the leader's pointers need the space under the rows.
  const isTaken = isAboutPointers(scene.view) && !scene.look.offersDetails;
  return scene.subject.commitIndex === true || (scene.shows('unaware') && !isTaken);
}

/** The distance from the bottom of a cell to the middle of the commit bar, or 0 if the bars are hidden. */
export function dropOfBar(scene: StageScene): number {
  const { logs, sizes } = scene.layout;
  const { gap = sizes.line, hasTermsAbove = false, roomForBar = Infinity } = logs?.table ?? {};
  // A labeled bar needs its full drop, or its label would touch the cells.
  const room = scene.subject.commitIndex ? Infinity : roomForBar;
  // Outside a step, the bar stays close to its log to leave room for pointers.
  const most = scene.look.offersDetails ? 3 : Math.min(sizes.line / 2, room);
  return showsCommitBars(scene) ? clamp((gap - (hasTermsAbove ? sizes.note : 0)) * 0.4 - 0.8, 0, most) : 0;
}

export function commitBarsOf(scene: StageScene, server: ServerView): CommitBarMark[] {
  const { id, log, status, stored } = server;
  const { layout, frame, columns, view, subject } = scene;
  const isUnknown = scene.isVeiled && id !== view.you;
  // A crashed Raft server has lost its commitIndex.
  if (!showsCommitBars(scene) || isUnknown || (status === 'crashed' && stored === null)) return [];
  // The labels of the leader's pointers need the space under its followers' logs.
  if (view.pointers === 'apart' && server.role !== 'leader') return [];
  if (log.index === 0 && !subject.commitIndex) return [];
  const drop = dropOfBar(scene);
  const commits = stored === null ? scene.events('commit', id) : [];
  const pending = commits.reduce((total, { from, to, at }) => total + (to - from) * (1 - scene.effect(at)), 0);
  return knownCommitRanges(server, frame.firstIndex).map(({ from, to }) => {
    const { x, y } = scene.slot(id, from);
    const end = Math.min(to, log.index) - pending;
    return {
      type: 'commitBar',
      key: `commitIndex ${id} from ${from}`,
      layer: LAYER.bodies,
      server: id,
      from,
      to,
      x: x - columns.width(from) / 2,
      y: y + (layout.logs?.cellHeight ?? 0) / 2 + drop,
      width: end + 1 > from ? columns.width(from, end) : 0,
      height: Math.max(4, drop * 1.1),
      // Without its label, a bar of length zero would look like a stray mark.
      opacity: subject.commitIndex || scene.options.isSpoken ? 1 : clamp(8 * (end + 1 - from)),
    };
  });
}
