/** Around the tour's sentences, which are in `stories/tour.ts`. */
export const tourTexts = {
  word: 'Your word',
  clickLeader: 'Click S1 to crash it.',
  drawCut: 'Draw the cut along the dots.',
  cutAgain: 'Once more: S2 and S3 on one side, the other three on the other.',
  breakIt: 'Break it yourself',
  play: 'Play by itself',
  pause: 'Pause',
  more: 'More',
  editScene: 'Edit this scene as text',
  present: 'Present',
  handout: 'Handout',
  embed: 'Embed',
  download: 'Video and slides',
};
