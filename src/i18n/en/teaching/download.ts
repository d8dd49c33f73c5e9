export const downloadTexts = {
  notLoaded: 'We couldn’t load this lesson.',
  retry: 'Try again',
  cancel: 'Cancel',
  notMade: 'We couldn’t create the file. Please try again.',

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
  fileMade: (name: string) => `${name} is in your downloads.`,
  picturesMade: 'The images are in your downloads.',
  filmMade: 'The video is in your downloads.',
  framesMade: (milliseconds: number) =>
    `This browser can’t encode video here, so we saved numbered frames instead, one for every ${milliseconds} ms.`,
  liveLink: 'Watch the animation in Raftarium',

  paper: 'For printing',
  wholeOnPaper: 'For printing, with all parts',
  handout: 'Handout',
  pdf: 'Slides as PDF',
  sheet: 'Exercise sheet',

  noPictures: 'None of these slides shows a cluster, so there’s nothing to draw.',
  diagram: 'Sequence diagram',
  steps: 'Steps',
  central: 'The central moment',
  keySteps: 'Key steps',
  range: 'A range of steps',
  firstStep: 'First step',
  lastStep: 'Last step',
  setup: 'The lines above the first caption',
  theme: 'Theme',
  themes: { auto: 'The reader’s theme (SVG only)', light: 'Light theme', dark: 'Dark theme' },
  previewAlt: 'One frame of the animation',
  formats: { animation: 'Animated SVG', picture: 'Strip (PNG)', gif: 'GIF', video: 'Video' },
  postAbout: (seconds: number, isClip: boolean) =>
    `The animation runs for ${seconds} seconds and needs no scripts. If a site refuses SVG, use the GIF or the video. The strip shows ${isClip ? 'all the key steps' : 'the same steps'} as still pictures.`,
  markdown: (folder: string | null) =>
    `Put the file ${folder === null ? 'next to your Markdown file' : `in ${folder}`}, and paste this line`,
  sitePath:
    'If your site is published under a path, such as /blog/, and the image doesn’t appear, start its URL with that path.',
  tooLong: (most: number) => `An animation can have up to ${most} steps. Choose a range of steps.`,
  tooManySlides: (most: number, count: number) =>
    `A PowerPoint file can have up to ${most} slides, and this one would have ${count}. Export one part at a time.`,
  altText: 'Alt text',
  altTextHint: 'For a site that asks for it separately',
};
