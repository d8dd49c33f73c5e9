/** The sentences of steps: their inline Markdown, and the servers and entries that they name. */
import type { StepSubject } from '../../trace/step-subject';
import type { Sentence, SentenceSpan } from '../scenario-types';

const MARK =
  /\\([*_`[\\])|`([^`]+)`|\[([^[\]]+)\]\((https?:\/\/[^\s()]+)\)|\*\*(?=\S)(.{1,400}?)\*\*(?!\*)|\*(?=[^\s*])([^*]+)(?<=\S)\*|\b_([^_]+)_\b/;

export function parseSentence(source: string): Sentence {
  const spans = spansOf(source.trim(), {});
  return { text: spans.map(({ text }) => text).join(''), spans };
}

/** Converts a sentence back to Markdown. This is the inverse of `parseSentence`. */
export const markdownOf = ({ spans }: Sentence): string =>
  spans
    .map(({ text, bold, italic, code, href }) => {
      const stars = `${bold ? '**' : ''}${italic ? '*' : ''}`;
      const marked = `${stars}${code ? `\`${text}\`` : text.replace(/[*_`[\\]/g, '\\$&')}${stars}`;
      return href === undefined ? marked : `[${marked}](${href})`;
    })
    .join('');

function spansOf(source: string, style: Omit<SentenceSpan, 'text'>): SentenceSpan[] {
  const spans: SentenceSpan[] = [];
  let at = 0;
  for (const found of source.matchAll(new RegExp(MARK, 'g'))) {
    const [whole, escaped, code, label, href, bold, starred, underscored] = found;
    spans.push({ ...style, text: source.slice(at, found.index) + (escaped ?? '') });
    if (code) spans.push({ ...style, text: code, code: true });
    else if (label) spans.push(...spansOf(label, { ...style, href }));
    else if (bold) spans.push(...spansOf(bold, { ...style, bold: true }));
    else if (!escaped) spans.push(...spansOf(starred ?? underscored, { ...style, italic: true }));
    at = found.index + whole.length;
  }
  return [...spans, { ...style, text: source.slice(at) }].filter(({ text }) => text !== '');
}

const ENTRIES =
  /(?:\b(?:entry|entries|index)|条目|索引) ?(\d{1,9})(?: ?(to|and|[-–到至和、]) ?(\d{1,9}))?|第 ?(\d{1,9}) ?条/gi;

export function subjectOf(sentence: string, names: readonly string[]): StepSubject {
  const all = names.map((_, i) => i + 1);
  const servers = all.filter((id) => isNamed(sentence, names[id - 1]));
  const cells = [...sentence.matchAll(ENTRIES)].flatMap(([, first, joint, second, nth]) => {
    const from = Number(first ?? nth);
    const to = Number(second ?? from);
    const isRange = to >= from && !/and|和|、/i.test(joint ?? '');
    const ranges = isRange ? [[from, to]] : [from, to].map((index) => [index, index]);
    return ranges.map((range) => ({ servers: all, from: range[0], to: range[1] }));
  });
  return { ...(servers.length > 0 && { servers }), ...(cells.length > 0 && { cells }) };
}

/** Whether a sentence names the server. `s1` names S1, but `a` does not name A, and a mere 2 does not name server 2. */
function isNamed(sentence: string, name: string): boolean {
  if (/^\d+$/.test(name)) return false;
  const literal = name.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const pattern = `${/^\w/.test(name) ? '\\b' : ''}${literal}${/\w$/.test(name) ? '\\b' : ''}`;
  return new RegExp(pattern, name.length > 1 ? 'i' : '').test(sentence);
}
