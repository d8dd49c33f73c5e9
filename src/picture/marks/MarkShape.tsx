/** Draws each kind of mark, relative to the origin. The colors are in `marks.css`. */
import { range } from 'd3';
import { clamp } from '../../engine/utils';
import { estimateTextWidth, type Size, roundToTenth as tenth } from '../primitives/geometry';
import {
  checkPath,
  circlePath,
  crossPath,
  crownPath,
  diskFillPath,
  diskPath,
  diskTopPath,
  pausePath,
  questionPath,
  rimPath,
} from '../primitives/svg-paths';
import { firstThatFits, fitText } from './fit-text';
import { hasCrown } from './mark-box';
import type { EntryMark, Mark, PillMark, ServerMark, StripMark } from './mark-types';
import { BADGE, cornerOfCell, crownHeight, MIN_FONT, MIN_RADIUS_FOR_TERM, rimWidth, roomInDisc } from './sizes';

interface Of<M extends Mark> {
  readonly mark: M;
}

export function MarkShape({ mark }: Of<Mark>) {
  switch (mark.type) {
    case 'server':
      return <Server mark={mark} />;
    case 'rim':
      return <path className={`rim is-${mark.look}`} d={rimPath(mark.r, mark.thickness, mark.fraction)} />;
    case 'entry':
      return <Entry mark={mark} />;
    case 'commitBar':
      return (
        <path
          className="commit-bar"
          strokeWidth={tenth(Math.max(1.6, mark.height * 0.3))}
          d={`M0 0H${tenth(mark.width)}m0 ${tenth(-mark.height / 2)}v${tenth(mark.height)}`}
        />
      );
    case 'pill':
      return <Pill mark={mark} />;
    case 'strip':
      return <Strip mark={mark} />;
    case 'text':
      return (
        <text className={`stage-text is-${mark.look}`} {...textAt(0, 0, mark.font)} textAnchor={mark.anchor}>
          {mark.text}
        </text>
      );
    case 'disk':
      return (
        <>
          <path className="disk" d={diskPath(mark.r)} />
          <path className="disk__written" d={diskFillPath(mark.r, mark.fraction)} />
          <path className="disk" d={diskTopPath(mark.r)} />
        </>
      );
    case 'client':
      return (
        <path
          className={`client-body${mark.isDown ? ' is-down' : ''}`}
          transform={`scale(${tenth(mark.r) / 15})`}
          d="M-6.5 -8a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0 -13 0ZM-13 14a13 13 0 0 1 26 0Z"
        />
      );
    case 'box':
      return <rect className={`stage-box is-${mark.look}`} {...rectOf(mark, mark.r)} />;
    case 'path':
      return (
        <path
          className={`stage-line is-${mark.look}`}
          d={mark.d}
          style={mark.thickness ? { strokeWidth: tenth(mark.thickness) } : undefined}
        />
      );
  }
}

const rectOf = ({ width, height }: Size, rx: number) => ({
  x: tenth(-width / 2),
  y: tenth(-height / 2),
  width: tenth(width),
  height: tenth(height),
  rx: tenth(rx),
});

const dashesOf = ({ solid, isNeutral }: EntryMark) =>
  solid === 1 || isNeutral ? undefined : `${tenth(4.5 + 3 * solid)} ${tenth(3 - 3 * solid)}`;

/** Centers text vertically at `y` by hand, because some SVG viewers don't support `dominant-baseline`. */
const textAt = (x: number, y: number, font: number) => ({
  x: tenth(x) || undefined,
  y: tenth(y + font * 0.34),
  fontSize: tenth(font),
});

/** The largest font size, up to `most`, at which the text fits the width. It's never less than `MIN_FONT`. */
const fontOf = (text: string, most: number, width: number): number =>
  Math.max(MIN_FONT, Math.min(most, width / estimateTextWidth(text, 1)));

const termFontOf = (r: number): number => clamp(r * 0.36, MIN_FONT, 17);

/** The first wording of a term that fits in a disc, or an empty string if none does. */
export const termInDisc = (wordings: readonly string[], r: number): string =>
  r < MIN_RADIUS_FOR_TERM ? '' : firstThatFits(wordings, r * 1.8, termFontOf(r));

