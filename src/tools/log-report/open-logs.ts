/**
 * Opens log files as a report. A single file with one Raft group may also be opened on the stage, behind the report.
 */
import { explainEmptyReport } from '../../diagnose/logs';
import type { AppStore } from '../../store';
import { readLogFiles, showFindingOnStage } from './read-logs';

/** Whether the files were opened as a report, or null if they turn out to be a recording. */
export async function openLogFiles(store: AppStore, files: readonly File[]): Promise<boolean | null> {
  const report = await readLogFiles(store, files);
  if (report === null) return false;
  const [group] = report.groups;
  if (group === undefined) {
    const { name, kind } = explainEmptyReport(report.files);
    if (kind.type === 'recording') return null;
    if (!report.findings.some(({ type }) => type === 'warning')) {
      store.notify({ type: 'noLog', name, what: kind });
      return false;
    }
  } else if (report.files.length === 1) {
    if (group.program === 'trace') return null;
    const spot = report.findings.find(({ type }) => type !== 'warning') ?? group.leaderships[0];
    if (report.groups.length === 1 && spot !== undefined) showFindingOnStage(store, group, spot, files[0].name, true);
  }
  store.showReport({ report, files, isOpen: true });
  return true;
}
