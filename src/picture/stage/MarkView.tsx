/** Each kind of mark as SVG. */
import { arc } from 'd3';
import { memo } from 'react';
import { clamp } from '../../engine/utils';
import { BadgeGraphic, serverBadgeStyleOf, TermChip } from '../primitives/badges';
import { termColorClassName } from '../primitives/canvas-styles';
import { estimateTextWidth, TAU, roundToTenth as tenth } from '../primitives/geometry';
import {
  crossPath,
  diskFillPath,
  diskPath,
  diskTopPath,
  roleBadgePosition,
  SELECTION_ARC_RADIUS_RATIO,
  selectionArcsPath,
  TIMER_RING_RADIUS_RATIO,
} from '../primitives/svg-paths';
import { cellTexts, fitText } from './cell-texts';
import { DecisionCard } from './DecisionCard';
import { MessageGlyph } from './MessageGlyph';
import {
  ENVELOPE_FONT,
  type EntryMark,
  type EnvelopeMark,
  type Mark,
  type MessageHandle,
  type ServerMark,
  type TimerMark,
} from './marks';
import { NetworkWalls } from './NetworkWalls';
import { QueuedMessagesBadge, ServerBody } from './ServerParts';
import { termBeside } from './stage-layout';
import { VoteTally } from './VoteTally';

interface MarkViewProps {
  readonly mark: Mark;
  readonly isSelected: boolean;
  /** A message that lies on a server lets the pointer through. */
  readonly isOnServer?: boolean;
  /** Whether the reader can choose it, and whether by keyboard, too. */
  readonly reach: 'none' | 'pointer' | 'keyboard';
}

type OfMark = Pick<MarkViewProps, 'mark'>;

const PLACEMENT = ['x', 'y', 'opacity'];

function isEqual(a: unknown, b: unknown, ignored: readonly string[] = []): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  for (const field in b)
    if (!ignored.includes(field) && !isEqual(Reflect.get(a, field), Reflect.get(b, field))) return false;
  return Object.keys(a).length === Object.keys(b).length;
}

/** A mark that only moves or fades need not be drawn again. */
const looksAlike = (a: OfMark, b: OfMark): boolean => isEqual(a.mark, b.mark, PLACEMENT);

const placementOf = ({ x, y, opacity }: Mark) => ({
  transform: x === 0 && y === 0 ? undefined : `translate(${tenth(x)} ${tenth(y)})`,
  opacity: opacity < 1 ? Math.round(opacity * 100) / 100 : undefined,
});

/** One `g` element, whatever the mark. */
export const MarkView = memo(function MarkView({ mark, isSelected, isOnServer, reach }: MarkViewProps) {
  const shared = placementOf(mark);
  if (mark.type === 'server' && mark.isAside) {
    return (
      <g {...shared} className={`server look-${lookOf(mark)}`}>
        <Server mark={mark} />
      </g>
    );
  }
  if (mark.type === 'server') {
    const { id, r, description, hint } = mark;
    // Scripts read a server's name, term, vote and commitIndex from `data-server`, so its value stands beside that.
    return (
      <>
        <g {...shared} data-server={id} className={`server look-${lookOf(mark)}${isSelected ? ' is-selected' : ''}`}>
          <Server mark={mark} />
          {hint ? <title>{hint}</title> : null}
          <Handle
            r={Math.max(18, r * TIMER_RING_RADIUS_RATIO)}
            arcs={r * SELECTION_ARC_RADIUS_RATIO}
            {...{ description, reach, isSelected }}
          />
        </g>
        {mark.value == null ? null : (
          // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
          <g {...shared} className={`held-value look-${lookOf(mark)}`} aria-hidden="true">
            <ServerValue mark={mark} />
          </g>
        )}
      </>
    );
  }
  if (mark.type === 'timer') {
    const width = tenth(Math.max(2.4, mark.r * 0.085));
    return (
      // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
      <g {...shared} aria-hidden="true">
        <circle className="timer-track" r={tenth(mark.r)} strokeWidth={width} />
        <path
          className={`timer-arc${mark.isFirst ? ' is-first' : ''}${mark.isFrozen ? ' is-frozen' : ''}`}
          d={timerArc(mark, width) ?? undefined}
        />
      </g>
    );
  }
  const { message, description } = mark as MessageHandle;
  if (message === undefined || reach === 'none' || mark.isAside) {
    return (
      <g
        {...shared}
        data-cell={mark.type === 'entry' && !mark.isAside ? mark.cell : undefined}
        aria-hidden={mark.type !== 'card'}
      >
        <Shape mark={mark} />
      </g>
    );
  }
  const r = mark.type === 'envelope' ? Math.max(mark.width, mark.height, 26) / 2 + 2 : 15;
  return (
    <g
      {...shared}
      data-message={message}
      className={isSelected ? 'is-selected' : isOnServer ? 'is-on-server' : undefined}
    >
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus. */}
      <g aria-hidden="true">
        <Shape mark={mark} />
      </g>
      <Handle r={Math.min(r, 24)} arcs={r + 4} {...{ description, reach, isSelected }} />
    </g>
  );
}, isEqual);

