/** When an exercise hides keys, each entry is drawn as the word for its value, so entries need distinct values. */
import type { Operation } from '../../engine/cluster-model';
import type { AnyRun, RecordedAction, Run } from '../../engine/sim';

const known = new WeakMap<AnyRun, AnyRun>();

/** Returns the same run, but with fresh values for repeated writes and for initial logs that have no commands. */
export function withDistinctValues(run: AnyRun): AnyRun {
  const changed = known.get(run) ?? renumbered(run as Run);
  known.set(run, changed);
  return changed;
}

export const requestsIn = ({ actions }: AnyRun): Operation[] =>
  actions.flatMap(({ action }) => (action.type === 'clientRequest' ? (action.operation as Operation) : []));

/** Whether the run's value is a number that clients increment, instead of a word. */
export const isCounter = (run: AnyRun): boolean => requestsIn(run).some(({ type }) => type === 'inc');

const writtenBy = ({ action }: RecordedAction) =>
  action.type === 'clientRequest' && action.operation.type === 'put' ? action.operation.value : null;

function renumbered(run: Run): Run {
  const written = run.actions.map(writtenBy);
  let last = 0;
  const freshWrite = (key: string): Operation => {
    do last++;
    while (written.includes(String(last)));
    return { type: 'put', key, value: String(last) };
  };
  const ofTable: Record<string, Operation> = {};
  const commandOf = (term: number, i: number) => {
    ofTable[`${i} ${term}`] ??= freshWrite('x');
    return ofTable[`${i} ${term}`];
  };
  const initial = run.config.initial?.map((state) => ({
    ...state,
    commands: state.commands ?? state.log.map(commandOf),
  }));
  const actions = run.actions.map(({ action, ...recorded }, i) => {
    const isRepeated = action.type === 'clientRequest' && written[i] !== null && written.indexOf(written[i]) < i;
    return { ...recorded, action: isRepeated ? { ...action, operation: freshWrite(action.operation.key) } : action };
  });
  return last === 0 ? run : { ...run, actions, config: { ...run.config, initial: initial ?? null } };
}
