type Backup = Readonly<Record<string, unknown>>;

/** Version 1 has no lectures, branches, or replaced code, and its earliest files hold only the challenges. */
export const upgradeBackup = (file: Backup): Backup =>
  file.version === 1 ? { practice: {}, examples: [], replaced: {}, lectures: [], branches: [], ...file } : file;
