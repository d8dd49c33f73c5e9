/**
 * Classifies a line by how it starts. The parser and `withoutNoteLines` share this code, so everything that's parsed as
 * a note is also hidden from the audience. Links are built without loading the parser, so this file must not import it.
 */
import { WORD_PLACEHOLDER } from './lesson-words';

export const INVISIBLE = String.raw`[\u00ad\u200b\u200e\u200f\u2060\ufeff]`;
const INDENTATION = new RegExp(String.raw`^(?:\s|${INVISIBLE})+`);

/**
 * The characters that count as list bullets. The last two are the private-use characters that bullets pasted from
 * Microsoft Word become.
 */
export const BULLETS = String.raw`•·◦▪■●○‣▸►➢⁃・∙\uf0b7\uf0a7`;

/** Matches the bullet, dash, or number at the start of a list item. */
export const LIST_MARK = new RegExp(
  String.raw`^(?:[-–—−－+*＊${BULLETS}]|o(?=\t)|[(（]?(?:\d{1,3}|[a-zA-Z])[.)．）](?!\d)|\d{1,3}、(?=\s*\p{L}))\s*`,
  'u',
);

/**
 * Replaces a variant of the mark that starts a line, such as `＞`, with its ASCII form. The rest isn't normalized, since
 * it may be a sentence.
 */
export function withUsualMarks(typed: string): string {
  const line = typed.replace(INDENTATION, '').trimEnd().replaceAll('｛word｝', WORD_PLACEHOLDER);
  const item = line.replace(LIST_MARK, '');
  if (/^[?？]/.test(item)) return `?${item.slice(1)}`;
  const sentence = /^(?:\\?>|[＞》〉﹥≫]|[»›](?=\s))(.*)/.exec(item);
  return sentence === null ? line.replace(/^(?:、、|／／)/, '//') : `>${sentence[1]}`;
}

/** Whether a line starts a new step. Apply `withUsualMarks` to it first. */
export const beginsStep = (line: string): boolean => /^[>?]/.test(line);

/** Matches a heading's signs and its words. A table's header row may begin with `#` too. */
export const HEADING = /^(?![#＃](?:\t| 1 2 3[ \d]*$))([#＃]+)(.*)$/;

export const SCENE_LINE = /^(?:scene|场景)$/i;
export const POSTER_LINE = /^\s*(?:poster|封面)\s*(?:$|\/\/|／／)/i;
export const SECOND_CASE_LINE = /^(?:scene,? after a miss|场景[,，]? ?答错之后)$/i;

const KEYWORDS = {
  name: '名称',
  note: '备注',
  about: '关于',
  invite: '请读者',
  next: '下一步',
  chapter: '章节',
  predict: '预测',
  turn: '轮到',
  paper: '论文',
  takes: '用时',
  opening: '开场',
  rule: '结论',
  exercise: '习题',
  marking: '评分',
  goal: '目标',
  allow: '允许',
  hint: '提示',
} as const;

/** The English key for a word in either language. */
export const keyOf = <Key extends string>(words: Readonly<Record<Key, string>>, word: string): Key | undefined =>
  (Object.keys(words) as Key[]).find((key) => key.toLowerCase() === word.toLowerCase() || words[key] === word);

const STEP_LINE = new RegExp(
  `^((?:${Object.keys(KEYWORDS).join('|')})(?=[\\s:])|${Object.values(KEYWORDS).join('|')})[\\s:：]*(.*)$`,
  'i',
);

export interface StepLine {
  readonly keyword: keyof typeof KEYWORDS;
  readonly rest: string;
}

const TAKE_NUMBERS: readonly StepLine['keyword'][] = ['note', 'hint', 'marking', 'paper', 'next', 'about'];

/**
 * Parses a step annotation, which may be a list item. Null for other lines, including a table's row or header, such as
 * `name 1 2 3`.
 */
export function stepLineOf(typed: string): StepLine | null {
  const [, word = '', rest = ''] = STEP_LINE.exec(typed.replace(LIST_MARK, '')) ?? [];
  const keyword = keyOf(KEYWORDS, word);
  if (keyword === undefined || rest === '') return null;
  return /^[\d\s|,]*$/.test(rest) && !TAKE_NUMBERS.includes(keyword) ? null : { keyword, rest };
}

/** A button's label without quotes or a comment is taken as typed, so that its punctuation isn't normalized. */
export const isLabelAsTyped = ({ keyword, rest }: StepLine): boolean =>
  keyword === 'next' && !/^\p{Quotation_Mark}|\/\/| # /u.test(rest);

const NOTE_COMMENT = String.raw`(?:(?<!https?:)//|／／|、、|(?<=\S\s)#(?=\s))[/\s]{0,20}(?:(?:notes?|marking)\b(?![./]\w)|备注|评分)`;
const IN_CAPTION = new RegExp(`\`[^\`]*\`|(${NOTE_COMMENT})`, 'gi');
/**
 * Like `IN_CAPTION`, but also matches quoted text so that it's skipped. Outside captions, quotes hold commands and
 * labels, which may contain something that looks like a comment.
 */
const IN_OTHER_LINE = new RegExp(
  String.raw`"(?:[^"\\]|\\.){0,200}"|“[^“”]{0,200}”|「[^「」]{0,200}」|${IN_CAPTION.source}`,
  'gi',
);

/** Removes a `// note …` or `// marking …` comment from the end of any line. */
export function withoutTrailingNote(typed: string): string {
  const pattern = beginsStep(withUsualMarks(typed)) ? IN_CAPTION : IN_OTHER_LINE;
  const note = [...typed.matchAll(pattern)].find(([, comment]) => comment !== undefined);
  return note === undefined ? typed : typed.slice(0, note.index).trimEnd();
}

/** Matches the line that ends a lesson's fixed delays and timeouts when the reader takes over. */
export const TRICKS_LINE = /^\s*(?:reset timing after the story|故事结束后恢复时间设置)\s*$/i;
