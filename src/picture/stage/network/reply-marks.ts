/** In a ring without logs, a reply's path stays visible until the step ends, to show which server answered. */
import { LAYER, type Mark } from '../../marks/mark-types';
import { arrowHeadPath, curvePath } from '../../primitives/svg-paths';
import type { StageScene } from '../scene/stage-scene';
import { isResultOfStep } from './client-marks';

export function replyMarks(scene: StageScene): Mark[] {
  const { layout, frame } = scene;
  if (layout.arrangement !== 'ring' || scene.shows('logs') || !scene.shows('roles')) return [];
  return scene.clients.flatMap((id, i): Mark | [] => {
    const { recent, pending } = frame.clients[id - 1];
    const done = pending.length === 0 ? recent.at(-1) : undefined;
    if (done?.status !== 'ok' || !isResultOfStep(scene, done) || !scene.isSeated(done.target)) return [];
    const way = layout.wayOfClient(layout.clients[i], done.target, false);
    const d = curvePath(way) + arrowHeadPath(way);
    const term = scene.hueOf(frame.servers[done.target - 1].term);
    return {
      type: 'path',
      key: `reply ${id} from ${done.target}`,
      layer: LAYER.ways,
      look: 'way',
      term,
      x: 0,
      y: 0,
      d,
      opacity: 1,
    };
  });
}
