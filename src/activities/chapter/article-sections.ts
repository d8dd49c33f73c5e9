/** The article's text, which has a section for each part of the course and a few extra, unnumbered sections. */
import { COURSE, type CoursePart } from '../../content/course';

const FILES = import.meta.glob<string>('../../content/article/*.md', { query: '?raw', import: 'default', eager: true });

export interface ArticleSection {
  readonly anchor: string;
  readonly title: string;
  readonly markdown: string;
  readonly part?: CoursePart;
}

/** @param folder the language's folder in `src/i18n`. A section that hasn't been translated appears in English. */
export function articleSectionsIn(folder: string): readonly ArticleSection[] {
  const textOf = (anchor: string) =>
    FILES[`../../content/article/${anchor}.${folder}.md`] ?? FILES[`../../content/article/${anchor}.en.md`];
  const withOwnTitle = (anchor: string) => {
    const [heading, ...lines] = textOf(anchor).split('\n');
    return { anchor, title: heading.replace('# ', ''), markdown: lines.join('\n') };
  };
  const parts = COURSE.map((part) => ({
    anchor: part.anchor,
    title: `${part.number}. ${part.titles[folder] ?? part.titles.en}`,
    markdown: textOf(part.anchor),
    part,
  }));
  return [
    withOwnTitle('introduction'),
    ...parts.flatMap((part) => (part.anchor === 'persistence' ? [part, withOwnTitle('the-algorithm')] : part)),
    withOwnTitle('in-production'),
    withOwnTitle('beyond-raft'),
  ];
}

/** The first line of a folded note for implementers. It captures the note's anchor and title. */
export const NOTE_START = /<details id="(.+?)"><summary>(.+?)<\/summary>/;

const NOTE = new RegExp(`${NOTE_START.source}(.*?)</details>`, 'gs');

export const notesOf = ({ markdown }: ArticleSection): ArticleSection[] =>
  [...markdown.matchAll(NOTE)].map(([, anchor, title, text]) => ({ anchor, title, markdown: text }));

/** A section's prose as plain text, without its figures, tables, rule box, and folded notes. */
export const paragraphsOf = ({ markdown }: ArticleSection): string[] =>
  (
    markdown
      .replace(NOTE, '')
      .replace(/<\/?h3.*?>/g, '')
      .match(/^[^!|<\n].*/gm) ?? []
  ).map((line) => line.replace(/\[(.*?)\]\(.*?\)/g, '$1').replace(/\*|^#+ /g, ''));
