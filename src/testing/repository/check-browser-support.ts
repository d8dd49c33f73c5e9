/**
 * Uses Mozilla's compatibility data to check that the build calls nothing that's missing from the oldest supported
 * browsers.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst } from 'vite';
import { OLDEST_SUPPORTED_BROWSERS } from '../../i18n/oldest-browser-versions.ts';

interface Node {
  readonly type: string;
  readonly [field: string]: unknown;
}

type Versions = Readonly<Record<keyof typeof OLDEST_SUPPORTED_BROWSERS, number>>;

/**
 * The browser versions that introduced each call: members by name, static members with their object's name, and
 * globals.
 */
interface KnownCalls {
  readonly members: ReadonlyMap<string, Versions>;
  readonly statics: ReadonlyMap<string, Versions>;
  readonly globals: ReadonlyMap<string, Versions>;
}

/** The names to ignore, because they're feature-detected or unused, or because they only share a browser API's name. */
const FEATURE_DETECTED = new Set([
  // Behind `connection?.`, when deciding whether to prefetch the tour
  'saveData',
  // WebCodecs, behind `canEncodeVideo`
  'VideoEncoder',
  'VideoFrame',
  'isConfigSupported',
  'encodeQueueSize',
  'copyTo',
  'EncodedVideoChunk',
  // Mediabunny, including names that only its audio code uses
  'Duration',
  'transferToFixedLength',
  'resizable',
  'suppressed',
  'SuppressedError',
  'Symbol.dispose',
  'Symbol.asyncDispose',
  'imageSmoothingQuality',
  'AudioData',
  'EncodedAudioChunk',
  // Full screen, and the wake lock for lectures
  'wakeLock',
  'fullscreenEnabled',
  'fullscreenElement',
  'requestFullscreen',
  'exitFullscreen',
  // React
  'Profiler',
  'popover',
  'navigation',
  'canIntercept',
  'currentEntry',
  'connection',
  'downlink',
  'startViewTransition',
  'skipTransition',
  'ViewTransition',
  'setImmediate',
  'displayName',
  'fromElement',
  'cssFloat',
  // React's own function, which the data lists as a WebNN method
  'createContext',
  // React's own function, which the data lists as a global for extensions
  'browser',
  // Preact
  'moveBefore',
  // framer-motion
  'ScrollTimeline',
  // @exodus/bytes, behind `'detached' in buffer`
  'detached',
  // fflate
  'Error.captureStackTrace',
  // JSZip, inside pptxgenjs, defines both of these itself
  'clearImmediate',
  'inherits',
  // CodeMirror
  'targetTouches',
  'contextmenu',
  'EditContext',
  'characterboundsupdate',
  'textformatupdate',
  'textupdate',
  'getComposedRanges',
  'getTextFormats',
  'prevValue',
  'rangeEnd',
  'rangeStart',
  'underlineStyle',
  'underlineThickness',
  'updateCharacterBounds',
  'updateRangeEnd',
  'updateRangeStart',
  'updateSelectionBounds',
  'updateText',
  'cancelIdleCallback',
  'timeRemaining',
  'scheduling',
  'isInputPending',
  'wheel',
  'mousewheel',
  'touchcancel',
  'touchend',
  'touchmove',
  'touchstart',
  'phrases',
  'closedBy',
  // CodeMirror's own annotation, which the data lists as a member of media elements
  'remote',
]);

/** Calls in the scripts that are too new, as `name (file)`. */
export function findUnsupportedBrowserApis(
  scripts: ReadonlyMap<string, string>,
  known: KnownCalls,
  oldest: Versions = OLDEST_SUPPORTED_BROWSERS,
): string[] {
  const trees = [...scripts].map(([file, code]) => ({ file, nodes: nodesOf(parseAst(code) as unknown as Node) }));
  // A name that the scripts define themselves is assumed to be theirs.
  const own = new Set(trees.flatMap(({ nodes }) => nodes.flatMap(madeBy)));
  const found = new Set<string>();
  const isNewer = (since: Versions | undefined) =>
    since !== undefined && Object.entries(oldest).some(([browser, version]) => since[browser as 'chrome'] > version);
  for (const { file, nodes } of trees) {
    for (const node of nodes) {
      const name = nameOf(node);
      if (name === null || FEATURE_DETECTED.has(name.whole) || FEATURE_DETECTED.has(name.last)) continue;
      const since = known.statics.get(name.whole) ?? (own.has(name.last) ? undefined : known[name.kind].get(name.last));
      if (isNewer(since)) found.add(`${name.whole} (${file})`);
    }
  }
  return [...found];
}

interface Name {
  readonly kind: 'members' | 'globals';
  readonly whole: string;
  readonly last: string;
}

/** The global or member name that a node refers to, or null. */
function nameOf(node: Node): Name | null {
  if (node.type === 'Identifier') {
    const name = String(node.name);
    return { kind: 'globals', whole: name, last: name };
  }
  if (node.type !== 'MemberExpression' || node.computed === true) return null;
  const [object, property] = [node.object as Node, node.property as Node];
  const last = String(property.name);
  return { kind: 'members', whole: object.type === 'Identifier' ? `${object.name}.${last}` : last, last };
}

