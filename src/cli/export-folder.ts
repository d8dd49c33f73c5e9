/** Writes an export into a folder without replacing anything that the user wrote or edited there. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { digestOf, EXPORT_RECORD, exportRecordOf, hasDigest } from '../engine/share/file-digest';
import { errorResult, isRecord, okResult, parseJson, type Result } from '../engine/utils';
import { editedFilesError } from './arguments';

/**
 * Writes all of the files or none.
 *
 * @param files the contents by path, with forward slashes
 */
export async function writeExport(
  folder: string,
  files: ReadonlyMap<string, Buffer | string>,
  isForced = false,
): Promise<Result<null>> {
  const read = (path: string) => (existsSync(join(folder, path)) ? readFileSync(join(folder, path)) : null);
  const saved = parseJson(String(read(EXPORT_RECORD) ?? '{}'));
  const record = isRecord(saved) ? saved : {};
  const edited = isRecord(saved) ? [] : [EXPORT_RECORD];
  for (const [path, bytes] of files) {
    const there = read(path);
    if (there && !(await hasDigest(there, record[path])) && !(await hasDigest(there, await digestOf(bytes))))
      edited.push(path);
  }
  if (edited.length > 0 && !isForced) return errorResult(editedFilesError(edited.map((path) => join(folder, path))));
  for (const [path, bytes] of [...files, [EXPORT_RECORD, await exportRecordOf(files, record)] as const]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
  return okResult(null);
}
