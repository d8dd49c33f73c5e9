/** Whether a newer version of the page has saved this. An older one, in another tab, leaves it as it is. */
export function isSavedByNewerVersion(saved: string | null, version: number): boolean {
  try {
    const found = JSON.parse(saved ?? 'null')?.version;
    return typeof found === 'number' && found > version;
  } catch {
    return false;
  }
}
