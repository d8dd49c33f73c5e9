/**
 * Parses the messages of hosts. Never throws: returns a command, an error message, or null if the message is not for an
 * embed.
 */

import {
  type EmbedInstant,
  type EmbedOptionName,
  type EmbedOptions,
  parseEmbedOptions,
} from '../../engine/share/embed-options';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { MILLISECOND } from '../../engine/sim';
import { errorResult, isRecord, okResult, type Result } from '../../engine/utils';
import { LANGUAGES } from '../../i18n';
import { isSlideMessage, SLIDE_START } from './slide-messages';

type PlainCommand = 'play' | 'pause' | 'reset' | 'getState' | 'getLink' | 'getEmbedCode' | 'describe' | 'destroy';

export type EmbedCommand =
  | { readonly type: PlainCommand }
  /** With `play`, the embed plays the lead-up to the target and stops there, instead of jumping straight to it. */
  | { readonly type: 'seek'; readonly to: EmbedInstant; readonly play?: true }
  | { readonly type: 'step'; readonly by: 'event' | 'key' | 'cue'; readonly n: number }
  | { readonly type: 'setSpeed'; readonly speed: EmbedOptions['speed'] }
  | { readonly type: 'load'; readonly options: EmbedOptions }
  | { readonly type: 'act'; readonly action: unknown }
  | { readonly type: 'branch'; readonly branch: number | null }
  | { readonly type: 'setTheme'; readonly theme: EmbedOptions['theme'] }
  | { readonly type: 'setLang'; readonly lang: EmbedOptions['lang'] }
  | { readonly type: 'setViews'; readonly views: EmbedOptions['views'] }
  | { readonly type: 'screenshot'; readonly as: 'svg' | 'png' }
  | { readonly type: 'press'; readonly key: PageKey }
  | { readonly type: 'on'; readonly events: readonly string[] };

/** The keys of a presenter's remote. */
const PAGE_KEYS = ['PageDown', 'PageUp'] as const;
type PageKey = (typeof PAGE_KEYS)[number];

export type EmbedCommandType = EmbedCommand['type'];

/** Commands that change or replace the run. Another origin may only send them if the `origin` option names it. */
const MUTATING_COMMANDS: readonly EmbedCommandType[] = ['act', 'load', 'reset', 'branch'];

export const commandChangesRun = ({ type }: EmbedCommand): boolean => MUTATING_COMMANDS.includes(type);

interface ParsedCommand {
  /** Echoed in the reply. Undefined if the sender wants no reply. */
  readonly id: string | number | undefined;
  readonly command: Result<EmbedCommand>;
}

type Fields = Readonly<Record<string, unknown>>;

/** Parses a message. Null if it is not for an embed. */
export function parseHostMessage(data: unknown): ParsedCommand | null {
  if (isSlideMessage(data)) {
    return { id: undefined, command: okResult({ type: data === SLIDE_START ? 'play' : 'pause' }) };
  }
  if (!isRecord(data)) return null;
  const { method } = data;
  if (data.raftarium === undefined && (method === 'play' || method === 'pause')) {
    return { id: undefined, command: okResult({ type: method }) };
  }
  if (data.raftarium === undefined) return null;
  const id = isId(data.id) ? data.id : undefined;
  if (data.raftarium !== 1)
    return { id, command: errorResult('This embed supports only version 1 of the message API.') };
  const { type } = data;
  // Require a string, because converting any other value to text could throw.
  if (typeof type !== 'string') return { id, command: errorResult('A command needs a type.') };
  if (!Object.hasOwn(READERS, type)) {
    return { id, command: errorResult(`There is no command "${type.slice(0, 40)}".`) };
  }
  return { id, command: READERS[type as EmbedCommandType](data) };
}

const isId = (id: unknown): id is string | number =>
  (typeof id === 'string' && id.length <= 200) || (typeof id === 'number' && Number.isFinite(id));

const plain = (type: PlainCommand) => (): Result<EmbedCommand> => okResult({ type });

