/** The syntax that tables and instructions share: punctuation, commands, and names. */
import type { Operation, ServerId } from '../../cluster-model';
import type { Site } from '../../sim';
import { formatOperation, readOperation } from '../../sim/operation-text';
import { excerpt, refuse, withinLimit } from '../scenario-errors';
import type { ServerRef } from '../scenario-types';
import { QUOTED, quote } from './quotes';
import { ALL_SERVERS, siteNamed } from './site-names';

export const unquote = (text: string): string =>
  text.startsWith('"') ? text.slice(1, -1).replace(/\\(["\\])/g, '$1') : text;

export const mapOutsideQuotes = (text: string, change: (part: string) => string): string =>
  text
    .split(new RegExp(`(${QUOTED})`))
    .map((part, i) => (i % 2 === 1 ? part : change(part)))
    .join('');

/** Splits at a separator, except in quotes. */
export function splitOutsideQuotes(text: string, separator: RegExp): string[] {
  const parts = [''];
  text.split(new RegExp(`(${QUOTED})`)).forEach((piece, i) => {
    const [first, ...rest] = i % 2 === 1 ? [piece] : piece.split(separator);
    parts[parts.length - 1] += first;
    parts.push(...rest);
  });
  return parts;
}

const KEY = String.raw`[^\s,|"()[\]←<=:/;]+`;
const VALUE = String.raw`(?:${QUOTED}|[^\s,|"()[\]/;]+)`;
const ARROW = ' ?(?:←|<-|:?=) ?';
/** The pattern of a command, which is a write such as `x←3` or free text. */
export const COMMAND = `(?:${KEY}${ARROW}${VALUE}|${VALUE})`;
const ONE_KEY = new RegExp(`^${KEY}$`);
const ONE_VALUE = new RegExp(`^${VALUE}$`);
/** Matches an operator that shows that a word is meant to change a value, as in `x--` or `++x`. */
const OPERATOR = /←|<-|=|\+\+|\w--$|^--\w$/;

export function commandText(text: string): string {
  withinLimit('command', text.length);
  return text;
}

export const textOperation = (text: string): Operation => ({ type: 'text', key: '', text: commandText(text) });

/** Parses a command. Quoted text is free text, and so is a single word that doesn't look like an operation. */
export function parseCommand(text: string): Operation {
  const refuseText = () => refuse({ type: 'badCommand', text: excerpt(text) });
  const isOneValue = ONE_VALUE.test(text);
  if (isOneValue && text.startsWith('"')) return textOperation(unquote(text));
  const operation = readOperation(text);
  if (operation === null) return isOneValue && !OPERATOR.test(text) ? textOperation(text) : refuseText();
  if (operation.type === 'read' || !ONE_KEY.test(commandText(operation.key))) return refuseText();
  if (!('value' in operation)) return operation;
  const plain = (value: string) => (ONE_VALUE.test(value) ? commandText(unquote(value)) : refuseText());
  const value = plain(operation.value);
  if (operation.type !== 'cas' || operation.expected === null) return { ...operation, value };
  return { ...operation, value, expected: plain(operation.expected) };
}

export function printCommand(operation: Operation): string {
  const text = formatOperation(operation);
  if (
    operation.type === 'text' ||
    operation.type === 'read' ||
    !/^[\p{L}\p{N}_.-]*[\p{L}\p{N}_.]$/u.test(operation.key)
  )
    return quote(text);
  if (!('value' in operation) || /^[\w.-]+$/.test(operation.value)) return text;
  return formatOperation({ ...operation, value: quote(operation.value) });
}

/** The servers' names, with S1's first, and the sites whose names may stand for their servers. */
export type ServerNames = readonly string[] & { readonly sites?: readonly Site[] };

export const withSites = (names: readonly string[], sites: readonly Site[] | undefined): ServerNames =>
  Object.assign([...names], { sites });

/** The server with this name, ignoring case, or null if there's none. */
export function findServer(names: readonly string[], name: string): ServerId | null {
  const exact = names.indexOf(name);
  return (exact >= 0 ? exact : names.findIndex((other) => other.toLowerCase() === name.toLowerCase())) + 1 || null;
}

/** Matches a word that looks like a server's name, but not like a default one. */
const OWN_NAME = /^(?!S\d+$|s\d+$)(?:\p{Lu}\p{L}{0,15}|\p{L}{1,12}[_-]?\d{1,3}|[a-z甲乙丙丁戊己庚辛壬])$/u;

export function serverNamed(names: ServerNames, name: string): ServerId {
  const site = siteNamed(names.sites, name);
  if (site) return site.servers.length === 1 ? site.servers[0] : refuse({ type: 'siteNotServer', site: site.name });
  return (
    findServer(names, name) ??
    refuse({
      type: 'unknownServer',
      text: excerpt(name),
      names: [...names, ...(names.sites ?? []).map((one) => one.name)],
      mayBeName: names.every((one, i) => one === `S${i + 1}`) && OWN_NAME.test(name),
    })
  );
}

export function serverRef(names: readonly string[], name: string): ServerRef {
  const bare = name.replace(/^the /i, '').replace(/^\((.+)\)$/, '$1');
  return findServer(names, bare) ?? (/^(?:leader|领导者|领导人)$/i.test(bare) ? 'leader' : serverNamed(names, bare));
}

/** Splits a list into names. A name may have several words or contain 和, and Chinese names may have no space between them. */
export function namesIn(names: ServerNames, list: string): string[] {
  const isKnown = (name: string) => findServer(names, name) !== null || siteNamed(names.sites, name) !== undefined;
  const parts = list.split(/([\s,]+|[和与])/);
  const found: string[] = [];
  for (let i = 0; i < parts.length; i += 2) {
    const upTo = (last: number) =>
      parts
        .slice(i, i + last + 1)
        .join('')
        .replace(/[\s,]+/g, ' ');
    const last = [12, 10, 8, 6, 4, 2, 0].find((one) => i + one < parts.length && isKnown(upTo(one)));
    const [word, two] = [parts[i], upTo(2)];
    if (last !== undefined || /^(?:server|node|节点) \d$/i.test(two)) {
      found.push(upTo(last ?? 2));
      i += last ?? 2;
    } else if (/^\p{sc=Han}+$/u.test(word) && [...word].every(isKnown)) found.push(...word);
    // "server S4" is S4.
    else if (!/^(?:and|the|)$/i.test(word) && !/^(?:servers?|nodes?|节点|服务器) \p{L}+\d$/iu.test(two))
      found.push(word);
  }
  return found.length > 0 ? found : [list.trim()];
}

/** Whether a list means every server. It doesn't if a server has that very name. */
export const meansAll = (names: readonly string[], list: string): boolean =>
  ALL_SERVERS.test(list) && findServer(names, list) === null;

export const serverRefs = (names: ServerNames, list: string): ServerRef[] => [
  ...new Set(
    (meansAll(names, list) ? names : namesIn(names, list)).flatMap<ServerRef>(
      (name) => siteNamed(names.sites, name)?.servers ?? serverRef(names, name),
    ),
  ),
];