/** The time that is left. It empties clockwise from 12 o'clock. */
const timerArc = ({ r, fraction }: TimerMark, width: number) =>
  arc().digits(2)({
    innerRadius: r - width / 2,
    outerRadius: r + width / 2,
    startAngle: (1 - fraction) * TAU,
    endAngle: TAU,
  });

type HitAreaProps = Omit<MarkViewProps, 'mark'> & MessageHandle & { readonly r: number };

/** What the reader points at, and the brackets that show the choice. `arcs` is their radius. */
const Handle = memo(function Handle({ arcs, ...area }: HitAreaProps & { readonly arcs: number }) {
  return (
    <>
      <HitArea {...area} />
      <path className="arcs" d={selectionArcsPath(arcs)} />
    </>
  );
});

function HitArea({ r, description, reach, isSelected }: HitAreaProps) {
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
}

const Shape = memo(function Shape({ mark }: { readonly mark: Exclude<Mark, ServerMark | TimerMark> }) {
  switch (mark.type) {
    case 'entry':
      return <Entry mark={mark} />;
    case 'envelope':
      return <Envelope mark={mark} />;
    case 'text':
      return (
        <text className={`stage-text is-${mark.look}`} fontSize={tenth(mark.font)} textAnchor={mark.anchor}>
          {mark.text}
        </text>
      );
    case 'disk':
      return (
        <>
          <circle className="badge-halo" r={mark.r * 1.4} />
          <path className="disk-body" d={diskPath(mark.r)} />
          <path className="disk-fill" d={diskFillPath(mark.r, mark.fraction)} />
          <path className="disk-body" d={diskTopPath(mark.r)} />
        </>
      );
    case 'glyph': {
      const { symbol, terms, candidate, scale, heading, isPlain } = mark;
      return <MessageGlyph kind={symbol} {...{ terms, candidate, scale }} degrees={heading} plain={isPlain} />;
    }
    case 'pip':
      return (
        <g className={mark.isCopy ? 'is-copies' : undefined}>
          <circle className="badge-halo" r={mark.r + 2} />
          <circle className={`pip pip-${mark.isYes ? 'granted' : 'refused'}`} r={mark.r} />
          {mark.isYes ? (
            <text className="pip-name" fontSize={12} y={4.1}>
              {[...mark.name].slice(0, 2).join('')}
            </text>
          ) : (
            <path className="pip-cross" d={crossPath(mark.r * 0.46)} />
          )}
        </g>
      );
    case 'tally':
      return (
        <VoteTally rows={mark.rows} kind={mark.of} shape={mark.shape} y={0} names={mark.names} doubled={mark.doubled} />
      );
    case 'client':
      return (
        <path
          className={`client-body${mark.isDown ? ' is-down' : ''}`}
          transform={`scale(${mark.r / 15})`}
          d="M-6.5 -8a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0 -13 0ZM-13 14a13 13 0 0 1 26 0Z"
        />
      );
    case 'card':
      return (
        <g transform={`translate(${-mark.card.box.x} ${-mark.card.box.y})`}>
          <DecisionCard card={mark.card} subject={mark.subject} />
        </g>
      );
    case 'box': {
      const [width, height] = [tenth(mark.width), tenth(mark.height)];
      return (
        <rect
          className={`stage-box is-${mark.look}`}
          x={-width / 2}
          y={-height / 2}
          {...{ width, height }}
          rx={mark.r}
        />
      );
    }
    case 'path':
      return (
        <>
          <path className={`stage-line is-${mark.look}`} d={mark.d} />
          {mark.tip && <path className={`stage-line is-${mark.look} is-tip`} d={mark.tip} />}
        </>
      );
    case 'walls':
      return (
        <g className={mark.layout.center.x < mark.layout.size.width ? undefined : 'short-rail'}>
          <NetworkWalls walls={mark.walls} layout={mark.layout} />
        </g>
      );
  }
}, looksAlike);

