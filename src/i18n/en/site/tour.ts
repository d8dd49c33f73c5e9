/** Around the sentences of a tour, a chapter or a lesson. */
export const tourTexts = {
  word: 'Your word',
  clickToCrash: (server: string) => `Click ${server} to crash it.`,
  drawCut: 'Draw the cut along the dots.',
  cutAgain: (sides: readonly string[]) => `Once more: cut ${sides.join(' from ')}.`,
  breakIt: 'Break it yourself',
  play: 'Play by itself',
  pause: 'Pause',
  more: 'More',
  makeItYours: 'Make it yours',
  chapter: (title: string) => `More on this: ${title}`,
  startAgain: 'Start again',
  backToStory: 'Back to the story',
  present: 'Present',
  handout: 'Handout',
  embed: 'Embed',
  download: 'Video and slides',
};
