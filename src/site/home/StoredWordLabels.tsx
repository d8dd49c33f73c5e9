import { estimateTextWidth } from '../../picture/scene/geometry';
import type { StageLayout } from '../../picture/scene/stage-layout';
import {
  ISOLATION_RING_RADIUS_RATIO,
  SELECTION_ARC_RADIUS_RATIO,
  selectionArcsPath,
} from '../../picture/scene/svg-paths';
import type { HomeWordLogEntry } from './home-narration';

/** More words are counted only. */
const MAX_VISIBLE_WORDS = 4;

/** Smaller stages show one word less, which would cover a neighbour. */
const SMALL = { width: 340, height: 240 };

/** The minimum width of a word, in pixels. */
const MIN_WORD_WIDTH = 44;

interface WordsProps {
  readonly layout: StageLayout;
  /** Index 0 is S1. */
  readonly words: readonly (readonly HomeWordLogEntry[])[];
  /** The servers that are down. */
  readonly down: readonly number[];
}

/** What each server has stored, beside it: dashed until a majority has it. */
export function StoredWordLabels({ layout, words, down }: WordsProps) {
  const { places, r, size } = layout;
  const font = Math.max(12, Math.min(15, r * 0.36));
  const height = font * 1.56;
  const step = height + 3;
  const shown = size.width < SMALL.width || size.height < SMALL.height ? MAX_VISIBLE_WORDS - 1 : MAX_VISIBLE_WORDS;
  return words.map((all, i) => {
    const place = places[i];
    const gap = r * ISOLATION_RING_RADIUS_RATIO - 4;
    const roomOn = (right: boolean) => (right ? size.width - place.x : place.x) - gap - 2;
    const isOnRight = Math.cos(place.angle) > -0.15;
    // Flips to the inner side if the outer one has no room, as at 400 % zoom.
    const isRight = roomOn(isOnRight) < MIN_WORD_WIDTH ? !isOnRight : isOnRight;
    const room = roomOn(isRight);
    const hidden = all.length > shown ? all.length - shown + 1 : 0;
    const cells: readonly HomeWordLogEntry[] = [
      ...(hidden === 0 ? [] : [{ text: `+${hidden}`, isKept: true }]),
      ...all.slice(hidden),
    ];
    const tall = cells.length * step - 3;
    // The words of the topmost server stay above its neighbour.
    const isTop = Math.sin(place.angle) < -0.9;
    const top = isTop ? Math.max(1, Math.min(place.y - tall / 2, place.y + r * 0.6 - tall)) : place.y - tall / 2;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the index is the server.
      <g key={i} className={`words${down.includes(i + 1) ? ' is-down' : ''}`}>
        {cells.map(({ text, isKept }, row) => {
          const width = Math.min(room, estimateTextWidth(text, font) * 1.06 + font);
          const x = isRight ? place.x + gap : place.x - gap - width;
          const y = top + row * step;
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a word stays at its place in the log.
            <g key={row} className={isKept ? 'word is-kept' : 'word'} transform={`translate(${x} ${y})`}>
              <rect width={width} height={height} rx={3} />
              <text x={width / 2} y={height / 2 + font * 0.35} fontSize={font}>
                {shortened(text, width - font * 0.6, font)}
              </text>
            </g>
          );
        })}
      </g>
    );
  });
}

function shortened(text: string, room: number, font: number): string {
  let shown = text;
  while (shown.length > 1 && estimateTextWidth(shown, font) > room) shown = `${shown.slice(0, -2)}…`;
  return shown;
}

interface InvitationProps {
  readonly layout: StageLayout;
  readonly server: number;
  readonly label: string;
  readonly isLeader: boolean;
}

/** Asks the reader to click a server. */
export function ClickServerHint({ layout, server, label, isLeader }: InvitationProps) {
  const { places, r } = layout;
  const place = places[server - 1];
  const font = Math.max(12, r * 0.3);
  // In smaller circles, it would cover their name.
  const fits = estimateTextWidth(label, font) <= 1.7 * r;
  return (
    <g className={`invitation${isLeader ? ' is-leader' : ''}`} transform={`translate(${place.x} ${place.y})`}>
      <path d={selectionArcsPath(r * SELECTION_ARC_RADIUS_RATIO)} />
      {fits ? (
        <text y={r * 0.6} fontSize={font}>
          {label}
        </text>
      ) : null}
    </g>
  );
}