const lookOf = ({ role, status, apart, showsRole }: ServerMark) =>
  serverBadgeStyleOf(showsRole ? role : 'follower', status, showsRole ? apart : null);

/** The largest font, up to `most`, in which a text fits a width. */
const fontOf = (text: string, most: number, width: number): number =>
  tenth(Math.max(12, Math.min(most, (width * 12) / estimateTextWidth(text, 12))));

/** Seven Chinese characters, or a dozen letters. */
const LONG_WORD = 90;

/** The one value that a server holds, in its middle. A long one lies across it on a plate. */
function ServerValue({ mark: { value, r, termText } }: { readonly mark: ServerMark }) {
  const holdsTerm = termText !== '' && termBeside(r) === null;
  const font = fontOf(value ?? '', r * (holdsTerm ? 0.52 : 0.62), r * 1.7);
  const text = fitText(value ?? '', Math.max(LONG_WORD, r * 1.85), font);
  const [y, width] = [tenth(r * (holdsTerm ? 0.16 : 0.36)), tenth(estimateTextWidth(text, font) + 8)];
  return (
    <>
      {width > r * 1.85 + 8 && (
        <rect className="value-plate" x={-width / 2} y={y - 12} width={width} height={16} rx={6} />
      )}
      <text className="server-name server-value" fontSize={font} y={y}>
        {text}
      </text>
    </>
  );
}

const Server = memo(function Server({ mark }: { readonly mark: ServerMark }) {
  const { name, value = null, term, termText, letter, former, formerLook, role, status, apart } = mark;
  const r = tenth(mark.r);
  const look = lookOf(mark);
  const chip = value === null ? clamp(r * 0.33, 12, 15) : 12;
  const beside = termBeside(r);
  const holdsTerm = termText !== '' && beside === null;
  const isLong = estimateTextWidth(termText, chip) + chip * 0.6 < r * 1.8;
  const room = r * (holdsTerm ? 1.6 : 1.85);
  const font = value === null ? fontOf(name, Math.min(22, r * 0.56), room) : fontOf(name, r * 0.32, r * 1.2);
  const nameY = value !== null ? -r * (holdsTerm ? 0.44 : 0.34) : holdsTerm ? -r * 0.12 : font * 0.35;
  const hasBadge = look !== 'follower' && (letter !== '' || look !== role) && (r >= 15 || status !== 'up');
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
    <g aria-hidden="true">
      {look === 'leader' && <circle className="leader-ring" r={tenth(r * 1.16)} />}
      <ServerBody look={look} r={r} />
      {former > 0 && (
        <g className={`look-${formerLook}`} opacity={former}>
          <ServerBody look={formerLook} r={r} />
        </g>
      )}
      <text className="server-name" fontSize={font} y={tenth(nameY)}>
        {fitText(name, room + 4, font)}
      </text>
      {holdsTerm && (
        <TermChip
          term={term}
          text={isLong ? termText : undefined}
          y={tenth(r * (value === null ? 0.4 : 0.62))}
          fontSize={chip}
        />
      )}
      {beside !== null && termText !== '' && (
        <TermChip term={term} x={tenth(beside.x)} y={tenth(beside.y)} fontSize={12} />
      )}
      {hasBadge && <BadgeGraphic {...{ role, status, apart, letter }} {...roleBadgePosition(r, false)} />}
      {mark.waiting > 0 && <QueuedMessagesBadge count={mark.waiting} r={r} />}
    </g>
  );
}, looksAlike);