const READERS: { readonly [Type in EmbedCommandType]: (fields: Fields) => Result<EmbedCommand> } = {
  play: plain('play'),
  pause: plain('pause'),
  reset: plain('reset'),
  getState: plain('getState'),
  getLink: plain('getLink'),
  getEmbedCode: plain('getEmbedCode'),
  describe: plain('describe'),
  destroy: plain('destroy'),
  seek: ({ t, play }) => {
    const to = readInstant(t);
    if (to === null) return errorResult('seek needs t: milliseconds, or "cue:" and an id.');
    return okResult({ type: 'seek', to, ...(play === true ? { play } : {}) });
  },
  step: ({ by = 'key', n = 1 }) => {
    const kind = (['event', 'key', 'cue'] as const).find((one) => one === by);
    if (kind === undefined) return errorResult('step needs by: "event", "key" or "cue".');
    const isCount = Number.isInteger(n) && n !== 0 && Math.abs(n as number) <= STEPS_MOST;
    return isCount
      ? okResult({ type: 'step', by: kind, n: n as number })
      : errorResult(`step needs n: an integer from -${STEPS_MOST} to ${STEPS_MOST}, not 0.`);
  },
  setSpeed: ({ speed }) => fromOptions('speed', speed, ({ speed }) => ({ type: 'setSpeed', speed })),
  setTheme: ({ theme }) => fromOptions('theme', theme, ({ theme }) => ({ type: 'setTheme', theme })),
  setLang: ({ lang }) => fromOptions('lang', lang, ({ lang }) => ({ type: 'setLang', lang })),
  setViews: ({ views }) => fromOptions('views', namesOf(views), ({ views }) => ({ type: 'setViews', views })),
  load: readLoad,
  act: ({ action }) =>
    isRecord(action) ? okResult({ type: 'act', action }) : errorResult('act needs an action with a type.'),
  branch: ({ branch }) =>
    branch === undefined || Number.isInteger(branch)
      ? okResult({ type: 'branch', branch: (branch as number | undefined) ?? null })
      : errorResult('branch needs the number of a branch, or nothing to list all.'),
  screenshot: ({ as = 'svg' }) =>
    as === 'svg' || as === 'png'
      ? okResult({ type: 'screenshot', as })
      : errorResult('screenshot needs as: "svg" or "png".'),
  press: ({ key }) => {
    const known = PAGE_KEYS.find((one) => one === key);
    return known === undefined
      ? errorResult('press needs key: "PageDown" or "PageUp".')
      : okResult({ type: 'press', key: known });
  },
  on: ({ events }) =>
    Array.isArray(events) && events.length <= 50 && events.every((name) => typeof name === 'string' && name.length < 60)
      ? okResult({ type: 'on', events })
      : errorResult('on needs a list of event names.'),
};

const STEPS_MOST = 1000;

/** Joins an array of names with commas, the way that lists are written in the options. */
function namesOf(names: unknown): unknown {
  return Array.isArray(names) && names.every((name) => typeof name === 'string') ? names.join() : names;
}

/** Parses one option of the embed. */
function fromOptions(
  name: EmbedOptionName,
  value: unknown,
  make: (options: EmbedOptions) => EmbedCommand,
): Result<EmbedCommand> {
  if (typeof value !== 'string' && typeof value !== 'number') return errorResult(`This needs ${name}.`);
  const { options, faults } = parseEmbedOptions([[name, String(value)]], LANGUAGES);
  return faults.length > 0
    ? errorResult(`${name} cannot be "${String(value).slice(0, 60)}".`)
    : okResult(make(options));
}

const LOADED: readonly EmbedOptionName[] = [
  'protocol',
  'scenario',
  'story',
  'challenge',
  'code',
  'run',
  't',
  'from',
  'to',
  'servers',
  'seed',
];

/** Options that the command does not name get their defaults. */
function readLoad(fields: Fields): Result<EmbedCommand> {
  const given = LOADED.flatMap((name): [string, string][] => {
    const value = fields[name];
    return typeof value === 'string' || typeof value === 'number' ? [[name, String(value)]] : [];
  });
  const { options, faults } = parseEmbedOptions(given);
  if (faults.length > 0) return errorResult(`${faults[0].name} cannot be "${faults[0].value.slice(0, 60)}".`);
  return okResult({ type: 'load', options });
}

function readInstant(t: unknown): EmbedInstant | null {
  if (typeof t === 'number') {
    const at = Math.round(t * MILLISECOND);
    return at >= 0 && at <= RUN_LIMITS.time ? { type: 'time', at } : null;
  }
  if (typeof t !== 'string') return null;
  const { options, faults } = parseEmbedOptions([['t', t]]);
  return faults.length > 0 ? null : options.t;
}
