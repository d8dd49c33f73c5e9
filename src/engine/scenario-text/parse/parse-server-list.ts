/** Parses the line that names the servers, as in `servers A B C`. It refuses any list that could mean other servers. */
import { RUN_LIMITS } from '../../share/run-limits';
import { attempt, excerpt, refuse } from '../scenario-errors';
import { spellingOf } from '../syntax/line-spelling';
import { QUOTED, quote } from '../syntax/quotes';
import { faultInServerName, LIKE_A_NAME } from '../syntax/server-names';
import { refuseLine, suggestionFor } from '../syntax/unknown-lines';
import { splitOutsideQuotes, unquote } from '../syntax/words';

const LIST_LINE = /^(servers|nodes|replicas|peers|节点|服务器)(?: ?: ?| )([^\t]+)$/i;
const IN_QUOTES = new RegExp(`^${QUOTED}$`);
const NUMBER = /^\d+$/;
const STEMS = '甲乙丙丁戊己庚辛壬';
/** Matches a word that can't be half of a longer name, unless a word of another kind is next to it. */
const SHORT_NAME = new RegExp(String.raw`^(?:.*\d|[^\P{L}\p{sc=Han}]|[${STEMS}])$`, 'u');

const COUNTS = ['one two three four five six seven eight nine ten'.split(' '), [...'一二三四五六七八九十']];
/** Matches a word that's about the list instead of being in it. */
const ABOUT_LIST =
  /^(?:through|thru|till?|or|plus|with|named|called|etc|total|each|several|many|some|eleven|twelve|servers|nodes|replicas|peers|[到至与及或跟共个台叫是为有多几]|以及|还有|一共|总共|分别[是为叫]?|名[为叫]|.*等|.*[\d一二两三四五六七八九十][个台].*)$/i;

const isName = (word: string) => NUMBER.test(word) || [undefined, 'tooLong'].includes(faultInServerName(word));

/** The number that a word such as “five” or “五个” stands for, or 0. */
function countIn(word: string): number {
  const bare = word.replace(/[个台]$/, '').replace('两', '二');
  return /^\d+[个台]$/.test(word)
    ? Number(bare)
    : Math.max(...COUNTS.map((words) => words.indexOf(bare.toLowerCase()))) + 1;
}

const END = String.raw`(\p{L}*?)(\d+|[a-z${STEMS}])`;
const RANGE = new RegExp(`^${END}(?: (?:through|thru|till?|until|to) | ?(?:[-–—~到至…]+|\\.{2,}) ?)${END}$`, 'iu');

/** The names in a range such as `S1 to S5` or `A-E`. Null if the text isn't one, and empty if it's too long. */
function namesInRange(text: string): string[] | null {
  const [, prefix, first, other, last] = RANGE.exec(text) ?? [];
  if (first === undefined || prefix !== other) return null;
  const isNumbered = NUMBER.test(first) && NUMBER.test(last);
  const order = [STEMS, 'ABCDEFGHIJKLMNOPQRSTUVWXYZ', 'abcdefghijklmnopqrstuvwxyz'].find(
    (letters) => prefix === '' && letters.includes(first) && letters.includes(last),
  );
  if (!isNumbered && !order) return null;
  const [from, to] = [first, last].map((end) => (order ? order.indexOf(end) : Number(end)));
  if (to <= from) return null;
  const length = to - from < RUN_LIMITS.serversMost ? to - from + 1 : 0;
  return Array.from({ length }, (_, i) => order?.[from + i] ?? `${prefix}${from + i}`);
}

const refuseUnclear = (text: string): never => refuse({ type: 'unclearNames', text: excerpt(text) });

/** Splits 丙和丁 in two, but not a name such as 呼和浩特 or 和田, whose parts don't look alike. */
function splitAtChineseAnd(word: string, words: readonly string[]): string[] {
  const parts = word.split(/[和与及或跟到至]/);
  const isShort = (name: string) => name.length === 1 || !/\p{sc=Han}/u.test(name);
  // In 甲，乙，和丙, the last comma is followed by “and”.
  if (word === words.at(-1) && /^和./.test(word) && isShort(word.slice(1)) === isShort(words[0]))
    return isShort(words[0]) ? [word.slice(1)] : refuseUnclear(word);
  if (parts.length === 1 || parts.includes('') || IN_QUOTES.test(word)) return [word];
  if (parts.every((part) => isShort(part) === isShort(parts[0])))
    return parts.join('和') === word ? parts : refuseUnclear(word);
  return parts.length > 2 || words.some(isShort) ? refuseUnclear(word) : [word];
}

