/** What a list calls a scenario, going by its text alone. */

export const headingOf = (text: string) => /^\s*[#＃]+(.*\S)/m.exec(text)?.[1];

/** The text's heading, or else its first caption or its first few lines. */
export function titleOf(text: string): string {
  const firstLines = () =>
    text
      .trim()
      .split(/\s*\n\s*/, 3)
      .join(' / ');
  return (headingOf(text) ?? /^\s*[>＞](.*\S)/m.exec(text)?.[1] ?? firstLines()).trim();
}

const START_LENGTH = 38;
const END_LENGTH = 22;

/** Cuts the middle out of a long title, between words if it can, because versions tend to differ at the end. */
export function shortened(title: string): string {
  const characters = [...title];
  if (characters.length <= START_LENGTH + END_LENGTH) return title;
  const start = characters
    .slice(0, START_LENGTH)
    .join('')
    .replace(/\s+\w*$/, '');
  const end = characters
    .slice(-END_LENGTH)
    .join('')
    .replace(/^\w*\s+/, '');
  return `${start} … ${end}`;
}
