/** Turns catalog text into regular expressions, for tests that don't know or care about some of its values. */

/** Stands for any number. NaN works because it survives arithmetic and formatting. */
export const ANY = Number.NaN;

/** Stands for any text, as do the placeholders in a chapter's captions. */
export const ANY_TEXT = '{any}';

/** The argument of a template. Every field that the test leaves out is `ANY`, which also counts as false. */
export function facts<Facts>(known: NoInfer<Partial<Facts>>): Facts {
  return new Proxy(known, { get: (_, field) => (field in known ? Reflect.get(known, field) : ANY) }) as Facts;
}

function sourceOf(text: string): string {
  return (
    text
      .replaceAll('**', '')
      .replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
      // The second alternative is `ANY` formatted as a duration.
      .replace(/\\\{\w+\\\}|NaN:NaN\smin/g, '(.+?)')
      .replaceAll('NaN', '(\\w+(?:[,.]\\d+)*)')
      // The picture drops the space where it wraps a line.
      .replace(/\s+/g, '\\s*')
  );
}

const anyOf = (texts: readonly string[]) => `(?:${texts.map(sourceOf).join('|')})`;

/** Matches text that contains one of these alternatives. Each wildcard becomes a capturing group. */
export const matching = (...texts: string[]) => new RegExp(anyOf(texts));
export const startingWith = (...texts: string[]) => new RegExp(`^${anyOf(texts)}`);
export const endingWith = (...texts: string[]) => new RegExp(`${anyOf(texts)}$`);
export const exactly = (...texts: string[]) => new RegExp(`^${anyOf(texts)}$`);

/** Matches text that contains all of these, with anything in between. */
export const inOrder = (...texts: string[]) => new RegExp(texts.map(sourceOf).join('[^]*'));
