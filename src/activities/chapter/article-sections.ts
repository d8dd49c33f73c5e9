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

/** A section's prose as plain text, without its figures, tables, and rule box. */
export const paragraphsOf = ({ markdown }: ArticleSection): string[] =>
  (markdown.match(/^[^!|<\n].*/gm) ?? []).map((line) =>
    line.replace(/\[(.*?)\]\(.*?\)/g, '$1').replace(/\*|^#+ /g, ''),
  );
