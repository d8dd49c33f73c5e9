/** Draws each server as a disc, with its name inside or beside it. */

import type { ServerView } from '../../../engine/trace/frame-types';
import { transitionsBetween } from '../../../engine/trace/trace-operations';
import { labelMarks } from '../../marks/label';
import { boxMark, LAYER, type Mark, type ServerMark } from '../../marks/mark-types';
import { MIN_FONT, roomInDisc } from '../../marks/sizes';
import { isTerse } from '../layout/layout-needs';
import { isDecisive } from '../scene/labeled-changes';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { accessibleNameOf, sentencesAbout } from './describe-server';
import { stageServerStateOf } from './server-state';

export function serverMarks(scene: StageScene): Mark[] {
  const { layout, subject, servers, view } = scene;
  // Skip the outline if an entry or a change is already highlighted, or if it could be mistaken for a timer ring.
  const hasOtherEmphasis =
    scene.changes.some(isDecisive) || (subject.cells !== undefined && scene.shows('logs')) || subject.timers === true;
  const told = hasOtherEmphasis ? [] : (subject.servers ?? []);
  const named = layout.roles !== undefined ? [] : view.you === undefined ? told : [view.you];
  // An outline singles servers out, so it's pointless if the caption names all of them.
  const lit = servers.every(({ id }) => named.includes(id)) ? [] : servers.filter(({ id }) => named.includes(id));
  const r = layout.r + 1;
  const edges = lit.map(({ id }): Mark => {
    const { x, y } = layout.seats[id - 1];
    return boxMark(`named ${id}`, 'named', { x, y, r, width: 2 * r, height: 2 * r, layer: LAYER.ways });
  });
  const places = servers.flatMap(({ id }) => layout.seats[id - 1].name ?? []);
  if (places.length < servers.length) return [...edges, ...servers.map((server) => discOf(scene, server))];
  const room = Math.min(...places.map(({ left, right }) => right - left));
  const names = servers.flatMap(({ id }, i) => {
    const text = scene.nameIn(id, room, layout.sizes.note);
    return labelMarks(places[i], [{ parts: [{ key: `name ${id}`, text, look: 'strong', says: '' }] }], layout.sizes);
  });
  return [...edges, ...servers.map((server) => discOf(scene, server, '')), ...names];
}

/** Whether a server is down because it crashed in this step, as the leader. The state diagram has no room to show it. */
export function crashedAsLeader(scene: StageScene, { id, status }: ServerView): boolean {
  const { trace, frame, view, look, layout } = scene;
  const playedFrom = look.hasArrows ? view.playedFrom : undefined;
  if (status !== 'crashed' || playedFrom === undefined || layout.roles || !scene.shows('roles')) return false;
  return remember(frame, `crashed as leader ${id} ${playedFrom}`, () => {
    const crash = transitionsBetween(trace, playedFrom, frame.time).findLast(
      ({ server, before, after }) => server === id && before?.status !== 'crashed' && after?.status === 'crashed',
    );
    return crash?.before?.role === 'leader';
  });
}

/** Whether a server's disc shows its role, instead of looking like a follower's. */
export const showsRole = (scene: StageScene, { status, isBacking }: ServerView): boolean =>
  scene.shows('roles') && status !== 'crashed' && !isBacking;

function discOf(scene: StageScene, server: ServerView, nameInDisc?: string): ServerMark {
  const { frame, layout, texts } = scene;
  const { id, role, status } = server;
  // A Zab leader has no term until it has synced its followers, but it has accepted their epoch too.
  const term = server.term || (server.promisedNumber ?? 0);
  const state = stageServerStateOf(server, frame);
  const { x, y, r = layout.r, isMoving } = layout.seats[id - 1];
  // In other protocols, a pre-candidate is a server that must wait for others, such as one in doubt or recovering.
  const hasLeft = state.membership === 'removed' && server.membership === 'spare' && role === 'follower';
  const isOutsider = scene.kit.hasRoles
    ? state.membership === 'learner' || state.membership === 'spare' || hasLeft
    : role === 'precandidate';
  const [held] = scene.hasOneValue && status !== 'crashed' ? server.values : [];
  const termText = scene.shows('terms') ? texts.chip(term) : '';
  return {
    type: 'server',
    key: `server ${id}`,
    layer: isMoving ? LAYER.signs : LAYER.bodies,
    id,
    x,
    y,
    r,
    opacity: 1,
    term: scene.hueOf(term),
    look: !showsRole(scene, server) ? 'follower' : isOutsider ? 'outsider' : role,
    status,
    name: scene.nameOf(id),
    nameInDisc: nameInDisc ?? scene.nameIn(id, roomInDisc(r), MIN_FONT),
    wasLeader: crashedAsLeader(scene, server),
    description: accessibleNameOf(scene, server, state),
    ...(scene.options.isSpoken && sentencesAbout(scene, server, state)),
    termText: isTerse(scene) && role !== 'leader' ? '' : termText,
    termNumber: termText === '' || (scene.look.isFirstSight && !scene.options.isSpoken) ? '' : String(term),
    value: held && scene.valueLabel(...held),
  };
}
