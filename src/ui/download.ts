/** Makes the browser download a file. */
export function downloadBlob(blob: Blob, name: string): void {
  const address = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  // Revoked later, because the browser may still be reading it.
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

/** Like `downloadBlob`, but turns any title into a safe file name with the extension `ending`, and returns that name. */
export function downloadBlobWithSafeName(blob: Blob, title: string, ending: string): string {
  const name = `${title.replaceAll(/[\s\\/:*?"<>|.]+/g, '-').replaceAll(/^-|-$/g, '') || 'lecture'}.${ending}`;
  downloadBlob(blob, name);
  return name;
}
