/** Opens files and text that were chosen, dropped or pasted. */
import { FILE_SNIFF_LENGTH, looksLikeRecording, stripCodeFences } from '../../diagnose/recordings';
import { decodeFile, decoderFor } from '../../engine/share/decode-text';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { jsonDamageOf } from '../../engine/share/text-damage';
import type { AppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { preloadForAddress } from '../../store/loading/preload-for-address';
import { editorAddress } from '../../store/route';
import { loadLogReport } from '../log-report/load-report';
import type { DroppedData } from './buffer-early-drops';

/** The dropped files, including those in dropped folders, which are named by their paths. */
export async function droppedFiles({ files, entries }: DroppedData): Promise<readonly File[]> {
  return entries.some(({ isDirectory }) => isDirectory) ? (await Promise.all(entries.map(filesIn))).flat() : files;
}

async function filesIn(entry: FileSystemEntry): Promise<File[]> {
  // Skip hidden files, such as .DS_Store.
  if (entry.name.startsWith('.')) return [];
  if (entry.isFile) {
    const file = await new Promise<File>((done, fail) => (entry as FileSystemFileEntry).file(done, fail));
    return [new File([file], entry.fullPath.replace(/^\//, ''))];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const inside: FileSystemEntry[] = [];
  for (;;) {
    // Chrome returns at most a hundred entries per call.
    const some = await new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
    if (some.length === 0) break;
    inside.push(...some);
  }
  return (await Promise.all(inside.map(filesIn))).flat();
}

/** Opens several log files together, or else the first file. Returns whether something was opened. */
export async function openFiles(store: AppStore, given: readonly File[]): Promise<boolean> {
  const files = await Promise.all(given.map(unfenced));
  const [file, another] = files;
  if (file === undefined) return false;
  const heads = await Promise.all(files.map(headOf));
  const link = linkOfTrace(heads[0]);
  if (link !== null) return store.importRun(link, file.name);
  const asScenario = another === undefined ? await openScenarioFile(store, file, heads[0]) : null;
  if (asScenario !== null) return asScenario;
  // Next to a log, a short file is a log too, unless the folder also holds runs, recordings, or scenarios.
  const areAllLogs = heads.some(mayBeLog) && !heads.some(isRunOrRecording) && !files.some(isNamedAsScenario);
  const logs = files.filter((_, i) => (areAllLogs ? heads[i] !== '' : mayBeLog(heads[i])));
  const isReport = areAllLogs || logs.length > 1 || another === undefined ? await openReport(store, logs) : null;
  if (isReport !== null) return isReport;
  const isOpen = await openFile(store, file, heads[0]);
  if (isOpen && another !== undefined) store.notify({ type: 'oneFile', name: file.name });
  return isOpen;
}

/** The most characters that the editor is given. It says which line goes past the scenario's own, lower limit. */
const SCENARIO_TEXT_MOST = 100_000;

const isNamedAsScenario = ({ name }: File): boolean => /\.raft$/i.test(name);

function refuse(store: AppStore, { name }: File, code: 'notText' | 'longScenario'): false {
  store.notify({ type: 'notOpened', name, part: 'run', error: { code, detail: '' } });
  return false;
}

/** Whether the file was opened as a scenario, or null if it isn't one or can't be read. */
async function openScenarioFile(store: AppStore, file: File, head: string): Promise<boolean | null> {
  if (!isNamedAsScenario(file) && !(await isScenario(head))) return null;
  const read = await textOfScenarioFile(file, head);
  if ('fault' in read) return read.fault === 'unreadable' ? null : refuse(store, file, read.fault);
  navigate(editorAddress(read.text));
  return true;
}

type FileText<Fault = never> =
  { readonly text: string } | { readonly fault: 'longScenario' | 'unreadable' | 'notText' | Fault };

async function textOfScenarioFile(file: File, head: string): Promise<FileText> {
  if (file.size > FILE_SNIFF_LENGTH || head.length > SCENARIO_TEXT_MOST) return { fault: 'longScenario' };
  const text = await decodeFile(file).catch(() => undefined);
  return typeof text === 'string' ? { text } : { fault: text === null ? 'notText' : 'unreadable' };
}

/** Reads a file that has to be a scenario. It may have errors, which the editor explains. */
export async function readScenarioFile(given: File): Promise<FileText<'empty' | 'json' | 'notScenario'>> {
  const file = await unfenced(given);
  const head = await headOf(file);
  if (/^\s*\{/.test(head)) return { fault: 'json' };
  const read = await textOfScenarioFile(file, head);
  if ('fault' in read) return read;
  if (read.text.trim() === '') return { fault: 'empty' };
  if (isNamedAsScenario(file)) return read;
  const { beginsAsScenario } = await import('../../engine/scenario-text');
  return beginsAsScenario(read.text) ? read : { fault: 'notScenario' };
}

/** Whether the text is a scenario or a table of logs, even one with errors. */
async function isScenario(text: string): Promise<boolean> {
  if (text.length > SCENARIO_TEXT_MOST || /^\s*\{|^\S*$/.test(text)) return false;
  return (await import('../../engine/scenario-text').catch(() => null))?.beginsAsScenario(text) === true;
}

/** Opens the editor if the text is a scenario. Returns whether it is. */
export async function openScenario(text: string): Promise<boolean> {
  const isOne = await isScenario(text);
  if (isOne) navigate(editorAddress(text));
  return isOne;
}

/** Whether the files were opened as logs, or null if the caller should try to open them another way. */
async function openReport(store: AppStore, files: readonly File[]): Promise<boolean | null> {
  if (files.length === 0) return null;
  const opening = await loadLogReport().catch(() => null);
  return (await opening?.openLogFiles(store, files)) ?? null;
}

/** The file without the Markdown code fence that a chat may put around its text. */
async function unfenced(file: File): Promise<File> {
  const isFenced = (await headOf(file.slice(0, 200))).trimStart().startsWith('```');
  const text = isFenced ? await decodeFile(file) : null;
  return text === null ? file : new File([stripCodeFences(text).trimStart()], file.name);
}

/** The beginning of a file, which tells what kind it is even if some of its bytes aren't text. */
async function headOf(file: Blob): Promise<string> {
  const bytes = new Uint8Array(
    await file
      .slice(0, FILE_SNIFF_LENGTH)
      .arrayBuffer()
      .catch(() => new ArrayBuffer(0)),
  );
  return decoderFor(bytes).decode(bytes);
}

/**
 * Whether a file that starts like this could be a log, or an archive that contains logs. That rules out runs (JSON with
 * a version), links, and recordings.
 */
function mayBeLog(head: string): boolean {
  if (head.startsWith('PK') || head.startsWith('\u001f')) return true;
  // A log usually has several lines, but an export may be a single long line, and a panic a short one.
  return !isRunOrRecording(head) && /\S[^\r\n]*[\r\n]\s*\S|^\s*\[|^\s*\S[\s\S]{999}|\b(?:panic|fatal)/i.test(head);
}

const isRunOrRecording = (head: string): boolean =>
  /^\s*\{\s*"version"|^\s*\S*#\w+=|^\s*run=/.test(head) || jsonDamageOf(head) !== null || looksLikeRecording(head);

/** The URL hash of the run that a non-Raft protocol's trace names, or null for any other file. */
export function linkOfTrace(head: string): string | null {
  const trace = /^\s*\{"v":"protocol-trace\/1".*?"protocol":"([\w-]+)".*?"run":"([\w-]+)"/.exec(head);
  return trace === null ? null : `#protocol=${trace[1]}&run=${trace[2]}`;
}

/** Opens a run or recording, or shows a notice with the error. Returns whether it was opened. */
async function openFile(store: AppStore, file: File, head: string): Promise<boolean> {
  const recorded = await openRecorded(store, head, file, file.name);
  if (recorded !== null) return recorded;
  // A UTF-16 code unit takes at most three bytes in UTF-8, so a larger file must be over the limit and isn't read.
  if (file.size > 3 * RUN_LIMITS.json) return store.importRun('x'.repeat(RUN_LIMITS.json + 1), file.name);
  const text = await decodeFile(file).catch(() => undefined);
  if (text === null) return refuse(store, file, 'notText');
  return store.importRun(text === undefined ? null : await readable(text), file.name);
}

/** Like `openFiles`, but for pasted text, which is treated as a file without a name. */
export async function openPastedText(store: AppStore, given: string): Promise<boolean> {
  const text = stripCodeFences(given);
  const head = text.slice(0, FILE_SNIFF_LENGTH);
  const link = linkOfTrace(head);
  if (link !== null) return store.importRun(link, null);
  if (await openScenario(text)) return true;
  const isReport = mayBeLog(head) ? await openReport(store, [new File([text], '')]) : null;
  if (isReport !== null) return isReport;
  const recorded = await openRecorded(store, head, new Blob([text]), null);
  if (recorded !== null) return recorded;
  return store.importRun(await readable(text), null);
}

/** Returns the text once whatever it refers to has loaded, or null if that fails. */
const readable = async (text: string): Promise<string | null> => ((await preloadForAddress(text)) ? text : null);

/**
 * Opens a recording and returns whether that worked, or null if the file isn't one. The importer loads on first use.
 */
async function openRecorded(store: AppStore, head: string, file: Blob, name: string | null): Promise<boolean | null> {
  if (!looksLikeRecording(head)) return null;
  const importing = await import('./import-recording').catch(() => null);
  if (importing !== null) return importing.importRecording(store, file, name);
  store.notify({ type: 'notRecorded', name, problem: 'unreadable' });
  return false;
}
