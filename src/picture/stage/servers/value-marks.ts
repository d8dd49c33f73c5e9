/** What the state machines hold. */
import { entriesBetween } from '../../../engine/cluster-model';
import type { ServerView } from '../../../engine/trace/frame-types';
import { firstThatFits } from '../../marks/fit-text';
import { labelMarks, type Statement, textMark } from '../../marks/label';
import { LAYER, type Mark } from '../../marks/mark-types';
import { MAX_VALUES } from '../../table/table-layout';
import { CHANGE_STAYS } from '../scene/effects';
import type { StageScene } from '../scene/stage-scene';

/** Whether each row ends in a box for its one word. Values with keys, such as "x = 5", need none. */
export const hasStateMachines = (scene: StageScene): boolean =>
  scene.layout.arrangement === 'rows' &&
  !scene.shows('keys') &&
  scene.servers.every(({ id, values }) => {
    const seat = scene.layout.seats[id - 1];
    return values.size <= 1 && seat.values !== null && seat.values !== seat.label;
  });

/** The boxes, below one heading. */
export function stateMachineMarks(scene: StageScene): Mark[] {
  const { layout, servers, texts, slack } = scene;
  const { sizes, seats, logs } = layout;
  const places = servers.flatMap(({ id }) => seats[id - 1].values ?? []);
  const [left, right] = [places[0].left - slack, places[0].right - slack];
  const [x, width, height] = [(left + right) / 2, right - left, logs?.cellHeight ?? sizes.line];
  const y = Math.min(...places.map((place) => place.y)) - height / 2 - sizes.line * 0.6;
  const lines = logs?.table?.hasTermsAbove ? 2 : 1;
  const heading = labelMarks(
    { left: lines === 1 ? left - width : left, right, x, y, lines, grows: 'up' },
    [{ parts: [{ key: 'state machine', text: texts.verdicts.stateMachine, look: 'quiet' }] }],
    sizes,
  );
  const boxes = servers.flatMap((server, i): Mark[] => {
    const { y } = places[i];
    const words = valueStatements(scene, server, 0).flatMap(({ parts }) => parts.filter((part) => 'text' in part));
    const fontOf = (text: string) => (firstThatFits([text], width - 4, sizes.word) === '' ? sizes.note : sizes.word);
    const key = `value ${server.id} box`;
    return [
      { type: 'box', key, layer: LAYER.ground, look: 'ground', x, y, width, height, r: height / 3, opacity: 1 },
      ...words.map((word) => textMark(word, x, y, fontOf(word.text))),
    ];
  });
  return [...heading, ...boxes];
}

/** Of many values, those that were written last. One that has just changed stands out. */
export function valueStatements(scene: StageScene, server: ServerView, rank: number): Statement[] {
  const { id, values, status, log, base, lastApplied } = server;
  if (!scene.shows('values') || scene.hasOneValue || status === 'crashed' || values.size === 0) return [];
  const applied = scene.events('commit', id).at(-1);
  const isNew = applied !== undefined && scene.during(applied.at, applied.at + CHANGE_STAYS) > 0;
  const entries = isNew ? entriesBetween(log, Math.max(applied.from + 1, applied.to - 8), applied.to) : [];
  // After a snapshot is installed, all values count as changed.
  const isRestored = isNew && applied.to === base && applied.to - applied.from > 1;
  const isStressed = (key: string) =>
    scene.subject.key !== undefined
      ? key === scene.subject.key
      : isRestored || entries.some(({ command }) => command.type === 'client' && command.operation.key === key);
  const written =
    values.size > 1 ? entriesBetween(log, Math.max(base + 1, lastApplied - 8), Math.min(lastApplied, log.index)) : [];
  const recent = [
    ...written.map(({ command }) => command.type === 'client' && command.operation.key),
    scene.subject.key,
  ];
  const kept = [...values.keys()].sort((a, b) => recent.lastIndexOf(a) - recent.lastIndexOf(b)).slice(-MAX_VALUES);
  // Beside a disc, a bare word would be a riddle.
  const isBare = !scene.shows('keys') && !hasStateMachines(scene);
  const labelOf = (key: string, value: string) =>
    isBare ? scene.texts.holds([scene.valueLabel(key, value)]) : scene.valueLabel(key, value);
  return [...values]
    .filter(([key]) => kept.includes(key))
    .map(([key, value]) => ({
      // The key changes when another value is added, which moves this one. One part, so that it is never wrapped.
      parts: [
        {
          key: `value ${id} ${key} among ${[...kept].sort()}`,
          text: labelOf(key, value).replace(' = ', '\u00a0=\u00a0'),
          look: isStressed(key) ? 'strong' : scene.view.subject === undefined ? 'quiet' : 'plain',
        },
      ],
      rank: rank + kept.indexOf(key) / 10,
    }));
}
