import { parseScenarioName } from '../../engine/protocols/scenario-name';
import { formatLinkTime } from '../../engine/share/link-time-format';
import type { AnyRun, Microseconds } from '../../engine/sim';
import type { SideView, SwitchedRule } from '../app-state';
import type { LinkCodec } from '../link-codec-type';

interface AddressOptions {
  readonly group?: number;
  readonly sideView?: SideView | null;
  /** The ID of the line to highlight in the Algorithm pane. */
  readonly line?: string | null;
  /** The open drawers, the chosen layout, and `safety` for that panel. */
  readonly shown?: readonly string[];
  readonly scenario?: string | null;
  /** The rule that's switched in the run beside this one. */
  readonly compare?: SwitchedRule;
}

/** Builds the URL hash for a moment in a run. A non-Raft scenario is identified by its name alone. */
export function serializeAddress(
  run: AnyRun,
  time: Microseconds | null,
  { encodeRun }: Pick<LinkCodec, 'encodeRun'>,
  { group = 1, sideView = null, line = null, shown = [], scenario = null, compare }: AddressOptions = {},
): string {
  const view = sideView === null ? '' : `&view=${sideView}${line === null ? '' : `&line=${line}`}`;
  const luck = compare?.luck === undefined ? '' : `&luck=${compare.luck}`;
  const show = shown.length === 0 ? '' : `&show=${shown.join()}`;
  const beside = (compare === undefined ? view : `&compare=${compare.rule}${luck}`) + show;
  const at = time === null ? '' : `&t=${formatLinkTime(time)}`;
  if (run.protocol !== undefined && scenario !== null)
    return `#protocol=${run.protocol}&scenario=${parseScenarioName(scenario).scenario}${at}${beside}`;
  const name = scenario === null ? '' : `&scenario=${scenario}`;
  const protocol = run.protocol === undefined ? '' : `protocol=${run.protocol}&`;
  const ofGroup = group > 1 ? `&g=${group}` : '';
  return `#${protocol}run=${encodeRun(run)}${at}${name}${ofGroup}${beside}`;
}
