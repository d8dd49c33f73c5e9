/** Draws servers' variables, as columns beside the logs or, in a picture without a table, as labels. */
import { sum } from 'd3';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { firstThatFits } from '../marks/fit-text';
import { type Statement, textMark } from '../marks/label';
import type { Mark } from '../marks/mark-types';
import { MIN_FONT } from '../marks/sizes';
import { leaderWhoseIndexesAreShown } from '../primitives/geometry';
import { stillAt } from '../stage/scene/recent-history';
import type { StageScene } from '../stage/scene/stage-scene';

import { columnsOf } from './variable-columns';

export function variableMarks(scene: StageScene): Mark[] {
  const { layout, frame, servers, view, texts } = scene;
  const columns = columnsOf(scene);
  const place = layout.seats[servers[0].id - 1].values;
  if (columns.length === 0 || !layout.logs?.table || place === null) return [];
  const { note, line } = layout.sizes;
  const em = (place.right - place.left) / sum(columns, ({ width }) => width);
  const leaderIn = (one: Frame) =>
    leaderWhoseIndexesAreShown(one.servers, typeof view.pointers === 'number' ? view.pointers : null);
  const leader = leaderIn(frame);
  // Only a reader who has stepped to an event is asking what it changed.
  const before =
    scene.time === frame.time && frame.time > 0 && scene.look.offersDetails
      ? stillAt(scene.trace, frame.time - 1)
      : null;
  const earlier = before && leaderIn(before);
  const top = Math.min(...servers.map(({ id }) => layout.seats[id - 1].log.y)) - layout.logs.table.head;
  const [small, font] = [Math.max(MIN_FONT, note * columns[0].fonts.title), note * columns[0].fonts.value];
  const centerOf = (from: number, to = from) =>
    place.left -
    scene.slack +
    (em * (sum(columns.slice(0, from), ({ width }) => width) + sum(columns.slice(0, to + 1), ({ width }) => width))) /
      2;
  const cells = columns.flatMap(({ name, title, width, read, isLeaders }, i): Mark[] => [
    textMark({ key: `variables title ${name}`, text: title, look: 'quiet', says: '' }, centerOf(i), top, small),
    ...servers.flatMap((server) => {
      const value = read(server, scene, leader);
      if (value === undefined) return [];
      const then = before?.servers[server.id - 1];
      // A new leader's indexes don't follow from its predecessor's.
      const old = then && read(then, scene, isLeaders && earlier?.id !== leader?.id ? null : earlier);
      const isChanged = then !== undefined && old !== value;
      const wordings = isChanged && old !== undefined ? [`${old} → ${value}`, `${old}→${value}`] : [];
      const text = firstThatFits(wordings, width * em, font) || String(value);
      const says = texts.verdicts.variables.spoken(name, value, isLeaders ? leader?.id : undefined);
      const isStressed = isChanged || scene.subject.servers?.includes(server.id);
      const words = {
        key: `variable ${server.id} ${name}`,
        text,
        says,
        look: isStressed ? 'strong' : 'plain',
      } as const;
      return textMark(words, centerOf(i), layout.seats[server.id - 1].log.y, font);
    }),
  ]);
  const first = columns.findIndex(({ isLeaders }) => isLeaders);
  if (first < 0) return cells;
  const text = texts.verdicts.variables.viewpoint(leader?.id ?? null);
  const x = centerOf(
    first,
    columns.findLastIndex(({ isLeaders }) => isLeaders),
  );
  const look = leader === null ? 'quiet' : 'term';
  return [
    ...cells,
    textMark({ key: 'variables viewpoint', text, look, term: leader?.term }, x, top - line * 0.9, small),
  ];
}

/** Without a table, only the servers that a step is about get their variables. */
export function variableStatements(scene: StageScene, server: ServerView, rank: number): Statement[] {
  if (scene.layout.logs?.table || !scene.subject.servers?.includes(server.id)) return [];
  return columnsOf(scene).flatMap(({ name, read }) => {
    const value = read(server, scene, leaderWhoseIndexesAreShown(scene.frame.servers, null));
    const words = { key: `variable ${server.id} ${name}`, text: `${name} = ${value}`, look: 'strong' } as const;
    return value === undefined ? [] : { parts: [words], rank };
  });
}
