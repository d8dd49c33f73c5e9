/** Each kind of mark as SVG. */
import { memo } from 'react';
import { clamp } from '../../engine/utils';
import { BadgeGraphic, serverBadgeStyleOf, TermChip } from '../shared/badges';
import { termColorClassName } from '../shared/canvas-styles';
import { estimateTextWidth, roundToTenth as tenth } from '../shared/geometry';
import {
  crossPath,
  diskFillPath,
  diskPath,
  diskTopPath,
  roleBadgePosition,
  SELECTION_ARC_RADIUS_RATIO,
  selectionArcsPath,
  TIMER_RING_RADIUS_RATIO,
  timerArcPath,
} from '../shared/svg-paths';
import { DecisionCard } from '../stage/DecisionCard';
import { MessageGlyph } from '../stage/MessageGlyph';
import { NetworkWalls } from '../stage/NetworkWalls';
import { IsolationRing, QueuedMessagesBadge, ServerBody } from '../stage/ServerParts';
import { VoteTally } from '../stage/VoteTally';
import { cellTexts, fitText } from './cell-texts';
import {
  ENVELOPE_FONT,
  type EntryMark,
  type EnvelopeMark,
  hasSamePlacement,
  hasSameShape,
  type Mark,
  type MessageHandle,
  placementOf,
  type ServerMark,
  type TimerMark,
} from './marks';
import { termBeside } from './teaching-layout';

interface MarkViewProps {
  readonly mark: Mark;
  readonly isSelected: boolean;
  /** Whether the reader can choose it, and whether by keyboard, too. */
  readonly reach: 'none' | 'pointer' | 'keyboard';
}

type OfMark = Pick<MarkViewProps, 'mark'>;

/** A mark that only moves or fades need not be drawn again. */
const looksAlike = (a: OfMark, b: OfMark): boolean => hasSameShape(a.mark, b.mark);

const isSame = (a: MarkViewProps, b: MarkViewProps): boolean =>
  a.isSelected === b.isSelected && a.reach === b.reach && hasSamePlacement(a.mark, b.mark) && looksAlike(a, b);

/** One `g` element, whatever the mark. */
export const MarkView = memo(function MarkView({ mark, isSelected, reach }: MarkViewProps) {
  const shared = placementOf(mark);
  if (mark.type === 'server') {
    const { id, r, description } = mark;
    return (
      <g {...shared} data-server={id} className={`server look-${lookOf(mark)}${isSelected ? ' is-selected' : ''}`}>
        <Server mark={mark} />
        <Handle
          r={Math.max(18, r * TIMER_RING_RADIUS_RATIO)}
          arcs={r * SELECTION_ARC_RADIUS_RATIO}
          {...{ description, reach, isSelected }}
        />
      </g>
    );
  }
  if (mark.type === 'timer') {
    const width = tenth(Math.max(2.4, mark.r * 0.06));
    return (
      // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
      <g {...shared} aria-hidden="true">
        <circle className="timer-track" r={tenth(mark.r)} strokeWidth={width} />
        <path
          className={`timer-left${mark.isFirst ? ' is-first' : ''}`}
          d={timerArcPath(mark.r, mark.fraction)}
          strokeWidth={width}
          strokeDasharray={mark.isFrozen ? '3 2.6' : undefined}
        />
      </g>
    );
  }
  const { message, description } = mark as MessageHandle;
  if (message === undefined || reach === 'none') {
    return (
      <g {...shared} data-cell={mark.type === 'entry' ? mark.cell : undefined} aria-hidden={mark.type !== 'card'}>
        <Shape mark={mark} />
      </g>
    );
  }
  const r = mark.type === 'envelope' ? Math.max(mark.width, mark.height) / 2 + 2 : 15;
  return (
    <g {...shared} data-message={message} className={isSelected ? 'is-selected' : undefined}>
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus. */}
      <g aria-hidden="true">
        <Shape mark={mark} />
      </g>
      <Handle r={Math.min(r, 24)} arcs={r + 4} {...{ description, reach, isSelected }} />
    </g>
  );
}, isSame);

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

const Server = memo(function Server({ mark }: { readonly mark: ServerMark }) {
  const { name, term, termText, letter, former, formerLook, role, status, apart } = mark;
  const r = tenth(mark.r);
  const look = lookOf(mark);
  const chip = clamp(r * 0.33, 12, 15);
  const beside = termBeside(r);
  const holdsTerm = termText !== '' && beside === null;
  const isLong = estimateTextWidth(termText, chip) + chip * 0.6 < r * 1.8;
  const room = r * (holdsTerm ? 1.6 : 1.85);
  const font = clamp(Math.min(r * 0.56, (room * 12) / estimateTextWidth(name, 12)), 12, 22);
  const hasBadge = look !== 'follower' && (letter !== '' || look !== role) && (r >= 15 || status !== 'up');
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
    <g aria-hidden="true">
      {mark.isolated && <IsolationRing r={r} />}
      {look === 'leader' && <circle className="leader-ring" r={tenth(r * 1.16)} />}
      <ServerBody look={look} r={r} />
      {former > 0 && (
        <g className={`look-${formerLook}`} opacity={former}>
          <ServerBody look={formerLook} r={r} />
        </g>
      )}
      <text className="server-name" fontSize={tenth(font)} y={tenth(holdsTerm ? -r * 0.12 : font * 0.35)}>
        {fitText(name, room + 4, font)}
      </text>
      {holdsTerm && <TermChip term={term} text={isLong ? termText : undefined} y={tenth(r * 0.4)} fontSize={chip} />}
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
  const tip = (side: typeof points) => (side === points ? 8 : 0);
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
          y={(i - (lines.length - 1) / 2) * (ENVELOPE_FONT + 2) + 4}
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
      <rect className="entry__paper" {...box} />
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
        <path className="entry__strike" d={`M${box.x - 3} ${-box.y - 4}L${3 - box.x} ${box.y + 4}`} />
      )}
    </g>
  );
}
