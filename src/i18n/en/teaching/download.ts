export const downloadTexts = {
  title: 'Download',
  titleOf: (title: string) => `Download “${title}”`,
  notLoaded: 'We couldn’t load this lesson.',
  retry: 'Try again',
  cancel: 'Cancel',
  notMade: 'We couldn’t create the file. Please try again.',

  slides: 'For slides',
  pictures: 'Images',
  film: 'Lecture video',
  frames: 'Video frames',
  speakerNotes: 'Speaker notes',
  allSteps: 'Include every step in PowerPoint',
  slidesAbout: (isWhole: boolean) =>
    `The PowerPoint file has ${isWhole ? 'every slide' : 'the key steps'}, with editable text. The reveal.js slides have live clusters.`,
  making: (done: number, count: number) => `Drawing ${done} of ${count}…`,
  filming: (percent: number) => `Recording… ${percent}%`,
  powerPointMade: 'The PowerPoint file is in your downloads.',
  slidesMade: 'The slides are in your downloads. Unzip them and open index.html.',
  slidesStill:
    'The slides are in your downloads, but with still images only. To get live clusters, download them from the website while you’re online.',
  hasNotes: 'Anyone who has the file can read the notes.',
  hasNoNotes: 'Notes aren’t included.',
  picturesMade: 'The images are in your downloads.',
  filmMade: 'The video is in your downloads.',
  framesMade: (milliseconds: number) =>
    `This browser can’t encode video here, so we saved numbered frames instead, one for every ${milliseconds} ms.`,
  liveLink: 'Watch the animation in Raftarium',

  paper: 'For printing',
  handout: 'Handout',
  pdf: 'Slides as PDF',
  sheet: 'Exercise sheet',

  post: 'For a post',
  part: 'Part',
  steps: 'Steps',
  central: 'The central moment',
  keySteps: 'Key steps',
  range: 'A range of steps',
  firstStep: 'First step',
  lastStep: 'Last step',
  formats: { picture: 'Image', gif: 'GIF', video: 'Video' },
  postAbout: (seconds: number, isClip: boolean) =>
    `The GIF and video run for ${seconds} seconds, and the image shows ${isClip ? 'all the key steps' : 'the same steps'}. Use them on sites that don’t run scripts, like Medium or GitHub.`,
  altText: 'Alt text',
  altTextHint: 'Paste this into your post along with the file',
};
