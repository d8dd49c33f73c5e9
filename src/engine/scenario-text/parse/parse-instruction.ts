/** Parses an instruction, which is a line that acts on the cluster. */

import type { Operation } from '../../cluster-model';
import { RUN_LIMITS } from '../../share/run-limits';
import { type Site, siteOf, withServer } from '../../sim';
import { attempt, excerpt, refuse, withinLimit } from '../scenario-errors';
import type { Exchange, Instruction, LinkInstruction, Reach, ServerRef, Until } from '../scenario-types';
import { inEnglish, LONGEST_INSTRUCTION } from '../syntax/chinese-lines';
import { siteNamed } from '../syntax/site-names';
import {
  fateIn,
  hasSeveralActions,
  isAboutReplies,
  narratesOutcome,
  refuseLine,
  suggestionFor,
} from '../syntax/unknown-lines';
import {
  commandText,
  findServer,
  meansAll,
  namesIn,
  parseCommand,
  type ServerNames,
  serverRef,
  serverRefs,
  splitOutsideQuotes,
  textOperation,
  unquote,
  withSites,
} from '../syntax/words';
import { DURATION, durationOf, isTimingLine, timingOf } from './parse-timing';
import { decisionOf, isDecisionLine } from './parse-turn';

/** Whether a line in English is meant as an instruction, well-formed or not. */
export const isInstruction = (text: string): boolean =>
  /^(?:write|read|elect|copy|crash|restart|pause|resume|cut|heal|wait)(?:\s(?!:)|"|$)/i.test(text) ||
  /^(?:(?:snapshot|wipe|add|remove) (?![:\d])|(?:retry|go on|write)(?:,? (?![:\d])|\.?$)|release\.?$)/i.test(text) ||
  /^[^:"]+\s(?:times?\s?out|sends?\s|asks\s.+\svote\b)/i.test(text) ||
  /^(?:isolate|rejoin|transfer|repair|hold|release|drop|duplicate|deliver) (?![:\d])[^:]+$/i.test(text) ||
  /^(?:repair|hold|release|drop|duplicate|deliver) \d to \d$/i.test(text) ||
  isTimingLine(text) ||
  isDecisionLine(text);

/** “sent only to” and “not sent” need their comma, because “until sent only to S2” is two other clauses. */
const CLAUSE_START =
  /(?:, ?|(?<!, ?sent) )(?=only to |until |from client \d|(?:replies|reply|answers?) (?:are |is )?lost)|, ?(?=sent only to |not sent\b|held for )/i;

const plain = (line: string, names: ServerNames): string =>
  splitOutsideQuotes(inEnglish(line, names), /\t+/)
    .join(' ')
    .replace(/[.。]$/, '');

/** Matches a name such as S4, Node 4, or D. */
const SHORT_NAME = /^(?:(?:[^\P{L}\p{sc=Han}]+|\p{sc=Han}+)[_ -]?\d+|\p{Lu}|[甲乙丙丁戊己庚辛壬])$/u;
const KIND_OF_SERVER =
  /^(?:server|node|member|peer|replica|(?:non-?)?voter|learner|observer|follower|leader)s?$|节点|服务器|成员|者/i;

/**
 * Whether a word in an `add` line isn't meant as a new server's name. A name must stand alone or look like the other
 * names.
 */
function isStrayWord(word: string, listed: readonly string[], names: readonly string[]): boolean {
  if (SHORT_NAME.test(word) || [word, names[0]].every((name) => /^\d+$/.test(name))) return false;
  const styleOf = (name: string) => [SHORT_NAME, /^\p{Lu}/u, /^.$/u].findIndex((style) => style.test(name));
  const isAlike = (name: string) => styleOf(name) === styleOf(word);
  const isName = listed.length === 1 || names.some(isAlike) || (listed.every(isAlike) && styleOf(word) > 0);
  const isOfFamily = word.length > 2 && names.every((name) => name.startsWith(word.slice(0, -1)));
  return !isOfFamily && (!isName || KIND_OF_SERVER.test(word) || /\d\p{sc=Han}/u.test(word));
}

/** Whether an unknown “server” is really part of a sentence about a known one, as in “S2 suddenly times out”. */
function isOrdinaryWord(word: string, line: string, names: readonly string[]): boolean {
  if (/^(?:does|not|never|is|entry|from)$/.test(word)) return true;
  const isUnlikeNames = names.every((name) => SHORT_NAME.test(name)) && !SHORT_NAME.test(word);
  const isWord = /\b[a-z]{2,}\b|\p{sc=Han}/u.test(word) && !KIND_OF_SERVER.test(word);
  return isUnlikeNames && isWord && names.some((name) => line.includes(name));
}

/** Splits `S6 to Ohio` into the servers and the position of their site, which is -1 if the line doesn't name one. */
function additionOf(text: string, { sites }: ServerNames): { readonly list: string; readonly site: number } {
  const [, list = text, place = ''] = (sites && /^(.+?) (?:to|in|at) (.+)$/i.exec(text)) || [];
  return { list, site: sites?.indexOf(siteNamed(sites, place) as Site) ?? -1 };
}

/** Returns `names` plus any new servers that the line adds, each in its site. The line must be normalized. */
export function namesAfter(line: string, names: ServerNames): ServerNames {
  const added = /^add (.+)$/i.exec(splitOutsideQuotes(plain(line, names), CLAUSE_START)[0])?.[1];
  if (added === undefined) return names;
  const { list, site } = additionOf(added, names);
  const all = [...names];
  let { sites } = names;
  const listed = namesIn(names, list);
  for (const name of listed) {
    const id = siteNamed(sites, name)?.servers[0] ?? findServer(all, name);
    const home = siteOf(sites, id ?? 0)?.name;
    const other = sites?.[site]?.name;
    if (home && other && home !== other) refuse({ type: 'twoSites', server: name, site: home, other });
    if (id !== null) continue;
    if (!/^[\p{L}\p{N}_ -]+$/u.test(name) || isStrayWord(name, listed, names)) refuseLine(line);
    withinLimit('name', name.length);
    if (all.push(name) > RUN_LIMITS.serversMost) refuse({ type: 'serverCount', count: all.length });
    if (sites && !other) refuse({ type: 'addToSite', server: name, site: sites[0].name });
    sites &&= withServer(sites, site, all.length);
  }
  return withSites(all, sites);
}

const REPETITION =
  /(?<= (?:times? ?out|heartbeats?)\b.*?),? (?:(\S+) (?:more )?times|twice|[x×] ?(\d+))(?: in a row)?(?=,|$| only| until)/i;
const NUMBERS = ['one two three four five six seven eight nine ten'.split(' '), [...'一二三四五六七八九十']];

/** Splits a line such as `S3 times out 4 times` into the line that it repeats and the count. */
export function repetitionIn(line: string, names: ServerNames): { readonly once: string; readonly times: number } {
  const text = plain(line, names);
  const found = text.length > LONGEST_INSTRUCTION || /^(?:write|read|wait)/i.test(text) ? null : REPETITION.exec(text);
  const word = (found?.[1] ?? found?.[2] ?? '2').toLowerCase().replace('两', '2');
  const times = /^\d+$/.test(word) ? Number(word) : Math.max(...NUMBERS.map((words) => words.indexOf(word))) + 1;
  return found && times > 0
    ? { once: text.replace(REPETITION, ''), times: withinLimit('repeats', times) }
    : { once: line, times: 1 };
}

/** Parses a normalized line in either language. */
export function parseInstruction(line: string, names: readonly string[]): Instruction {
  const text = plain(line, names);
  if (text.length > 2 * LONGEST_INSTRUCTION) refuseLine(line);
  const time = isTimingLine(text) ? null : TIME_IN_LINE.exec(text);
  if (time && !/^wait/i.test(text)) refuseLine(line, { type: 'timeInLine', text: excerpt(`${time[1]} ${time[2]}`) });
  const read = attempt(() =>
    isTimingLine(text) || /^priority \d/i.test(text)
      ? timingOf(text, names)
      : (decisionOf(text, names) ?? commandOf(text, names) ?? exchangeOf(text, names)),
  );
  if (read.ok && read.value) return read.value;
  if (read.ok || read.error.type !== 'badUntil') refuseBadSuffix(line, names);
  if (read.ok) return refuseLine(line);
  if (read.error.type === 'badCommand' || read.error.type === 'badUntil') refuseLine(line, read.error);
  // In “S1 restarts and times out”, the problem isn't that no server is named “restarts”.
  const isProse =
    read.error.type === 'unknownServer' &&
    (hasSeveralActions(line) || narratesOutcome(line) || isOrdinaryWord(read.error.text, line, names));
  return isProse ? refuseLine(line) : refuse(read.error);
}

/** Refuses a line that's a valid action up to a comma, and then goes on with a phrase that isn't a suffix. */
function refuseBadSuffix(line: string, names: readonly string[]): void {
  if (line.length > LONGEST_INSTRUCTION || suggestionFor(line) !== null || hasSeveralActions(line)) return;
  const parts = splitOutsideQuotes(line.replace(/[.。]$/, ''), /, ?/);
  for (let count = parts.length - 1; count > 0; count--) {
    const read = attempt(() => exchangeOf(plain(parts.slice(0, count).join(', '), names), names));
    if (!read.ok || read.value === null) continue;
    const text = parts[count];
    const fate = fateIn(text);
    // A known suffix, or one more name in a list, has its own errors.
    const isKnown = CLAUSE_START.test(plain(`go on, ${text}`, names)) && !/lost|丢失/i.test(text);
    const isOneMore = read.value.only !== null && !fate && (SHORT_NAME.test(text) || /^(?:and )?[!-~]+$/.test(text));
    if (isKnown || isOneMore || /[=←]/.test(text)) return;
    const actor = 'servers' in read.value ? read.value.servers[0] : 'server' in read.value && read.value.server;
    const sender = names[typeof actor === 'number' ? actor - 1 : 0];
    const listed = (read.value.only ?? []).flatMap((ref) => (ref === 'leader' ? [] : names[ref - 1]));
    const named = names.filter((name) => text.split(/[^\p{L}\p{N}_-]/u).includes(name));
    const other = [...named, ...listed, ...names].find((name) => name !== sender) ?? sender;
    const [from, to] = fate && fate !== 'lost' && isAboutReplies(text) ? [other, sender] : [sender, other];
    const receiver = fate === 'lost' ? (names.find((name) => name !== sender && !named.includes(name)) ?? to) : to;
    refuse({ type: 'badSuffix', text: excerpt(text), fate: fate ?? 'other', from, to: receiver });
  }
}

const TIME_IN_LINE = new RegExp(`(?: (?:at|after|for|in) (?:t ?= ?)?|在 ?)${DURATION}(?:$|[时后])(?!.*")`, 'i');

const LINK_VERB = '(cut|repair|hold|release|drop|duplicate|deliver)';

function linkOf(text: string, names: readonly string[]): LinkInstruction | null {
  const between = new RegExp(`^${LINK_VERB} (?:the )?(?:link )?between ([^|]+) and ([^|]+)$`, 'i').exec(text);
  const oneWay = findServer(names, 'to')
    ? null
    : new RegExp(`^${LINK_VERB} (?:from )?([^|]+) to ([^|]+)$`, 'i').exec(text);
  if (!between && /^cut between /i.test(text))
    refuse({
      type: 'unknownLine',
      text: excerpt(text),
      hint: null,
      forms: [`cut between ${names[0]} and ${names.at(-1)}`],
    });
  const found = between ?? oneWay;
  if (found === null) return null;
  const [from, to] = [serverRefs(names, found[2]), serverRefs(names, found[3])];
  return { type: 'link', change: found[1].toLowerCase() as 'cut', from, to, isBothWays: between !== null };
}

function commandOf(text: string, names: ServerNames): Instruction | null {
  const one = (name: string) => serverRef(names, name);
  const many = (list: string) => serverRefs(names, list);

  const client = /^(crash|restart) (?:the )?(client|客户端) ?([1-9]\d*)?$/i.exec(text);
  if (client && !names.some((name) => name.toLowerCase().startsWith(client[2].toLowerCase()))) {
    const type = /^c/i.test(client[1]) ? 'crashClient' : 'restartClient';
    return { type, client: withinLimit('clients', Number(client[3] ?? 1)) };
  }
  const rebooted = /^crash and restart (.+)$/i.exec(text)?.[1];
  if (rebooted)
    return { type: 'restart', crashesFirst: true, servers: meansAll(names, rebooted) ? null : many(rebooted) };
  const status = /^(crash|restart|pause|resume|snapshot|wipe) (.+)$/i.exec(text);
  if (status) {
    return { type: status[1].toLowerCase() as 'crash', servers: meansAll(names, status[2]) ? null : many(status[2]) };
  }
  if (/^heal$/i.test(text)) return { type: 'heal' };
  if (/^release$/i.test(text)) return { type: 'release' };
  const cable = /^(isolate|rejoin) (.+)$/i.exec(text);
  if (cable) {
    const listed = meansAll(names, cable[2]) ? [...names] : namesIn(names, cable[2]);
    const sites = listed.flatMap((name) => siteNamed(names.sites, name) ?? []);
    const servers = [...new Set(listed.filter((name) => !siteNamed(names.sites, name)).map(one))];
    return { type: cable[1].toLowerCase() as 'isolate', servers, ...(sites.length > 0 && { sites }) };
  }
  const link = linkOf(text, names);
  if (link) return link;
  const cut = /^cut (?:off )?(.+)$/i.exec(text);
  if (cut) {
    const sides = cut[1].split('|');
    const others = sides.map((side) => side.trim()).filter((side) => !meansAll(names, side));
    if (others.length > 0 && others.length < sides.length)
      refuse({ type: 'allIncludes', text: excerpt(others.join(' | ')) });
    return { type: 'cut', groups: sides.map(many) };
  }
  const wait = new RegExp(`^wait (until )?${DURATION}$`, 'i').exec(text);
  if (wait) {
    const duration = durationOf(wait[2], wait[3]);
    return wait[1] ? { type: 'waitUntilTime', time: duration } : { type: 'wait', duration };
  }
  if (/^wait until /i.test(text)) return { type: 'waitUntil', until: untilOf(text.slice('wait '.length), names) };
  const elect = /^elect (.+?)(?:,? in term (\d+))?(?:,? by (.+?))?(?:,? in term (\d+))?$/i.exec(text);
  if (elect) {
    const term = elect[2] ?? elect[4];
    const by = elect[3] === undefined ? null : many(elect[3]);
    return { type: 'elect', server: one(elect[1]), by, term: term ? withinLimit('term', Number(term)) : null };
  }
  const copy = /^copy (.+?) to (.+?)(?:,? up to (?:entry|index) (\d+))?$/i.exec(text);
  return copy && { type: 'copy', server: one(copy[1]), to: many(copy[2]), upTo: copy[3] ? Number(copy[3]) : null };
}

function exchangeOf(text: string, names: readonly string[]): Exchange | null {
  const [head, ...clauses] = splitOutsideQuotes(text, CLAUSE_START);
  const at = (name: string | undefined) => (name === undefined ? 'leader' : serverRef(names, name));
  const reach = () => reachOf(clauses, names);

  const timeout = /^(.+) times? ?out(?: together| at once)?$/i.exec(head);
  if (timeout) return { type: 'timeout', servers: serverRefs(names, timeout[1]), ...reach() };
  const heartbeats = /^(.+) sends? (?:a )?heartbeats?$/i.exec(head);
  if (heartbeats) return { type: 'heartbeats', server: at(heartbeats[1]), ...reach() };
  const vote = /^(.+) asks (.+) for (?:its|a|the) vote$/i.exec(head);
  if (vote) return { type: 'askVote', server: at(vote[1]), ...reach(), only: [at(vote[2])], sentTo: [at(vote[2])] };
  const transfer = /^transfer leadership to (.+)$/i.exec(head);
  if (transfer) return { type: 'transfer', server: at(transfer[1]), ...reach() };
  if (/^go on$/i.test(head)) return { type: 'goOn', ...reach() };
  const retry = /^retry(?: at (.+))?$/i.exec(head);
  if (retry) return { type: 'retry', server: at(retry[1]), ...reach() };
  const removed = /^remove (.+)$/i.exec(head)?.[1];
  if (removed) return { type: 'remove', servers: serverRefs(names, removed), ...reach() };
  const added = /^add (.+)$/i.exec(head)?.[1];
  if (added) {
    const { list, site } = additionOf(added, names);
    return { type: 'add', servers: serverRefs(names, list), ...(site >= 0 && { site }), ...reach() };
  }
  const request = /^(write|read)\b(.*?)(?: at ([^"]+))?$/i.exec(head);
  if (request === null) return null;
  const what = request[2].trim();
  const operations = /^w/i.test(request[1]) ? writesOf(what) : readsOf(what);
  return operations && { type: 'request', server: at(request[3]), operations, ...reach() };
}

function writesOf(what: string): Operation[] {
  const count = what === '' ? '1' : /^([1-9]\d*)(?: entry| entries| ?个条目)$/i.exec(what)?.[1];
  if (count === undefined) return [parseCommand(what)];
  return Array.from({ length: withinLimit('entries', Number(count)) }, () => textOperation(''));
}

/** Parses the key of a `read` line. Reads bypass the log, so they never change the table. */
const readsOf = (key: string): Operation[] | null =>
  /^(?:[^\s"]+|"[^"]+")$/.test(key) ? [{ type: 'read', key: commandText(unquote(key)), mode: 'readIndex' }] : null;

function reachOf(clauses: readonly string[], names: readonly string[]): Reach {
  let only: Reach['only'] = null;
  let sentTo: Reach['sentTo'];
  let until: Until | null = null;
  const lost: Reach['lost'][number][] = [];
  const heldFor: ServerRef[] = [];
  let client: number | undefined;
  for (const clause of clauses) {
    const sender = /^from client ([1-9]\d*)$/i.exec(clause)?.[1];
    const [, isSent, list] = /^(sent )?only to (.*)$/i.exec(clause) ?? [];
    const listed = () => (/^(?:nobody|no one)$/i.test(list) ? [] : serverRefs(names, list));
    if (isSent) sentTo = listed();
    else if (list !== undefined) only = listed();
    else if (/^held for /i.test(clause)) heldFor.push(...serverRefs(names, clause.slice('held for '.length)));
    else if (/^not sent$/i.test(clause)) sentTo = [];
    else if (/^\w+ (?:are |is )?lost$/i.test(clause)) lost.push(/^r/i.test(clause) ? 'replies' : 'answer');
    else if (sender !== undefined) client = withinLimit('clients', Number(sender));
    else until = untilOf(clause, names);
  }
  const optional = { ...(sentTo && { sentTo }), ...(heldFor.length > 0 && { heldFor }), ...(client && { client }) };
  return { only: only ?? sentTo ?? null, until, lost, ...optional };
}

function untilOf(clause: string, names: readonly string[]): Until {
  const entry = /^until entry (\d{1,9}) (?:commits|is committed)$/i.exec(clause);
  if (entry) return { type: 'commits', index: Number(entry[1]) };
  if (/^until sent$/i.test(clause)) return { type: 'sent' };
  if (/^until (?:the )?client hears$/i.test(clause) && !findServer(names, 'client')) return { type: 'clientHears' };
  const [, who, what] =
    /^until (.+) (answers|hears|leads|times out)$/i.exec(clause) ?? refuse({ type: 'badUntil', text: excerpt(clause) });
  const type = /^t/i.test(what) ? 'timesOut' : (what.toLowerCase() as 'answers');
  return { type, server: /^(?:some|any)(?:body|one)$/i.test(who) ? null : serverRef(names, who) };
}
