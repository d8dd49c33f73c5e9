/**
 * The options of an embed. The parameters of `embed.html`, the custom element's attributes, and messages all use the
 * same names. Unknown names and invalid values are reported as errors and fall back to the defaults, so nothing throws.
 */
import { BUILT_IN_PROTOCOL_IDS, type ProtocolId } from '../protocols/protocol-registry';
import type { Microseconds } from '../sim';
import { formatLinkTime, parseLinkTime } from './link-time-format';
import { RUN_LIMITS } from './run-limits';

export const EMBED_VIEWS = [
  'cluster',
  'log',
  'spacetime',
  'inspector',
  'why',
  'clients',
  'safety',
  'sequence',
] as const;
export type EmbedView = (typeof EMBED_VIEWS)[number];

/** What a reader may change. */
export const EMBED_PERMISSIONS = ['crash', 'partition', 'message', 'timer', 'client', 'config', 'rules'] as const;
export type EmbedPermission = (typeof EMBED_PERMISSIONS)[number];

export type EmbedInstant =
  { readonly type: 'time'; readonly at: Microseconds } | { readonly type: 'cue'; readonly id: string };

/** A time in microseconds (milliseconds in links), or a step, written as `cue:NAME`. */
export type EmbedBound = Microseconds | `cue:${string}`;

export interface EmbedOptions {
  /** Null if no protocol is specified. */
  readonly protocol: ProtocolId | null;
  readonly scenario: string | null;
  /** The ID of a tour or chapter, or `own` for the lesson in `run`. */
  readonly story: string | null;
  /** The word that a tour or lesson writes, until the reader types another. */
  readonly word: string | null;
  readonly challenge: string | null;
  /** The code that an exercise starts with, compressed as in links. */
  readonly code: string | null;
  /** A whole run, in the format of links. */
  readonly run: string | null;
  /** The time or step to show first. Links give times in milliseconds. */
  readonly t: EmbedInstant;
  /**
   * The part of the run to show. A null `to` means the end. A null `from` means the start, or the step in `t` if both
   * `t` and `to` name steps.
   */
  readonly from: EmbedBound | null;
  readonly to: EmbedBound | null;
  /**
   * The size of a new cluster, from 3 to 9. If null, it has five servers, but a non-Raft protocol shows a scenario
   * instead unless `seed` is set.
   */
  readonly servers: number | null;
  /**
   * The seed of a new cluster or of a challenge's variant. If null, it's random, except that a new cluster of a
   * non-Raft protocol uses seed 1.
   */
  readonly seed: number | null;
  readonly autoplay: boolean;
  /** A period to repeat, in microseconds. Links give it in milliseconds. */
  readonly loop: { readonly from: Microseconds; readonly to: Microseconds } | null;
  /** Simulated seconds per real second. */
  readonly speed: 'auto' | number;
  readonly controls: 'full' | 'min' | 'none';
  readonly views: readonly EmbedView[];
  /** With `off`, only warnings are shown beside the cluster, unless the `why` view is shown there. */
  readonly narration: 'on' | 'off';
  readonly theme: 'auto' | 'light' | 'dark' | 'projector';
  /** Scale of text and marks, 0.75 to 2.5. */
  readonly scale: number;
  readonly motion: 'auto' | 'reduce' | 'full';
  readonly lang: string;
  readonly allow: readonly EmbedPermission[];
  readonly hotkeys: 'focus' | 'off';
  /** When the custom element loads the frame. */
  readonly load: 'visible' | 'click' | 'eager';
  /** Embeds with the same name stay synchronized. */
  readonly sync: string | null;
  readonly role: 'presenter' | 'audience' | 'preview' | null;
  /**
   * The only host origin whose commands are accepted. If null, any page may send commands, but only one with the
   * embed's own origin may change the run.
   */
  readonly origin: string | null;
}

export type EmbedOptionName = keyof EmbedOptions;

