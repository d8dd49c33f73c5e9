import { range } from 'd3';
import { isOptionOn, type OnOffOption, withOption } from '../../engine/protocols/raft/effective-options';
import { priorityOf, type RaftOptions } from '../../engine/raft';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { Checkbox, FieldGroup } from '../../ui';
import { NumberSetting } from './NumberSetting';

const BATCH = { min: 1, max: RUN_LIMITS.batch, factor: 1 };
const SNAPSHOT_INTERVAL_RANGE = { min: 0, max: RUN_LIMITS.snapshotEvery, factor: 1 };
const PRIORITY = { min: 0, max: RUN_LIMITS.priority, factor: 1 };

/** The interval that checking Snapshots starts with. It's short, so that a few writes show the effect. */
const SNAPSHOT_EVERY = 3;

/** The options at the play head, and a function that changes some of them from there on. */
function useOptions() {
  const store = useAppStore();
  const apply = (change: Partial<RaftOptions>) =>
    store.act({ type: 'setOptions', options: { ...optionsOf(store.frame()), ...change } });
  return [useFrameSelector(optionsOf), apply] as const;
}

export function OptionSwitch({ name }: { readonly name: OnOffOption }) {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).options;
  return (
    <Checkbox
      label={words[name]}
      checked={isOptionOn(useFrameSelector(optionsOf), name)}
      onChange={(on) => store.act({ type: 'setOptions', options: withOption(optionsOf(store.frame()), name, on) })}
    >
      {words[`${name}Hint`]}
    </Checkbox>
  );
}

export function SnapshotOption() {
  const words = useTexts(DIALOG_TEXTS).options;
  const [{ snapshotEvery }, apply] = useOptions();
  return (
    <>
      <Checkbox
        label={words.snapshots}
        checked={snapshotEvery > 0}
        onChange={(on) => apply({ snapshotEvery: on ? SNAPSHOT_EVERY : 0 })}
      >
        {words.snapshotHint}
      </Checkbox>
      {snapshotEvery > 0 && (
        <NumberSetting
          label={words.snapshotEvery}
          value={snapshotEvery}
          range={SNAPSHOT_INTERVAL_RANGE}
          onChange={(every) => apply({ snapshotEvery: every })}
        />
      )}
    </>
  );
}

export function NumericOptions() {
  const { common } = useTexts();
  const words = useTexts(DIALOG_TEXTS).options;
  const [options, apply] = useOptions();
  const ids = range(1, useFrameSelector(({ servers }) => servers.length) + 1);
  const priorities = ids.map((id) => priorityOf(options, id));
  return (
    <>
      <NumberSetting
        label={words.batchMax}
        value={options.batchMax}
        range={BATCH}
        onChange={(batchMax) => apply({ batchMax })}
      />
      <FieldGroup label={words.priorities}>
        <p>{words.prioritiesHint}</p>
        <div className="priorities">
          {ids.map((id, i) => (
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
    </>
  );
}

const optionsOf = ({ options }: Frame) => options as RaftOptions;

/** Returns an empty list if every priority is the default, so that the run has no priorities to show. */
const compactPriorities = (values: number[]): number[] => (values.every((value) => value === 1) ? [] : values);
