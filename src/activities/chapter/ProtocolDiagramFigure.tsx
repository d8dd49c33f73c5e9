import { useMemo, useRef } from 'react';
import type {
  DiagramLanePeriod,
  DiagramLaneState,
  DiagramMark,
  DiagramMessage,
  ProtocolDiagram,
} from '../../content/chapters';
import type { FigureTexts } from '../../i18n';
import { MarkView } from '../../picture/marks/MarkView';
import { termColorClassName } from '../../picture/primitives/canvas-styles';
import { ScrollRightButton, useSize } from '../../ui';
import { diagramMessagePath, layoutProtocolDiagram, type ProtocolDiagramLayout } from './diagram-layout';
import './protocol-diagram.css';

/** The minimum width in pixels. A narrower diagram would cut off its labels, so it scrolls sideways instead. */
const WIDTH_MIN = 600;

interface DrawingProps {
  readonly diagram: ProtocolDiagram;
  readonly words: FigureTexts;
}

/** A static diagram of another protocol: lanes, messages, and waiting processes. */
export function ProtocolDiagramFigure({ diagram, words }: DrawingProps) {
  const box = useRef<HTMLElement>(null);
  const scroll = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const title = words.titles[diagram.id] ?? '';
  const say = (key: string | undefined) => (key === undefined ? null : (words.words[key] ?? key));
  const layout = useMemo(
    () =>
      size === null || size.width === 0
        ? null
        : layoutProtocolDiagram(
            diagram,
            Math.max(size.width, WIDTH_MIN),
            size.height,
            diagram.lanes.map(({ role }) => words.words[role] ?? role),
          ),
    [diagram, size, words],
  );
  const isWider = layout !== null && size !== null && layout.width > size.width;
  return (
    <figure ref={box} className="drawing" aria-label={title}>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms. */}
      <div
        ref={scroll}
        className={`drawing__scroll${isWider ? ' is-scrollable' : ''}`}
        role="group"
        aria-label={title}
        tabIndex={isWider ? 0 : -1}
      >
        {layout === null ? null : (
          <svg width={layout.width} height={layout.height} role="img" aria-label={title}>
            <defs>
              <pattern
                id="drawing-stuck"
                width={7}
                height={7}
                patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)"
              >
                <path className="drawing__hatch" d="M0 0V7" />
              </pattern>
            </defs>
            <text className="drawing__title" x={14} y={24}>
              {title}
            </text>
            <Spans diagram={diagram} layout={layout} say={say} />
            <CutLine diagram={diagram} layout={layout} />
            {diagram.messages.map((line) => (
              <Message
                key={`${line.from} ${line.to} ${line.sent}`}
                line={line}
                hue={hueOfMessage(diagram, line)}
                layout={layout}
                text={say(line.text)}
                cutY={cutYBetween(diagram, layout, line)}
              />
            ))}
            {diagram.marks.map((mark) => (
              <Sign key={`${mark.lane} ${mark.at}`} mark={mark} layout={layout} text={say(mark.text)} />
            ))}
            <Names diagram={diagram} layout={layout} say={say} />
          </svg>
        )}
      </div>
      <ScrollRightButton box={scroll} />
    </figure>
  );
}

interface PartProps {
  readonly diagram: ProtocolDiagram;
  readonly layout: ProtocolDiagramLayout;
  readonly say: (key: string | undefined) => string | null;
}

/** A process that's leading or asking gets the hue of its ballot or epoch. The others are gray. */
const hueOf = (period?: DiagramLanePeriod): number =>
  period?.state === 'leads' || period?.state === 'asks' ? (period.number ?? 1) : 0;

/** A message gets its sender's hue. If the sender is gray, as it is for a reply, the message gets its receiver's. */
function hueOfMessage({ lanes }: ProtocolDiagram, { from, to, sent }: DiagramMessage): number {
  const at = (lane: string) =>
    hueOf(lanes.find(({ name }) => name === lane)?.spans.findLast((period) => period.from <= sent));
  return at(from) || at(to);
}

const DISC = {
  type: 'server',
  key: '',
  layer: 0,
  opacity: 1,
  isAside: true,
  id: 0,
  term: 1,
  status: 'up',
  description: '',
  termText: '',
  termNumber: '',
} as const;

const LANE_ROLES = { plain: 'follower', stuck: 'follower', asks: 'candidate', leads: 'leader', down: 'crashed' };

function Names({ diagram, layout, say }: PartProps) {
  const { nameX, r } = layout;
  return diagram.lanes.map(({ name, role, spans }) => (
    <g key={name}>
      <MarkView
        mark={{
          ...DISC,
          name,
          r,
          x: nameX,
          y: layout.y(name),
          look: stateOf(spans) === 'leads' ? 'leader' : 'follower',
        }}
      />
      {layout.hasRoles ? (
        <text className="drawing__role" x={nameX - r - 10} y={layout.y(name) + 5} textAnchor="end">
          {say(role)}
        </text>
      ) : null}
    </g>
  ));
}