export const EMBED_DEFAULTS: EmbedOptions = {
  protocol: null,
  scenario: null,
  story: null,
  word: null,
  challenge: null,
  code: null,
  run: null,
  t: { type: 'time', at: 0 },
  from: null,
  to: null,
  servers: null,
  seed: null,
  autoplay: false,
  loop: null,
  speed: 'auto',
  controls: 'full',
  views: ['cluster', 'log'],
  narration: 'on',
  theme: 'auto',
  scale: 1,
  motion: 'auto',
  lang: 'auto',
  allow: EMBED_PERMISSIONS,
  hotkeys: 'focus',
  load: 'visible',
  sync: null,
  role: null,
  origin: null,
};

/** How an option is written as text. `read` returns undefined for invalid text. */
export interface EmbedParameterCodec<Value> {
  read(text: string): Value | undefined;
  write(value: Value): string;
}

const ID = /^[A-Za-z0-9][A-Za-z0-9_-]{0,99}$/;
const STEP_ID = /^[\p{L}\d][\p{L}\d_-]{0,99}$/u;
const ORIGIN = /^https?:\/\/[^/\s?#]{1,255}$/;

/** A codec for base64url data of at most `most` characters. */
const packed = (most: number): EmbedParameterCodec<string | null> => ({
  read: (text) => (/^[\w-]+$/.test(text) && text.length <= most ? text : undefined),
  write: String,
});

const matching = (pattern: RegExp): EmbedParameterCodec<string | null> => ({
  read: (text) => (pattern.test(text) ? text : undefined),
  write: String,
});

const choice = <Value extends string>(...values: readonly Value[]): EmbedParameterCodec<Value> => ({
  read: (text) => values.find((value) => value === text),
  write: String,
});

const number = (min: number, max: number, pattern = /^\d{1,10}(\.\d{1,6})?$/) => ({
  read: (text: string): number | undefined => {
    const value = pattern.test(text) ? Number(text) : Number.NaN;
    return value >= min && value <= max ? value : undefined;
  },
  write: (value: unknown) => String(value),
});

const bound: EmbedParameterCodec<EmbedBound | null> = {
  read: (text) => {
    const instant = readInstant(text);
    return instant?.type === 'cue' ? `cue:${instant.id}` : instant?.at;
  },
  write: (at) => (typeof at === 'string' ? at : formatLinkTime(at ?? 0)),
};

export const timeOfBound = (at: EmbedBound | null | undefined): Microseconds | null =>
  typeof at === 'number' ? at : null;

const INTEGER = /^\d{1,10}$/;

/** A codec for a comma-separated list of names, which are returned in the order of `all`. */
function someOf<Value extends string>(all: readonly Value[], words: Readonly<Record<string, readonly Value[]>> = {}) {
  return {
    read: (text: string): readonly Value[] | undefined => {
      if (Object.hasOwn(words, text)) return words[text];
      const names = text.split(',');
      return names.every((name) => (all as readonly string[]).includes(name))
        ? all.filter((name) => names.includes(name))
        : undefined;
    },
    write: (values: readonly Value[]) => {
      const word = Object.keys(words).find((name) => words[name].length === values.length);
      return word ?? values.join(',');
    },
  };
}

export const EMBED_PARAMETER_CODECS: { readonly [Name in EmbedOptionName]: EmbedParameterCodec<EmbedOptions[Name]> } = {
  protocol: choice(...BUILT_IN_PROTOCOL_IDS),
  scenario: matching(ID),
  story: matching(ID),
  word: matching(/^[^\p{C}]{1,16}$/u),
  challenge: matching(ID),
  code: packed(RUN_LIMITS.code),
  run: packed(RUN_LIMITS.link),
  t: { read: readInstant, write: (t) => (t.type === 'cue' ? `cue:${t.id}` : formatLinkTime(t.at)) },
  from: bound,
  to: bound,
  servers: number(RUN_LIMITS.serversLeast, RUN_LIMITS.serversMost, INTEGER),
  seed: number(0, 2 ** 32 - 1, INTEGER),
  autoplay: { read: (text) => ({ 0: false, 1: true })[text], write: (on) => (on ? '1' : '0') },
  loop: {
    read: readLoop,
    write: (loop) => (loop === null ? 'off' : `${formatLinkTime(loop.from)}-${formatLinkTime(loop.to)}`),
  },
  speed: {
    read: (text) => (text === 'auto' ? text : number(0.005, 10).read(text)),
    write: String,
  },
  controls: choice('full', 'min', 'none'),
  views: someOf(EMBED_VIEWS),
  narration: choice('on', 'off'),
  theme: choice('auto', 'light', 'dark', 'projector'),
  scale: number(0.75, 2.5),
  motion: choice('auto', 'reduce', 'full'),
  lang: { read: (text) => (/^[a-z]{2,4}(-\w+)*$/.test(text) ? text : undefined), write: String },
  allow: someOf(EMBED_PERMISSIONS, { all: EMBED_PERMISSIONS, none: [] }),
  hotkeys: choice('focus', 'off'),
  load: choice('visible', 'click', 'eager'),
  sync: matching(/^[\w.:-]{1,100}$/),
  role: {
    read: (text) => (['presenter', 'audience', 'preview'] as const).find((role) => role === text),
    write: String,
  },
  origin: matching(ORIGIN),
};

export const EMBED_OPTION_NAMES = Object.keys(EMBED_DEFAULTS) as readonly EmbedOptionName[];

/** An invalid parameter of an embed. */
export interface EmbedOptionError {
  readonly type: 'unknown' | 'wrong';
  readonly name: string;
  readonly value: string;
}

interface EmbedReading {
  readonly options: EmbedOptions;
  readonly faults: readonly EmbedOptionError[];
}

/**
 * Parses options from pairs of names and values. If a name occurs twice, the last valid value counts.
 *
 * @param languages the supported languages, or null to accept any. A language matches by its first two letters, so `zh`
 * means `zh-CN`, and an unsupported one is an error.
 */
export function parseEmbedOptions(
  fields: Iterable<readonly [name: string, text: string]>,
  languages: readonly string[] | null = null,
): EmbedReading {
  const options: Record<string, unknown> = { ...EMBED_DEFAULTS };
  const faults: EmbedOptionError[] = [];
  for (const [name, text] of fields) {
    if (!Object.hasOwn(EMBED_PARAMETER_CODECS, name)) {
      faults.push({ type: 'unknown', name, value: text });
      continue;
    }
    let value: unknown = EMBED_PARAMETER_CODECS[name as EmbedOptionName].read(text);
    if (name === 'lang' && text !== 'auto' && languages) {
      value &&= languages.find((one) => one.startsWith(text.slice(0, 2)));
    }
    if (value === undefined) faults.push({ type: 'wrong', name, value: text });
    else options[name] = value;
  }
  const { from, to } = options as unknown as EmbedOptions;
  if (typeof to === 'number' && to <= (timeOfBound(from) ?? 0)) {
    faults.push({ type: 'wrong', name: 'to', value: formatLinkTime(to) });
    options.to = null;
  }
  return { options: options as unknown as EmbedOptions, faults };
}

function readInstant(text: string): EmbedInstant | undefined {
  if (text.startsWith('cue:')) return STEP_ID.test(text.slice(4)) ? { type: 'cue', id: text.slice(4) } : undefined;
  const at = text === '' ? null : parseLinkTime(text);
  return at === null ? undefined : { type: 'time', at };
}

function readLoop(text: string): EmbedOptions['loop'] | undefined {
  if (text === 'off') return null;
  const ends = text.split('-').map((end) => (end === '' ? null : parseLinkTime(end)));
  const [from, to] = ends;
  return ends.length === 2 && from != null && to != null && from < to ? { from, to } : undefined;
}
