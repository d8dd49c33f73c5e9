/** The custom element's only text. It's bundled, because the element doesn't load any others. */
export const customElementTexts = {
  noAnswer: (address: string) =>
    `Raftarium isn’t responding at ${address}. Set “base” to the folder that contains embed.html.`,
};
