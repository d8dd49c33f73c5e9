/** The custom element, which has no other texts and loads none. */
export const customElementTexts = {
  noAnswer: (address: string) =>
    `Raftarium does not answer at ${address}. “base” must name the folder of embed.html, and end with a slash.`,
};