/** The names that a node defines: variables, parameters, properties, methods. */
function madeBy(node: Node): string[] {
  const named = (part: unknown): string[] => {
    const { type, name, value } = (part ?? {}) as { type?: string; name?: string; value?: unknown };
    if (type === 'Identifier' && name !== undefined) return [name];
    return type === 'Literal' && typeof value === 'string' ? [value] : [];
  };
  switch (node.type) {
    case 'VariableDeclarator':
    case 'ClassDeclaration':
      return named(node.id);
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return [node.id, ...(node.params as unknown[])].flatMap(named);
    case 'Property':
      return [node.key, node.value].flatMap(named);
    case 'MethodDefinition':
    case 'PropertyDefinition':
      return named(node.key);
    case 'ImportSpecifier':
      return named(node.local);
    case 'CatchClause':
      return named(node.param);
    case 'AssignmentExpression': {
      const { type, object, property } = node.left as {
        type: string;
        object?: Node;
        property?: Node & { name?: string };
      };
      const isOwn = type === 'MemberExpression' && (object?.type === 'ThisExpression' || isDataset(object));
      return isOwn ? named(property) : [];
    }
    default:
      return [];
  }
}

const isDataset = (node: Node | undefined): boolean =>
  node?.type === 'MemberExpression' && (node.property as { name?: string }).name === 'dataset';

function nodesOf(root: Node): Node[] {
  const found: Node[] = [];
  const waiting = [root];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if (next.type !== undefined) found.push(next);
    for (const field in next) {
      const value = next[field];
      // `name` in `object.name` and `{ name: value }` is not a variable.
      const isName = next.computed === false && (field === 'property' || field === 'key');
      if (typeof value === 'object' && value !== null && !isName) waiting.push(value as Node);
    }
  }
  return found;
}

interface DataEntry {
  readonly __compat?: { readonly support: Readonly<Record<string, Support | readonly Support[]>> };
  readonly [name: string]: unknown;
}

interface Support {
  readonly version_added: string | false | null;
  readonly version_removed?: string;
  readonly prefix?: string;
  readonly alternative_name?: string;
  readonly flags?: unknown;
  readonly notes?: string | readonly string[];
}

interface Data {
  readonly api: DataEntry;
  readonly javascript: { readonly builtins: DataEntry };
  readonly css: { readonly properties: DataEntry };
}

/**
 * Indexes the compatibility data. If several objects have a member with the same name, the oldest one counts, because
 * we can't tell which object a script uses.
 */
export function indexCompatData(data: Data): KnownCalls {
  const known = {
    members: new Map<string, Versions>(),
    statics: new Map<string, Versions>(),
    globals: new Map<string, Versions>(),
  };
  const add = (kind: keyof KnownCalls, name: string, entry: DataEntry) => {
    const before = known[kind].get(name);
    const since = sinceOf(entry);
    const older = (browser: keyof Versions) => Math.min(since[browser], before?.[browser] ?? Number.POSITIVE_INFINITY);
    known[kind].set(name, { chrome: older('chrome'), firefox: older('firefox'), safari: older('safari') });
  };
  for (const [object, members] of [...Object.entries(data.api), ...Object.entries(data.javascript.builtins)]) {
    if (object === '__compat') continue;
    add('globals', object, members as DataEntry);
    for (const [member, entry] of Object.entries(members as DataEntry)) {
      if (member === '__compat' || (entry as DataEntry).__compat === undefined) continue;
      const name = member.replace(/_(static|event)$/, '');
      // The data lists a constructor under its interface's name, but `window.Name` is the interface.
      add('members', name, (member === object ? members : entry) as DataEntry);
      if (member.endsWith('_static') || object in data.javascript.builtins)
        add('statics', `${object}.${name}`, entry as DataEntry);
      if (object === 'Window' || object === 'WorkerGlobalScope') add('globals', name, entry as DataEntry);
    }
  }
  // Style objects have a member for each CSS property, and browsers ignore unknown ones.
  for (const property of Object.keys(data.css.properties)) {
    const name = property.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
    known.members.set(name, { chrome: 0, firefox: 0, safari: 0 });
  }
  return known;
}

function sinceOf({ __compat }: DataEntry): Versions {
  const of = (browser: string) => {
    const all = [__compat?.support[browser] ?? []].flat() as readonly Support[];
    const plain = all.filter((one) => !one.prefix && !one.flags && !one.alternative_name);
    // A partial implementation is listed as removed in the version that completes it.
    const lasting = plain.filter(({ version_removed: end }) => !end || plain.some((one) => one.version_added === end));
    // The compatibility data lists iPad-only features under iOS, so these are left out.
    const onPhones = lasting.filter(({ notes }) => !/not on iPhone/.test(String(notes)));
    return Math.min(...onPhones.map(({ version_added: added }) => versionOf(added)));
  };
  return { chrome: of('chrome'), firefox: of('firefox'), safari: Math.max(of('safari'), of('safari_ios')) };
}

function versionOf(added: string | false | null): number {
  const version = Number.parseFloat(String(added).replace('≤', ''));
  return Number.isNaN(version) ? Number.POSITIVE_INFINITY : version;
}

/** Before version 26.2, Safari ignores a `text-decoration` that sets anything but the kind of line. */
export const findDecorationShorthands = (code: string): string[] =>
  [...code.matchAll(/\btext-decoration\s*:\s*([^;}"'`]+)|\btextDecoration\s*[:=]\s*["'`]([^"'`]+)/g)]
    .map(([, inCss, inScript]) => (inCss ?? inScript).trim())
    .filter((value) => !/^(?:(?:none|inherit|underline|overline|line-through|!important)\s*)+$/.test(value));

export const loadCompatData = (): Data =>
  JSON.parse(readFileSync('node_modules/@mdn/browser-compat-data/data.json', 'utf8'));

export async function main(): Promise<number> {
  const files = readdirSync('dist', { recursive: true }).map(String);
  const scripts = files.filter((file) => file.endsWith('.js'));
  const found = findUnsupportedBrowserApis(
    new Map(scripts.map((file) => [file, readFileSync(join('dist', file), 'utf8')])),
    indexCompatData(loadCompatData()),
  );
  for (const name of found) process.stderr.write(`Newer than the browsers that the README promises: ${name}\n`);
  return found.length === 0 ? 0 : 1;
}
