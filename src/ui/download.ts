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

/** Like `downloadBlob`, but turns any title into a safe file name and adds the extension `ending`. */
export const downloadBlobWithSafeName = (blob: Blob, name: string, ending: string): void =>
  downloadBlob(blob, `${name.replaceAll(/[\s\\/:*?"<>|.]+/g, '-').replaceAll(/^-|-$/g, '') || 'lecture'}.${ending}`);