/**
 * The names in a normalized line like `servers A B C`, or null for any other line. Their length isn't checked. A name
 * in quotes is taken as it is.
 */
export function namesInServersLine(text: string): readonly string[] | null {
  const [, keyword, typed] = LIST_LINE.exec(text) ?? [];
  if (typed === undefined || typed.includes(':')) return null;
  const list = typed.replace(/(?<!\.)[.。]$|,$/, '');
  const spelling = spellingOf(/\p{sc=Han}/u.test(keyword) ? 'zh' : 'en');
  const suggest = (hint: string) => refuse({ type: 'unknownLine', text: excerpt(text), hint });
  const count = countIn(list.replace(/ (?=[个台])/, ''));
  if (count > 0) suggest(spelling.count(count));
  const range = namesInRange(list);
  if (range?.length) suggest(spelling.names(range));

  const items = splitOutsideQuotes(list, / ?, ?(?:and |和 )?| and | 和 /i);
  const groups = items.map((item) => splitOutsideQuotes(item, / /));
  const words = groups.flat();
  const bare = words.filter((word) => !IN_QUOTES.test(word));
  const areCounts = words.every((word) => COUNTS.flat().includes(word.toLowerCase()));
  const areNumbers = words.every((word) => NUMBER.test(word));
  const stray = bare.find((word) => ABOUT_LIST.test(word) || !isName(word) || namesInRange(word));
  if (stray !== undefined && (faultInServerName(stray) === 'keyword' || suggestionFor(text))) refuseLine(text);
  if (stray !== undefined) refuseUnclear(stray || list);

  const hasCommas = splitOutsideQuotes(list, /,/).length > 1;
  const isOneName = (group: readonly string[]) =>
    group.length > 1 &&
    (hasCommas || (groups.length > 1 && !group.every((word) => SHORT_NAME.test(word) || IN_QUOTES.test(word))));
  const spaced = groups.find(isOneName)?.join(' ') ?? words.map(unquote).find((name) => name.includes(' '));
  if (spaced !== undefined) refuse({ type: 'spacedName', text: excerpt(spaced) });
  // In `servers three A B C`, the number counts the servers.
  const number = bare.find((word) => (NUMBER.test(word) ? !areNumbers : countIn(word) > 0 && !areCounts));
  if (number !== undefined && (!hasCommas || number === words[0] || NUMBER.test(number)))
    refuseLine(text, { type: 'unclearNames', text: excerpt(number) });

  const names = words.flatMap((word) => splitAtChineseAnd(word, words)).map(unquote);
  const wrong = names.find((name) => !isName(name));
  if (wrong !== undefined) refuseUnclear(wrong);
  // “servers fail” isn't a cluster of one.
  const isList = names.length >= RUN_LIMITS.serversLeast || areNumbers || names.length > bare.length;
  return isList || bare.every((name) => LIKE_A_NAME.test(name)) || hasCommas ? names : refuseLine(text);
}

/**
 * Before compiler 11, a list was split at every space and comma. If that gives other names than today's rules do, this
 * returns the line with each of those names in quotes.
 */
export function olderServersLine(text: string): string | null {
  const [, keyword, list] = LIST_LINE.exec(text) ?? [];
  const names = list?.split(/,? and |,? 和 |[ ,]+/i);
  if (!names?.every((name) => isName(name) && !NUMBER.test(name))) return null;
  if (names.length < RUN_LIMITS.serversLeast && !names.every((name) => LIKE_A_NAME.test(name))) return null;
  const today = attempt(() => namesInServersLine(text));
  return today.ok && `${today.value}` === `${names}` ? null : `${keyword} ${names.map(quote).join(' ')}`;
}
