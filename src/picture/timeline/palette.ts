/** The colours of the theme for a canvas, which cannot use custom properties. */

const NAMES = {
  ink: '--ink',
  soft: '--ink-2',
  rule: '--rule',
  track: '--track',
  surface: '--surface',
  fault: '--fault',
  vote: '--msg-vote',
  append: '--msg-append',
  heartbeat: '--msg-heartbeat',
  snapshot: '--msg-snapshot',
  follower: '--role-follower',
  followerBody: '--role-follower-body',
  onFollower: '--on-follower',
  candidate: '--role-candidate',
  onCandidate: '--on-candidate',
  leader: '--role-leader',
  onLeader: '--on-leader',
  crashed: '--role-crashed',
  onCrashed: '--on-crashed',
  paused: '--role-paused',
  onPaused: '--on-paused',
} as const;

interface TermColors {
  readonly fill: string;
  readonly line: string;
  readonly ink: string;
}

export type CanvasPalette = Readonly<Record<keyof typeof NAMES, string>> & {
  /** The opacity of heartbeats, 0 to 1. */
  readonly heartbeatAlpha: number;
  readonly font: string;
  readonly terms: readonly TermColors[];
  /** Term 0 has no hue of its own. */
  readonly noTerm: TermColors;
};

/** Reads the theme at an element. Call it again when the theme changes. */
export function readCanvasPalette(element: Element): CanvasPalette {
  const style = getComputedStyle(element);
  const read = (name: string) => style.getPropertyValue(name).trim();
  const named = Object.fromEntries(Object.entries(NAMES).map(([key, name]) => [key, read(name)]));
  const terms = Array.from({ length: 8 }, (_, i) => ({
    fill: read(`--term-${i + 1}-fill`),
    line: read(`--term-${i + 1}-line`),
    ink: read(`--term-${i + 1}-ink`),
  }));
  return {
    ...(named as Record<keyof typeof NAMES, string>),
    heartbeatAlpha: Number(read('--heartbeat-alpha')) || 0.68,
    font: style.fontFamily,
    terms,
    noTerm: { fill: read('--sunken'), line: read('--edge'), ink: read('--ink-2') },
  };
}

export function termColors(palette: CanvasPalette, term: number): TermColors {
  return term < 1 ? palette.noTerm : palette.terms[(term - 1) % palette.terms.length];
}