/** A lane's state at the start of the diagram, so that the process that's in charge then is drawn as a leader. */
const stateOf = (spans: readonly DiagramLanePeriod[]): DiagramLaneState =>
  spans.find(({ from, state }) => from < EARLY && state !== 'plain')?.state ?? 'plain';

const EARLY = 10;

/** Half the height of the band that marks a waiting process. */
const BAND = 9;

function Spans({ diagram, layout, say }: PartProps) {
  return diagram.lanes.map(({ name, spans }) =>
    spans.map((period) => {
      const { from, to, state, text } = period;
      const [x1, x2, y] = [layout.x(from), layout.x(to), layout.y(name)];
      return (
        <g key={`${name} ${from}`} className={termColorClassName(hueOf(period))}>
          <path className={`server-lane is-${LANE_ROLES[state]}`} d={`M${x1} ${y}H${x2}`} />
          {state === 'stuck' ? (
            <rect className="drawing__stuck" x={x1} y={y - BAND} width={x2 - x1} height={2 * BAND} rx={3} />
          ) : null}
          {text === undefined ? null : <SpanText state={state} x={(x1 + x2) / 2} y={y} text={say(text)} />}
        </g>
      );
    }),
  );
}

function SpanText(props: {
  readonly state: DiagramLaneState;
  readonly x: number;
  readonly y: number;
  readonly text: string | null;
}) {
  const { state, x, y, text } = props;
  return (
    <text className={`drawing__said is-${state}`} x={x} y={state === 'stuck' ? y + 5 : y - 11} textAnchor="middle">
      {text}
    </text>
  );
}

/** The y coordinate at which the partition stops a message, or null if it doesn't. */
function cutYBetween(
  { lanes, cut }: ProtocolDiagram,
  layout: ProtocolDiagramLayout,
  { from, to, lost }: DiagramMessage,
): number | null {
  if (cut === undefined || lost !== true) return null;
  const place = (lane: string) => lanes.findIndex(({ name }) => name === lane);
  const cutPlace = place(cut.below) + 0.5;
  const crosses = place(from) < cutPlace !== place(to) < cutPlace;
  return crosses ? layout.y(cut.below) + layout.pitch / 2 : null;
}

function CutLine({
  diagram: { cut },
  layout,
}: {
  readonly diagram: ProtocolDiagram;
  readonly layout: ProtocolDiagramLayout;
}) {
  if (cut === undefined) return null;
  const y = Math.round(layout.y(cut.below) + layout.pitch / 2);
  return <path className="stage-line is-cut" d={`M${layout.x(cut.from)} ${y}H${layout.x(cut.to)}`} />;
}

interface MessageProps {
  readonly line: DiagramMessage;
  readonly hue: number;
  readonly layout: ProtocolDiagramLayout;
  readonly text: string | null;
  readonly cutY: number | null;
}

function Message({ line, hue, layout, text, cutY }: MessageProps) {
  const { d, tip, text: place } = diagramMessagePath(line, layout, cutY);
  return (
    <g className={termColorClassName(hue)}>
      <path className={`drawing__line is-${line.kind}`} d={d} />
      {line.lost === true ? (
        <path className="drawing__lost" d={`M${tip.x - 5} ${tip.y - 5}l10 10M${tip.x + 5} ${tip.y - 5}l-10 10`} />
      ) : (
        <path
          className="drawing__tip"
          d="M-9 -4.5H-5L0 0L-5 4.5H-9Z"
          transform={`translate(${tip.x} ${tip.y}) rotate(${tip.angle})`}
        />
      )}
      {text === null ? null : (
        <text className={`drawing__text is-${line.side ?? 'left'}`} x={place.x} y={place.y} textAnchor={place.anchor}>
          {text}
        </text>
      )}
    </g>
  );
}

/** Marks a crash or a decision. */
function Sign({
  mark,
  layout,
  text,
}: {
  readonly mark: DiagramMark;
  readonly layout: ProtocolDiagramLayout;
  readonly text: string | null;
}) {
  const [x, y] = [layout.x(mark.at), layout.y(mark.lane)];
  if (mark.type === 'crash') {
    return <path className="drawing__crash" d={`M${x - 7} ${y - 7}l14 14M${x + 7} ${y - 7}l-14 14`} />;
  }
  return (
    <g>
      <circle className="drawing__done" cx={x} cy={y} r={9} />
      <path className="drawing__tick" d={`M${x - 4} ${y}l3 3.4l5.4 -6.6`} />
      {text === null ? null : (
        <text className="drawing__when is-decided" x={x + 4} y={y - 16} textAnchor="end">
          {text}
        </text>
      )}
    </g>
  );
}
