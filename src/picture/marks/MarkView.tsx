/** Positions a mark, and lets the reader select it. */
import { memo } from 'react';
import { termColorClassName } from '../primitives/canvas-styles';
import { roundToTenth as tenth } from '../primitives/geometry';
import { MarkShape, ServerValue } from './MarkShape';
import type { Mark } from './mark-types';

interface MarkViewProps {
  readonly mark: Mark;
  readonly isSelected?: boolean;
  /** Whether this message is on top of a server. If so, it lets pointer events through to the server. */
  readonly isOnServer?: boolean;
  /** How the reader can select the mark. `keyboard` includes the pointer too. */
  readonly reach?: 'none' | 'pointer' | 'keyboard';
}

type Fields = Readonly<Record<string, unknown>>;

const PLACEMENT = ['x', 'y', 'opacity'];

function isEqual(a: unknown, b: unknown, ignored: readonly string[] = []): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  let unmatched = 0;
  for (const field in b) {
    const one = (a as Fields)[field];
    const other = (b as Fields)[field];
    if (one !== other && !ignored.includes(field) && !isEqual(one, other)) return false;
    unmatched++;
  }
  for (const _ in a) unmatched--;
  return unmatched === 0;
}

/** A mark's shape, memoized so that it isn't redrawn when the mark only moves or fades. */
const Shape = memo(MarkShape, (a, b) => isEqual(a.mark, b.mark, PLACEMENT));

const hasSameProps = (a: MarkViewProps, b: MarkViewProps): boolean =>
  a.isSelected === b.isSelected && a.isOnServer === b.isOnServer && a.reach === b.reach && isEqual(a.mark, b.mark);

export const MarkView = memo(function MarkView({
  mark,
  isSelected = false,
  isOnServer,
  reach = 'none',
}: MarkViewProps) {
  const { x, y, opacity, term, message, isAside } = mark;
  const placement = {
    transform: x === 0 && y === 0 ? undefined : `translate(${tenth(x)} ${tenth(y)})`,
    opacity: opacity < 1 ? Math.round(opacity * 100) / 100 : undefined,
  };
  const hue = termColorClassName(term ?? 0);
  const selected = isSelected ? ' is-selected' : '';
  if (mark.type === 'server') {
    const { id, r, look, status, description, value } = mark;
    const classes = `${hue} is-${look} is-${status}`;
    // Browser tests read the text inside `data-server`, so the server's stored value is drawn outside that element.
    return (
      <>
        <g {...placement} data-server={isAside ? undefined : id} className={`server ${classes}${selected}`}>
          {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus. */}
          <g aria-hidden="true">
            <Shape mark={mark} />
          </g>
          {isAside ? null : (
            <HitArea r={Math.max(18, r + 5)} description={description} reach={reach} isSelected={isSelected} />
          )}
        </g>
        {value === undefined ? null : (
          // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
          <g {...placement} className={`held-value ${classes}`} aria-hidden="true">
            <ServerValue mark={mark} />
          </g>
        )}
      </>
    );
  }
  if (message === undefined || reach === 'none' || isAside) {
    return (
      // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
      <g
        {...placement}
        className={hue}
        data-cell={mark.type === 'entry' && !isAside ? mark.cell : undefined}
        aria-hidden="true"
      >
        <Shape mark={mark} />
      </g>
    );
  }
  const r = 'width' in mark ? Math.min(26, Math.max(mark.width, mark.height, 26) / 2 + 3) : 15;
  return (
    // Messages come and go too quickly to select during playback, and announcing each one floods a screen reader.
    <g
      {...placement}
      data-message={message.key}
      className={hue + (selected || (isOnServer ? ' is-on-server' : ''))}
      aria-hidden={reach === 'pointer' || undefined}
    >
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus. */}
      <g aria-hidden="true">
        <Shape mark={mark} />
      </g>
      <HitArea r={r} description={message.description} reach={reach} isSelected={isSelected} />
    </g>
  );
}, hasSameProps);

interface HitAreaProps extends Required<Pick<MarkViewProps, 'reach' | 'isSelected'>> {
  readonly r: number;
  readonly description: string;
}

/** The area that the reader can point at. Its outline shows selection and focus. */
const HitArea = memo(function HitArea({ r, description, reach, isSelected }: HitAreaProps) {
  // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a circle is not interactive.
  if (reach === 'none') return <circle className="hit" r={tenth(r)} role="img" aria-label={description} />;
  return (
    // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
    <circle
      className="hit"
      r={tenth(r)}
      role="button"
      tabIndex={reach === 'keyboard' ? 0 : -1}
      aria-pressed={isSelected}
      aria-label={description}
    />
  );
});
