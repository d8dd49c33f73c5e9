type Backup = Readonly<Record<string, unknown>>;

/** Version 1 has no lectures, branches, or replaced code, and its earliest files hold only the challenges. */
const fromVersion1 = (file: Backup): Backup =>
  file.version === 1
    ? { practice: {}, examples: [], replaced: {}, lectures: [], branches: [], ...file, version: 2 }
    : file;

/** Version 2 has no breakpoints. */
const fromVersion2 = (file: Backup): Backup => (file.version === 2 ? { ...file, breakpoints: null, version: 3 } : file);

export const upgradeBackup = (file: Backup): Backup => fromVersion2(fromVersion1(file));
