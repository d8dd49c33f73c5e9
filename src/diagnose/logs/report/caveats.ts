import { groupBy } from '../../../engine/utils';
import { isMitLabRecording, type RecordingDecodeResult, type ServerStatePatch } from '../../recordings';
import type { ParsedLogFile } from '../parse/log-reader';
import type { LogReport } from './build-report';
import { detectFileKind, type UnsupportedFileKind } from './unsupported-files';

export type ReportCaveat =
  | { readonly type: 'runs'; readonly count: number; readonly isRecording: boolean }
  | { readonly type: 'mixed'; readonly term: number; readonly servers: readonly string[] }
  | { readonly type: 'severalGroups'; readonly server: string }
  | { readonly type: 'groups' | 'unusedGroups'; readonly names: readonly string[] }
  | { readonly type: 'unusedLines'; readonly file: string; readonly lines: readonly number[] }
  | { readonly type: 'silent' | 'unnamed' | 'ledAlone'; readonly servers: readonly string[] }
  | {
      readonly type:
        | 'mixedLines'
        | 'clocks'
        | 'oneWriter'
        | 'noYear'
        | 'noDate'
        | 'noTimes'
        | 'noTerms'
        | 'electionsOnly'
        | 'noLeader'
        | 'lacksLines';
    }
  | { readonly type: 'noEntries'; readonly isLab: boolean }
  | { readonly type: 'passedOver'; readonly lines: number }
  | { readonly type: 'noRaft'; readonly files: readonly string[] }
  | { readonly type: 'unread'; readonly file: string; readonly why: UnsupportedFileKind };

const isRead = ({ raftLines, recorded }: ParsedLogFile): boolean =>
  raftLines > 0 || (recorded?.runs.some(({ ok }) => ok) ?? false);

/** Whether the run mentions any entries. A run that can't be read is assumed to have some. */
function holdsEntries(run: RecordingDecodeResult): boolean {
  if (!run.ok) return true;
  const { initial, steps } = run.recording;
  const isFilled = (patch: ServerStatePatch | null): boolean => (patch?.log?.index ?? 0) > 0;
  return (
    initial.some(isFilled) || steps.some(({ items }) => items.some((item) => 'patch' in item && isFilled(item.patch)))
  );
}

export function reportCaveats(report: LogReport): ReportCaveat[] {
  const { groups, findings, files, silent, unnamed, ledAlone, isMixed, assumesOneWriter, lacks, first } = report;
  if (groups.length === 0) return unreadFileCaveats(files);
  const remarks: ReportCaveat[] = [];
  for (const { runs, program, unclear, inSeveralGroups } of groups) {
    if (unclear.length > 0) remarks.push({ type: 'mixed', ...unclear[0] });
    else if (inSeveralGroups !== null) remarks.push({ type: 'severalGroups', server: inSeveralGroups });
    if (runs > 1) remarks.push({ type: 'runs', count: runs, isRecording: program === 'trace' });
  }
  if (groups.length > 1) remarks.push({ type: 'groups', names: groups.map(({ name, program }) => name ?? program) });
  const reported = new Set([null, ...groups.map(({ name }) => name)]);
  const names = [...new Set(report.unused.flatMap(({ group }) => (reported.has(group) ? [] : `${group}`)))];
  if (names.length > 0) remarks.push({ type: 'unusedGroups', names });
  const strays = report.unused.filter(({ group }) => reported.has(group));
  for (const [file, events] of groupBy(strays, ({ file }) => file))
    remarks.push({ type: 'unusedLines', file: files[file].name, lines: [...new Set(events.map(({ line }) => line))] });
  if (silent.length > 0) remarks.push({ type: 'silent', servers: silent });
  if (unnamed.length > 0) remarks.push({ type: 'unnamed', servers: unnamed });
  if (ledAlone.length > 0) remarks.push({ type: 'ledAlone', servers: ledAlone });
  if (findings.some(({ type }) => type === 'clock')) remarks.push({ type: 'clocks' });
  if (isMixed) remarks.push({ type: 'mixedLines' });
  if (assumesOneWriter) remarks.push({ type: 'oneWriter' });
  const isRecorded = files.some(({ recorded }) => recorded !== null);
  if (!isRecorded) {
    if (first === null) remarks.push({ type: 'noTimes' });
    else if (lacks !== 'nothing') remarks.push({ type: lacks === 'year' ? 'noYear' : 'noDate' });
    if (groups.some(({ isCounted }) => isCounted)) remarks.push({ type: 'noTerms' });
    if (groups.some(({ leaderships, elections }) => leaderships.length + elections > 0))
      remarks.push({ type: 'electionsOnly' });
  }
  const recorded = files.flatMap((file) => file.recorded?.runs ?? []);
  const recordings = groups.filter(({ program }) => program === 'trace');
  const isLed = recordings.some(({ leaderships }) => leaderships.length > 0);
  if (recordings.length > 0 && !isLed) remarks.push({ type: 'noLeader' });
  if (isLed && !recorded.some(holdsEntries))
    remarks.push({ type: 'noEntries', isLab: recorded.some((run) => run.ok && isMitLabRecording(run.recording)) });
  if (recorded.some((run) => run.ok && !run.recording.isWhole)) remarks.push({ type: 'lacksLines' });
  const skipped = files.reduce((sum, { recorded }) => sum + (recorded?.skipped ?? 0), 0);
  if (skipped > 0) remarks.push({ type: 'passedOver', lines: skipped });
  return [...remarks, ...unreadFileCaveats(files.filter((file) => file.unread !== null || !isRead(file)))];
}

function unreadFileCaveats(unread: readonly ParsedLogFile[]): ReportCaveat[] {
  const remarks: ReportCaveat[] = [];
  const silentFiles = unread.filter((file) => detectFileKind(file).type === 'noRaft');
  if (silentFiles.length > 0) remarks.push({ type: 'noRaft', files: silentFiles.map(({ name }) => name) });
  for (const file of unread.filter((one) => !silentFiles.includes(one))) {
    remarks.push({ type: 'unread', file: file.name, why: detectFileKind(file) });
  }
  return remarks;
}
