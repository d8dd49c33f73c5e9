/**
 * Renames a server in every scene that has it. The name is replaced where the author typed it, so the rest of each line
 * stays as it was, and the result counts only if it parses to the same scenario.
 */
import { linesOf, type ParsedScenario, parseLesson } from '../../engine/scenario-text';
import { linesOfScene } from '../../engine/scenario-text/parse/parse-lesson';
import { COUNT, withoutComment } from '../../engine/scenario-text/parse/parse-scenario';
import { inEnglish } from '../../engine/scenario-text/syntax/chinese-lines';
import { LIST_MARK, stepLineOf, withUsualMarks } from '../../engine/scenario-text/syntax/line-kinds';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { ANY_QUOTES } from '../../engine/scenario-text/syntax/quotes';
import { faultInServerName } from '../../engine/scenario-text/syntax/server-names';
import { siteNamed } from '../../engine/scenario-text/syntax/site-names';
import { normalize } from '../../engine/scenario-text/syntax/typography';
import { findServer } from '../../engine/scenario-text/syntax/words';
import { withTableOfScene } from '../../engine/scenario-text/tables/print-table';
import type { Revision } from './changed-steps';

export interface NameFault {
  /** `misread` means that a line would mean something else with this name. */
  readonly fault: NonNullable<ReturnType<typeof faultInServerName>> | 'ofServer' | 'ofSite' | 'misread';
}

/** Uses S1 in the ways that the editor may later write it. */
const LATER_LINES = `S1: 1, leader
S2: 1, voted for S1
S3: 1
> A step
about S1
focus S1
S1 times out, sent only to S1 S2, until S1 hears
S1 sends heartbeats, held for S1
S1 asks S2 for its vote
write x←1 at S1
cut S1 | S2
release S1 to S2
crash S1
S1 超时，先只发给 S1 S2
向 S1 写入 x←1
S1 宕机`;

export function withServerRenamed(text: string, old: string, typed: string): Revision | NameFault {
  const name = normalize(typed).normalize();
  const fault = faultInServerName(name);
  if (fault) return { fault };
  const scenes = scenesOf(text);
  const changed = [...scenes.keys()].filter((i) => scenes[i].names.includes(old));
  for (const { names, sites } of changed.map((i) => scenes[i])) {
    if (findServer(names.toSpliced(names.indexOf(old), 1), name) !== null) return { fault: 'ofServer' };
    if (siteNamed(sites, name)) return { fault: 'ofSite' };
  }
  if (!/^S\d$/i.test(name) && renamedInPiece(LATER_LINES, 'S1', name) === undefined) return { fault: 'keyword' };
  const renamed = piecesOf(text, scenes)
    .map((piece) => renamedInPiece(piece, old, name) ?? '')
    .join('\n');
  const read = scenesOf(renamed);
  const isSame = (scene: ParsedScenario, i: number) => isRenamed(read[i], scene, old, name);
  if (read.length !== scenes.length || !scenes.every(isSame)) return { fault: 'misread' };
  return { text: renamed };
}

/** Splits a lesson into the shortest texts that parse alone, since each scene is parsed several times. */
function piecesOf(text: string, scenes: readonly ParsedScenario[]): string[] {
  const lines = linesOf(text);
  const starts = scenes.flatMap(({ line, isSecondCase }, i) =>
    i === 0 ? 0 : isSecondCase || scenes[i - 1].steps.at(-1)?.prediction ? [] : line - 1,
  );
  return starts.map((start, i) => lines.slice(start, starts[i + 1]).join('\n'));
}

const renamedInPiece = (piece: string, old: string, name: string) =>
  scenesOf(piece).reduce<string | undefined>(
    (text, { names }, i) => (text && names.includes(old) ? renamedInScene(text, i, old, name) : text),
    piece,
  );

function scenesOf(text: string): readonly ParsedScenario[] {
  const parsed = parseLesson(text);
  return parsed.ok ? parsed.value.scenes : [];
}

/** A parsed scene without its names and line numbers. */
const meaningOf = (scene: ParsedScenario): string =>
  JSON.stringify(scene, (key, value) => (/^(?:names?|notes|action|line|\w+Lines?)$/.test(key) ? undefined : value));

