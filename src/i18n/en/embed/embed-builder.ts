/** The embed builder: what to show, how, and the code to paste. */
export const embedBuilderTexts = {
  title: 'Put Raft in your blog post',
  figure: {
    source: 'Start with',
    sources: { live: 'A live cluster', sites: 'Data centers', part: 'A part of the course', own: 'Your own scenario' },
    lastRun: 'Make a figure of your sandbox run',
    retry: 'The course didn’t load. Try again',
    aboutLive:
      'Readers can partition the network to get two leaders, and then write to both. The code starts S1 as the leader and gives S4 a short timeout, so that the second election is quick.',
    liveStandIn: 'Images and slides can’t be live, so these come from the course’s story about a partition.',
    sitesStory: (home: string, near: string, far: string) =>
      `> ${home} doesn’t have a majority by itself, so S1 waits for ${near}, the nearest site.
write x=1 at S1
> With ${near} down, S1 has to wait for ${far}, which is much farther away.
crash ${near}
write x=2 at S1`,
    article: 'See an example post',
    first: `servers 3
elect S1
write x←1 at S1
S1 sends heartbeats

> Three servers agree that x is 1.
> A majority is enough to commit entry 2.
write x←2 at S1, only to S2

button "Crash the leader": crash leader`,
    edit: 'Change it in the editor',
  },
  frameTitle: 'Embed Raft with an iframe',
  about:
    'An iframe does what a figure can’t. It shows other protocols, exercises, and a run’s exact timing, and your page can control it through an API.',
  toFigure: 'Make a figure of this instead',
  what: 'Content',
  content: 'Show',
  contents: {
    fresh: 'A new cluster',
    scenario: 'A scenario',
    story: 'A tour or chapter',
    challenge: 'A prediction',
    link: 'My own run',
  },
  scenario: 'Scenario',
  story: 'Tour or chapter',
  challenge: 'Prediction',
  variant: 'Variant',
  part: 'Part',
  allParts: 'All parts',
  startStep: 'Starts at',
  link: 'Link',
  linkHint: 'Choose “Copy link” in the sandbox and paste it here. You can also paste a scenario.',
  linkFault: 'That isn’t a link to a run. Use “Copy link” in the sandbox to get one.',
  notes: 'Include my notes',
  notesHint: 'Notes appear in the presenter window. Anyone who can open your page can read them.',
  servers: 'Servers',
  seed: 'Seed',
  seedHint: 'random for each reader',
  seedFixed: 'the same for every reader',
  instant: 'Start time',
  ms: 'ms',
  take: 'Start from this point in the preview',
  looks: 'Appearance',
  width: 'Width',
  height: 'Height',
  px: 'px',
  theme: 'Theme',
  themes: { auto: 'Same as the page', light: 'Light', dark: 'Dark', projector: 'Projector' },
  systemTheme: 'Reader’s setting',
  frameTheme:
    'An iframe can’t detect your page’s colors, so it may appear dark on a light page. Choose a theme, or use the custom element, which matches your page.',
  numberFault: (min: number, max: number) => `Enter a number from ${min} to ${max}.`,
  preview: 'Preview',
  previewSize: (width: number, height: number) => `${width} × ${height} px`,
  caption: 'Caption',
  captionOf: (protocol: string) => `A running ${protocol} cluster.`,
  captionChallenge: 'What will these servers do next?',
  code: 'Code to paste',
  files: {
    address: 'URL of the files on your site',
    download: 'Download the files',
    usual: 'Leave this empty to load the files from this site.',
    local:
      'For now, the code loads the files from this computer. Before you publish, upload them to your site and enter their URL.',
    own: 'The code will load the files from this folder.',
    making: 'Zipping the files…',
    saved: 'Saved. Unzip the download and upload the “raftarium” folder to your site.',
    failed: 'We couldn’t fetch the files. Check your connection and try again.',
  },
  kinds: {
    iframe: 'iframe',
    element: 'Custom element',
    react: 'React',
    reveal: 'reveal.js',
  },
  hints: {
    iframe: 'Works anywhere you can paste HTML.',
    element:
      'Matches your page’s theme and loads when it’s needed. Your scripts can call its methods and listen to its events.',
    react: 'Install the package from its repository first. It supports React 18 and 19, including server rendering.',
    reveal: 'Plays while its slide is showing. Include the script to step through it with a clicker.',
  },
};
