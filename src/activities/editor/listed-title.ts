/** What a list calls a scenario, going by its text alone. */

export const headingOf = (text: string) => /^\s*[#＃]+(.*\S)/m.exec(text)?.[1];

const MAX_TITLE = 60;

/** The text's heading, or else its first caption or its first few lines. A long one is cut between words. */
export function titleOf(text: string): string {
  const firstLines = text.trim().split(/\s*\n\s*/, 3);
  const title = (headingOf(text) ?? /^\s*[>＞](.*\S)/m.exec(text)?.[1] ?? firstLines.join(' / ')).trim();
  if (title.length <= MAX_TITLE) return title;
  const start = [...title].slice(0, MAX_TITLE).join('');
  return `${start.replace(/\s+\w*$/, '')}…`;
}