const isRenamed = (after: ParsedScenario | undefined, before: ParsedScenario, old: string, name: string): boolean =>
  after !== undefined &&
  `${after.names}` === `${before.names.map((one) => (one === old ? name : one))}` &&
  meaningOf(after) === meaningOf(before);

/** Undefined if no way of writing the name keeps the scene's meaning. */
function renamedInScene(text: string, at: number, old: string, name: string): string | undefined {
  const scenes = scenesOf(text);
  const scene = scenes[at];
  const names = scene.names.map((one) => (one === old ? name : one));
  const rows = scene.table.rows.map((row, i) => ({ ...row, name: names[i] }));
  const end = scenes[at + 1]?.line ?? Number.POSITIVE_INFINITY;
  const known = new Set([...scene.tableLines, ...[...linesOfScene(scene), ...scene.buttons].map(({ line }) => line)]);
  const replace = nameReplacer(scene, old, name);
  const lines = linesOf(text).map((source, i) => {
    if (i + 1 < scene.line || i + 1 >= end) return source;
    if (known.has(i + 1) || namesServers(source)) return replace(source);
    // A turn's question follows its colon.
    return stepLineOf(withUsualMarks(source))?.keyword === 'turn'
      ? source.replace(/^.+?[:：](?=.*[^\s])/, replace)
      : source;
  });
  const withNamesListed = lines.map((source, i) => {
    const count = withoutComment(source);
    if (!scene.tableLines.includes(i + 1) || !COUNT.test(inEnglish(normalize(count)))) return source;
    return source.replace(
      count,
      spellingOf(/\p{sc=Han}/u.test(count) ? 'zh' : 'en').names(names.slice(0, rows.length)),
    );
  });
  const reprinted = withTableOfScene(lines.join('\n'), { ...scene.table, rows }, scene);
  return [lines.join('\n'), withNamesListed.join('\n'), reprinted].find((candidate) =>
    isRenamed(scenesOf(candidate)[at], scene, old, name),
  );
}

/** Whether a line that's neither a row nor an action can name servers. */
function namesServers(source: string): boolean {
  const line = withUsualMarks(source);
  const statement = normalize(line.replace(LIST_MARK, ''));
  return stepLineOf(line)?.keyword === 'about' || /^(?:site |focus |point at |指向)/i.test(inEnglish(statement));
}

const IN_WORD = String.raw`(?:[^\P{L}\p{sc=Han}]|[\p{N}_])`;
const IS_IN_WORD = new RegExp(IN_WORD, 'u');
const LETTER = /[\p{L}\p{N}]/u;
/** Matches what may look like a name but isn't one: quoted text, a comment, a command, and the article “a”. */
const NOT_A_NAME = [
  ANY_QUOTES.source,
  '(?://|／／| # ).*',
  String.raw`(?:\b(?:write|read)\s|写入|读取|(?<![\p{L}\p{N}])t?\d+[:：](?=\S))\s*[^\s,，|"“]+(?:\s*(?:←|<-|:?=|＝)\s*[^\s,，|"“]+)?`,
  '(?<=(?:sends?|takes?|makes?|starts?|begins?|calls?|for|again) )a (?=heartbeat|snapshot|new |vote)',
].join('|');

function nameReplacer({ names, sites = [] }: ParsedScenario, old: string, name: string): (line: string) => string {
  // The other names are matched too, and the longest first, so that `n1` isn't found in `n1-backup`.
  const anyName = [...names, ...sites.map((site) => site.name)]
    .sort((a, b) => b.length - a.length)
    .map((one) => {
      const literal = one.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
      const before = IS_IN_WORD.test(one[0]) ? `(?<!${IN_WORD})` : '';
      return `${before}${literal}${IS_IN_WORD.test(one.slice(-1)) ? `(?!${IN_WORD})` : ''}`;
    });
  const pattern = new RegExp(`${NOT_A_NAME}|${anyName.join('|')}`, 'giu');
  return (line) =>
    line.replace(pattern, (found: string, _quoted, index: number) => {
      if (findServer(names, found) !== names.indexOf(old) + 1) return found;
      // Chinese needs no spaces around 甲, but it does around most names.
      const spaceAt = (i: number) => (LETTER.test(line[i] ?? '') ? ' ' : '');
      return spaceAt(index - 1) + name + spaceAt(index + found.length);
    });
}
