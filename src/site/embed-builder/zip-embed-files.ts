import { EMBED_FILES, EMBED_INDEX_PAGE } from '../../engine/share/embed-files';
import { EXPORT_RECORD, exportRecordOf } from '../../engine/share/file-digest';
import { type ZipEntry, zipFiles } from '../../engine/share/zip';

async function bytesOf(name: string): Promise<Uint8Array> {
  const response = await fetch(name);
  if (!response.ok) throw new Error(`${name} is missing.`);
  return new Uint8Array(await response.arrayBuffer());
}

/** The folder that `raftarium export --embed` writes, with the record that lets that command update it. */
export async function zipEmbedFiles(): Promise<Blob> {
  const names: string[] = [...EMBED_FILES, ...JSON.parse(new TextDecoder().decode(await bytesOf('embed-files.json')))];
  const files = await Promise.all(names.map(async (name): Promise<ZipEntry> => [name, await bytesOf(name)]));
  files.push(['index.html', EMBED_INDEX_PAGE]);
  // Browsers compute digests only on localhost and with HTTPS.
  if (isSecureContext) files.push([EXPORT_RECORD, await exportRecordOf(files)]);
  const zip = zipFiles(files.map(([name, content]) => [`raftarium/${name}`, content]));
  return new Blob([zip as BlobPart], { type: 'application/zip' });
}
