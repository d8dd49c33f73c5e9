/** The page that lists the reader's scenarios. */
export const scenarioListTexts = {
  title: 'My scenarios',
  about: 'Act out a story on a cluster and caption it. You can then present it, share it, or put it in a page.',
  blank: {
    label: (servers: number) => `New with ${servers} servers`,
    line: (servers: number) => `servers ${servers}`,
  },
  open: 'Open a file',
  examples: 'Examples',
  lecture: 'Make a lecture',
  aboutExamples: 'Change an example, and your copy is saved on this page.',
  storage: 'Your scenarios are stored only in this browser, which may delete them. Save a backup to keep them.',
  fromBackup: (title: string) => `${title} (from a backup)`,
  more: (title: string) => `More for “${title}”`,
  rename: 'Rename',
  titleField: 'Title',
  duplicate: 'Duplicate',
  save: 'Save as a file',
  remove: 'Delete',
  removed: (title: string) => `Deleted “${title}”.`,
  stillIn: (lectures: readonly string[]) =>
    lectures.length === 1
      ? `The lecture “${lectures[0]}” keeps its own copy.`
      : `The ${lectures.length} lectures that have it keep their own copies.`,
  undo: 'Undo',
  trash: {
    title: (count: number) => `Recently deleted (${count})`,
    about: (days: number) =>
      `You can restore a scenario for ${days} days after you delete it. Backups leave these out.`,
    daysLeft: (days: number) => `${days} ${days === 1 ? 'day' : 'days'} left`,
    noRoom: 'The browser couldn’t store it, so you can restore it only until you close or reload this page.',
    restore: 'Restore',
    restoreOf: (title: string) => `Restore “${title}”`,
    more: (title: string) => `More for the deleted “${title}”`,
    erase: 'Delete permanently',
  },
  notOpened: (name: string, reason: string) => `Couldn’t open “${name}”. ${reason}`,
  fileFaults: {
    unreadable: 'The browser can’t read it. Check that it’s still there, and try again.',
    notText: 'It isn’t UTF-8 text. Save it as UTF-8 and try again.',
    longScenario: 'It’s too long for a scenario. Split it into several files.',
    empty: 'It’s empty.',
    json: 'It’s JSON, and a scenario is plain text. Open a lecture on the Teach page, a run in the sandbox, or a backup with “Open backup” below.',
    notScenario: 'It doesn’t look like a scenario, which begins with a line such as “servers 3” or “S1: 1 1 2”.',
  },
};