/** The outline of a heartbeat, with room inside. */
function Envelope({ mark: { width, height, points, hue, entries, lines } }: { readonly mark: EnvelopeMark }) {
  const [x, y] = [tenth(width / 2), tenth(height / 2)];
  const tip = (side: typeof points) => (side === points ? Math.min(8, tenth(height / 2.5)) : 0);
  const corners = `${-x},${-y} 0,${-y - tip('up')} ${x},${-y} ${x + tip('right')},0 ${x},${y} 0,${y + tip('down')} ${-x},${y} ${-x - tip('left')},0`;
  return (
    <>
      <polygon className={`glyph-hollow ${hue}`} points={corners} />
      {entries.map((entry) => (
        <g key={entry.key} {...placementOf(entry)}>
          <Entry mark={entry} />
        </g>
      ))}
      {lines.map((line, i) => (
        <text
          key={line}
          className={`stage-text is-${i === 0 ? 'strong' : 'plain'}`}
          y={(i + 0.5) * (ENVELOPE_FONT + 2) + 8 - y}
          fontSize={ENVELOPE_FONT}
          textAnchor="middle"
        >
          {line}
        </text>
      ))}
    </>
  );
}

function Entry({ mark }: { readonly mark: EntryMark }) {
  const { look, solid, emphasis, degrees } = mark;
  const [width, height] = [tenth(mark.width), tenth(mark.height)];
  const box = { x: -width / 2, y: -height / 2, width, height, rx: look === 'question' ? Math.min(14, height / 2) : 4 };
  const strokeWidth = tenth(1.5 + emphasis * 1.2);
  return (
    <g
      className={`entry is-${look} ${termColorClassName(mark.term)}`}
      transform={degrees === 0 ? undefined : `rotate(${tenth(degrees)})`}
    >
      {mark.term === 0 && (look === 'travelling' || look === 'answer') && (
        <rect className="entry__shadow" {...box} x={box.x + 2} y={box.y + 3} />
      )}
      {(look !== 'stored' || mark.filled < 1) && <rect className="entry__paper" {...box} />}
      <rect
        className="entry__body"
        {...box}
        strokeWidth={strokeWidth}
        fillOpacity={0.2 + 0.8 * mark.filled}
        strokeDasharray={solid >= 1 ? undefined : `${tenth(5 + 4 * solid)} ${tenth(4 - 4 * solid)}`}
      />
      {look === 'stored' && mark.filled > 0 && (
        <rect className="entry__known" {...box} fillOpacity={0.14 * mark.filled} />
      )}
      {cellTexts(mark).map(({ text, font, x, y, isTerm }) => (
        <text
          key={String(isTerm)}
          className={isTerm ? 'entry__term' : 'entry__command'}
          x={tenth(x)}
          y={tenth(y)}
          fontSize={tenth(font)}
        >
          {text}
        </text>
      ))}
      {look === 'deleted' && (
        <path className="entry__strike" d={`M${box.x - 3} ${-box.y - 1}L${3 - box.x} ${box.y + 1}`} />
      )}
    </g>
  );
}
