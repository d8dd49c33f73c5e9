import type { RaftOptions } from '../../engine/raft';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { Checkbox, FieldGroup } from '../../ui';
import { NumberSetting } from './NumberSetting';

const BATCH = { min: 1, max: RUN_LIMITS.batch, factor: 1 };
const SNAPSHOT_INTERVAL_RANGE = { min: 0, max: RUN_LIMITS.snapshotEvery, factor: 1 };
const PRIORITY = { min: 0, max: RUN_LIMITS.priority, factor: 1 };

const SWITCHES = ['preVote', 'checkQuorum', 'stickyLeader', 'noop', 'conflictHint', 'pipeline'] as const;
/** The options that a run's settings omit when they're off, instead of storing false. */
const OPTIONAL_SWITCHES = ['heartbeatsWait', 'followerReads'] as const;

/** The protocol options, which apply at the play head as soon as they are changed. */
export function RaftOptionsPanel() {
  const store = useAppStore();
  const { common } = useTexts();
  const words = useTexts(DIALOG_TEXTS).options;
  const { servers } = store.frame();
  const options = useFrameSelector(optionsOf);
  const priorities = servers.map(({ id }) => priorityOf(options, id));
  const apply = (change: Partial<RaftOptions>) => {
    const next = { ...optionsOf(store.frame()), ...change };
    for (const name of OPTIONAL_SWITCHES) if (!next[name]) delete next[name];
    store.act({ type: 'setOptions', options: next });
  };
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      {[...SWITCHES, ...OPTIONAL_SWITCHES].map((name) => (
        <Checkbox
          key={name}
          label={words[name]}
          checked={options[name] === true}
          onChange={(on) => apply({ [name]: on })}
        >
          {words[`${name}Hint`]}
        </Checkbox>
      ))}
      <div className="field-grid">
        <NumberSetting
          label={words.batchMax}
          value={options.batchMax}
          range={BATCH}
          onChange={(batchMax) => apply({ batchMax })}
        />
        <NumberSetting
          label={words.snapshotEvery}
          unit={words.snapshotHint}
          value={options.snapshotEvery}
          range={SNAPSHOT_INTERVAL_RANGE}
          onChange={(snapshotEvery) => apply({ snapshotEvery })}
        />
      </div>
      <FieldGroup label={words.priorities}>
        <p>{words.prioritiesHint}</p>
        <div className="priorities">
          {servers.map(({ id }, i) => (
            <NumberSetting
              key={id}
              label={common.server(id)}
              value={priorities[i]}
              range={PRIORITY}
              onChange={(value) => apply({ priorities: compactPriorities(priorities.with(i, value)) })}
            />
          ))}
        </div>
      </FieldGroup>
    </div>
  );
}

const optionsOf = ({ options }: Frame) => options as RaftOptions;

const priorityOf = ({ priorities }: RaftOptions, id: number): number =>
  priorities.length === 0 ? 1 : (priorities[id - 1] ?? 0);

/** Returns an empty list if the priorities are all equal and above zero, since no server is preferred then. */
function compactPriorities(values: number[]): number[] {
  return values.every((value) => value === values[0] && value > 0) ? [] : values;
}
