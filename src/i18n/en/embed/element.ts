/** The custom element, which has no other texts and loads none. */
export const customElementTexts = {
  noAnswer: (address: string) =>
    `Raftarium isn’t responding at ${address}. Set “base” to the folder that contains embed.html, including the trailing slash.`,
};