/** The font sizes and vertical positions of the name, value, and term inside a server's disc. */
function linesInDisc({ r, name: whole, nameInDisc: name = whole, value, termText, termNumber }: ServerMark) {
  const termFont = termFontOf(r);
  const term = termInDisc([termText, termNumber], r);
  const largest = value === undefined ? Math.min(25, r * 0.64) : termFont;
  const nameFont = name === '' ? 0 : fontOf(name, largest, roomInDisc(r) / 1.08);
  const valueFont = value === undefined ? 0 : fontOf(value, Math.min(25, r * 0.5), r * 1.7);
  const half = (nameFont + valueFont + (term === '' ? 0 : termFont)) / 2;
  // The term is the longest line, so in a small disc it moves up to where the disc is wider.
  const isRaised = term === termText && term !== '' && name !== '' && value === undefined;
  const top = -half - (isRaised ? clamp((30 - r) / 3, 0, 3.5) : 0);
  const termAt = textAt(0, top + 2 * half - termFont / 2, termFont);
  // The font can't get any smaller, so a term that would touch the timer's ring is condensed.
  const room = 2 * Math.sqrt((r - rimWidth(r)) ** 2 - termAt.y ** 2) - 2;
  const isTight = term !== termNumber && estimateTextWidth(term, termFont) > room;
  return {
    term,
    termAt: { ...termAt, ...(isTight && { textLength: tenth(room), lengthAdjust: 'spacingAndGlyphs' }) },
    nameAt: textAt(0, top + nameFont / 2, nameFont),
    valueAt: textAt(0, top + nameFont + valueFont / 2, valueFont),
  };
}

function Server({ mark }: Of<ServerMark>) {
  const { name, nameInDisc = name, look, status } = mark;
  const r = tenth(mark.r);
  const { term, termAt, nameAt } = linesInDisc(mark);
  // A disc without a name shows its crash or pause icon in the center.
  const [crown, corner] = name === '' ? [BADGE.crown, 0] : [crownHeight(r), tenth(r * 0.76)];
  const sign = tenth(Math.max(3.5, r * 0.17));
  // The usual outline would fill a candidate's tiny crown, which would then look like a leader's.
  const outline = look !== 'leader' && crown < BADGE.crown ? 0.7 : 1.5;
  return (
    <>
      <circle className="server__disc" r={r} />
      {nameInDisc !== '' && (
        <text className="server__name" {...nameAt}>
          {nameInDisc}
        </text>
      )}
      {term !== '' && (
        <text className="server__term" {...termAt}>
          {term}
        </text>
      )}
      {hasCrown(mark) && (
        <path
          className="server__crown"
          transform={`translate(0 ${tenth(-r - 2)})`}
          d={crownPath(crown - 2.5)}
          strokeWidth={outline}
        />
      )}
      {status !== 'up' && (
        <path
          className="server__fault"
          transform={`translate(${corner} ${-corner})`}
          strokeWidth={tenth(sign * 0.55)}
          d={status === 'crashed' ? crossPath(sign) : pausePath(sign)}
        />
      )}
    </>
  );
}

/** A value wider than this counts as long: about seven Chinese characters, or a dozen letters. */
const LONG_WORD = 90;

/**
 * Draws a server's single stored value in the middle of its disc. A long value gets a background that extends past the
 * disc.
 */
export function ServerValue({ mark }: Of<ServerMark>) {
  const { valueAt } = linesInDisc(mark);
  const text = fitText(mark.value ?? '', Math.max(LONG_WORD, mark.r * 1.85), valueAt.fontSize);
  const width = estimateTextWidth(text, valueAt.fontSize) + 8;
  return (
    <>
      {width > mark.r * 1.85 + 8 && (
        <rect className="server__disc" {...rectOf({ width, height: 16 }, 6)} y={valueAt.y - 12} />
      )}
      <text className="server__name server-value" {...valueAt}>
        {text}
      </text>
    </>
  );
}

/** The width of the tab that holds an entry's term. */
export const tabWidth = (tab: string | undefined): number => (tab ? estimateTextWidth(tab, MIN_FONT) + 7 : 0);

/** The room that a term takes at the start of its cell. */
export const widthBeside = (term: string, font: number): number => estimateTextWidth(term, font) + font / 2;

/** A diagonal across an entry, with a gap that keeps its command readable. */
function strikePath({ width, height, label, font, tab }: EntryMark): string {
  const tabbed = label === '' ? 0 : tabWidth(tab);
  const x = (width - tabbed) / 2 - 1;
  const y = height / 2 - 1;
  const gap = label === '' ? 0 : Math.min((estimateTextWidth(label, font) / 2 + 2) / x, font / 2 / y, 0.6);
  const at = (share: number) => `${tenth(tabbed / 2 + share * x)} ${tenth(-share * y)}`;
  return `M${at(-1)}L${at(-gap)}M${at(gap)}L${at(1)}`;
}

