/** The click targets over the editor's picture for adding a label, and for editing one. */
import { type KeyboardEvent, useState } from 'react';
import { keyOfTarget, type PointTarget, type StepPoint } from '../../engine/trace/step-subject';
import { boxOfMark } from '../../picture/marks/mark-box';
import type { Mark } from '../../picture/marks/mark-types';
import { formatSvgPoint } from '../../picture/primitives/svg-paths';
import { targetsOfMark } from '../../picture/stage/points/targets';

interface LabelTargetsProps {
  readonly marks: readonly Mark[];
  readonly points: readonly StepPoint[];
  /** Whether the table's own menus already cover the entries. Servers always have a menu of their own. */
  readonly skipsEntries: boolean;
  readonly nameOf: (target: PointTarget, isLabel: boolean) => string;
  readonly onPress: (target: PointTarget, anchor: DOMRect, isLabel: boolean) => void;
}

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };
const MARGIN = 3;

function shapeOf(mark: Mark) {
  if (mark.type === 'path') {
    const d = (mark.pieces ?? []).map((piece) => `M${piece.map(formatSvgPoint).join('L')}`).join('');
    return <path key={mark.key} d={d} />;
  }
  const box = boxOfMark(mark);
  const margin = mark.type === 'entry' ? 0 : mark.type === 'client' ? 3 * MARGIN : MARGIN;
  return (
    box && (
      <rect
        key={mark.key}
        x={box.x - margin}
        y={box.y - margin}
        width={box.width + 2 * margin}
        height={box.height + 2 * margin}
        rx={5}
      />
    )
  );
}

export function LabelTargets({ marks, points, skipsEntries, nameOf, onPress }: LabelTargetsProps) {
  const [wanted, setWanted] = useState('');
  const shown = marks.filter(({ opacity }) => opacity > 0.3);
  const things = shown.flatMap((mark) => {
    const [target] = targetsOfMark(mark);
    if (!target || target.type === 'server' || (skipsEntries && target.type === 'entry')) return [];
    const parts = shown.filter(({ key }) => key === mark.key || key === `${mark.key} word`);
    const cross = shown.find(({ key }) => key === `${mark.key} cross`);
    return { key: mark.key, target, parts, cross, isLabel: false };
  });
  const labels = points.flatMap(({ target }, i) => {
    const parts = shown.filter(({ key }) => `${key} `.startsWith(`point ${i} `));
    return parts.length > 0
      ? { key: `label ${i} ${keyOfTarget(target)}`, target, parts, cross: undefined, isLabel: true }
      : [];
  });
  // Arrows that share a track overlap, so the shortest goes on top, and each can be reached at its own end.
  const lengthOf = ({ parts: [mark] }: { parts: Mark[] }) =>
    mark.type === 'path' ? Math.abs((mark.pieces?.[0]?.[0].y ?? 0) - (mark.pieces?.at(-1)?.at(-1)?.y ?? 0)) : -1;
  const all = [...things.toSorted((a, b) => lengthOf(b) - lengthOf(a)), ...labels];
  const active = all.find(({ key }) => key === wanted) ?? all[0];
  const onKeyDown = (event: KeyboardEvent<SVGGElement>, i: number) => {
    if (event.key in STEPS) {
      const next = (i + STEPS[event.key] + all.length) % all.length;
      setWanted(all[next].key);
      (event.currentTarget.parentElement?.children[next] as SVGElement | undefined)?.focus();
    } else if (event.key === 'Enter' || event.key === ' ') {
      onPress(all[i].target, event.currentTarget.getBoundingClientRect(), all[i].isLabel);
    } else return;
    event.preventDefault();
  };
  return (
    <g className="label-targets">
      {all.map(({ key, target, parts, cross, isLabel }, i) => (
        // biome-ignore lint/a11y/useSemanticElements: SVG has no button.
        <g
          key={key}
          role="button"
          tabIndex={key === active.key ? 0 : -1}
          aria-label={nameOf(target, isLabel)}
          aria-haspopup={isLabel ? undefined : 'menu'}
          // A click must not focus the target, so that the arrow keys keep moving through the steps.
          onMouseDown={(event) => event.preventDefault()}
          onClick={(event) => {
            event.stopPropagation();
            onPress(target, new DOMRect(event.clientX, event.clientY), isLabel);
          }}
          onKeyDown={(event) => onKeyDown(event, i)}
        >
          {parts.map(shapeOf)}
          {cross && <rect x={cross.x - 8} y={cross.y - 8} width={16} height={16} rx={8} />}
        </g>
      ))}
    </g>
  );
}
