const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/g;

/**
 * The direction of most of a text's letters. `dir="auto"` goes by the first letter, which is wrong for a Hebrew or
 * Arabic caption that begins with a server's name.
 */
export const directionOf = (text: string): 'ltr' | 'rtl' =>
  2 * (text.match(RIGHT_TO_LEFT)?.length ?? 0) > (text.match(/\p{L}(?!\d)/gu)?.length ?? 0) ? 'rtl' : 'ltr';

/** Keeps a right-to-left name from reordering the text around it. The last mark does that even if the name wraps. */
export const isolated = (name: string): string => (name.match(RIGHT_TO_LEFT) ? `\u2068${name}\u2069\u200e` : name);