function Entry({ mark }: Of<EntryMark>) {
  const { look, label, font, tab, ownTerm, solid, count = 1, degrees } = mark;
  const beside = ownTerm?.place === 'beside' ? widthBeside(ownTerm.text, ownTerm.font) : 0;
  const lift = ownTerm?.place === 'above' ? mark.height * 0.22 : 0;
  // A bar's dividers would cross its term, so they shrink to ticks.
  const divider = ownTerm ? mark.height * (lift ? 0.4 : 0.14) : mark.height - 2;
  const box = rectOf(mark, cornerOfCell(mark));
  const step = box.width / count;
  const isDeleted = look === 'deleted' || look === 'lost';
  // An aborted transaction has the `deleted` look. Its outcome is final, but it must not look committed.
  const filled = look === 'deleted' ? 0 : solid;
  return (
    <g
      className={`entry is-${look}${filled > 0.5 ? ' is-committed' : mark.isNeutral ? ' is-neutral' : ''}`}
      transform={degrees ? `rotate(${tenth(degrees)})` : undefined}
    >
      <rect
        className={filled === 1 ? 'entry__body is-full' : 'entry__body'}
        {...box}
        strokeWidth={tenth(clamp(mark.width / 12, 1, mark.height > 40 ? 2 : 1.6) * (1 - solid / 2))}
        strokeDasharray={dashesOf(mark)}
      />
      {filled > 0 && filled < 1 && <rect className="entry__body is-full" {...box} strokeWidth={0} opacity={filled} />}
      {count > 1 && step >= 5 && (
        <path
          className="entry__dividers"
          d={range(1, count)
            .map((i) => `M${tenth(box.x + i * step)} ${tenth(mark.height / 2 - 1)}v${tenth(-divider)}`)
            .join('')}
        />
      )}
      {tab && <rect className="entry__tab" {...box} width={tenth(tabWidth(tab))} />}
      {tab && (
        <text className="entry__term" {...textAt(box.x + tabWidth(tab) / 2, 0, MIN_FONT)}>
          {tab}
        </text>
      )}
      {ownTerm && (
        <text className="entry__own-term" {...textAt(beside && box.x + beside / 2 + 1, -lift, ownTerm.font)}>
          {ownTerm.text}
        </text>
      )}
      {label !== '' && (
        <text className="entry__command" {...textAt((tabWidth(tab) + beside) / 2, lift * 0.9, font)}>
          {label}
        </text>
      )}
      {isDeleted && <path className="entry__strike" d={strikePath(mark)} />}
    </g>
  );
}

const SIGNS: Partial<Record<PillMark['look'], (r: number) => string>> = {
  yes: (r) => checkPath(r * 0.48),
  no: (r) => crossPath(r * 0.36),
  ask: questionPath,
};

function Pill({ mark }: Of<PillMark>) {
  const { look, lines, font, ballot, height } = mark;
  const isSquare = look === 'plain' || look === 'snapshot';
  const sign = lines.length === 0 ? SIGNS[look]?.(height / 2) : undefined;
  return (
    <g className={`pill is-${look}${ballot ? ` is-${ballot}` : ''}`}>
      <rect className="pill__body" {...rectOf(mark, isSquare ? 4 : Math.min(height / 2, font))} />
      {sign && <path className="pill__sign" d={sign} />}
      {lines.map((line, i) => (
        <text
          key={line}
          className={i === 0 ? 'pill__words' : 'pill__words is-detail'}
          {...textAt(0, (i - (lines.length - 1) / 2) * font * 1.15, font)}
        >
          {line}
        </text>
      ))}
    </g>
  );
}

function Strip({ mark }: Of<StripMark>) {
  const { r, seats, isElection, line } = mark;
  const reach = tenth(mark.height / 2 + r / 5);
  const checked = line === undefined ? seats.filter(({ name, vote }) => name === '' && vote === 'yes') : [];
  return (
    <g className={isElection ? 'strip is-election' : 'strip'}>
      {mark.width > mark.height && <rect className="strip__ground" {...rectOf(mark, mark.height / 2)} />}
      {line !== undefined && (
        <path className="strip__line" strokeWidth={tenth(1 + r / 12)} d={`M${tenth(line)} ${-reach}V${reach}`} />
      )}
      {(['open', 'unheard', 'yes', 'twice', 'supposed', 'no'] as const).map((vote) => {
        const alike = seats.filter((seat) => seat.vote === vote);
        const d = alike.map((seat) => (vote === 'no' ? crossPath(r * 0.55, seat) : circlePath(r - 0.5, seat))).join('');
        return d === '' ? null : <path key={vote} className={`strip__seats is-${vote}`} d={d} />;
      })}
      {checked.length > 0 && (
        <path
          className="strip__checks"
          strokeWidth={tenth(0.8 + r / 9)}
          d={checked.map((seat) => checkPath(r * 0.45, seat)).join('')}
        />
      )}
      {seats.map(({ id, name, vote, x, y }) =>
        name === '' || vote === 'no' ? null : (
          <text key={id} className={`strip__name is-${vote}`} {...textAt(x, y, Math.max(MIN_FONT, r * 0.8))}>
            {name}
          </text>
        ),
      )}
    </g>
  );
}
