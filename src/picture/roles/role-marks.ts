/** The boxes and arrows of the state diagram. The arrow that a server has just taken lights up, with its cause. */
import { labelMarks, textMark } from '../marks/label';
import { boxMark, LAYER, type Mark, pathMark } from '../marks/mark-types';
import { arrowHeadPath, formatSvgPoint } from '../primitives/svg-paths';
import { SAME_EVENT } from '../stage/scene/labeled-changes';
import type { StageScene } from '../stage/scene/stage-scene';
import { type RoleChange, roleChangesBetween } from './role-changes';
import { RECENT, recentChangesOf } from './role-seats';
import { type ArrowName, ROLES, type RolesDiagram } from './roles-diagram';

/** The role changes to highlight, each with its opacity. During a step, each stays lit until the next one. */
function litChanges(scene: StageScene) {
  const { view, trace, frame } = scene;
  const isStep = scene.look.comesToRest;
  const changes = isStep
    ? roleChangesBetween(trace, view.playedFrom ?? frame.time, frame.time)
    : recentChangesOf(scene);
  return changes.flatMap((change) => {
    const next = changes.find(({ at }) => at > change.at + SAME_EVENT)?.at ?? Infinity;
    const end = isStep ? next : Math.min(next, change.at + RECENT * 0.9);
    // The arrow lights up quickly, long before its server arrives.
    const opacity = Math.min(1, 12 * scene.effect(change.at)) - Math.min(1, 12 * scene.effect(end));
    return opacity > 0 ? { ...change, opacity } : [];
  });
}

function arrowMarks(
  scene: StageScene,
  { arrows }: RolesDiagram,
  name: ArrowName,
  taken: readonly (RoleChange & { readonly opacity: number })[],
): Mark[] {
  const { texts, layout, servers } = scene;
  const { curve, label } = arrows[name];
  const [a, b, c, d] = curve;
  const light = Math.max(0, ...taken.map(({ opacity }) => opacity));
  // The paper's five arrows are always shown. Unless it's lit, the restart arrow appears only while a server is
  // crashed.
  const usual = name !== 'restarts' || servers.some(({ status }) => status === 'crashed') ? 1 : 0;
  const path = `M${formatSvgPoint(a)}C${[b, c, d].map(formatSvgPoint).join(' ')}`;
  const head = arrowHeadPath({ a, control: c, b: d }, layout.sizes.sign * 1.2);
  const { causes } = texts.verdicts;
  const text = causes[taken.at(-1)?.cause ?? name];
  const { spoken } = texts.verdicts;
  const says = spoken.join(
    taken.map(({ server, to }) =>
      spoken.took(scene.nameOf(server), text, to === 'crashed' ? texts.crashed : texts.role[to]),
    ),
  );
  const key = `cause ${name}`;
  const words =
    light > 0.5
      ? ({ key, text, says, look: 'strong' } as const)
      : ({ key, text: causes[name], says: '', look: 'quiet' } as const);
  const sizes = { ...layout.sizes, note: layout.sizes.cause };
  return [
    pathMark(`arrow ${name}`, 'rule', path + head, { opacity: usual }),
    pathMark(`arrow ${name} taken`, 'taken', path + head, { opacity: light }),
    ...labelMarks(label, [{ parts: [words], opacity: Math.max(usual, light) }], sizes),
  ];
}

export function roleMarks(scene: StageScene, diagram: RolesDiagram): Mark[] {
  const { texts, layout } = scene;
  const lit = litChanges(scene);
  const boxes = ROLES.flatMap((role): Mark[] => {
    const { x, y, width, height } = diagram.boxes[role];
    const [middle, key] = [x + width / 2, `role ${role}`];
    const name = { key: `${key} name`, text: texts.role[role], look: 'strong' } as const;
    return [
      boxMark(key, 'ground', { x: middle, y: y + height / 2, width, height, r: diagram.title / 2 }),
      // Use a low layer, so that moving servers pass over the text.
      { ...textMark(name, middle, y + diagram.title * 0.58, layout.sizes.word), layer: LAYER.ways },
    ];
  });
  const names = Object.keys(diagram.arrows) as ArrowName[];
  const takersOf = (name: ArrowName) => lit.filter(({ arrows }) => arrows.includes(name));
  return [...boxes, ...names.flatMap((name) => arrowMarks(scene, diagram, name, takersOf(name)))];
}
