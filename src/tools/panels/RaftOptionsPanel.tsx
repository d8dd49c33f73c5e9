import { useState } from 'react';
import type { RaftOptions } from '../../engine/raft';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { Checkbox, FieldGroup, NumberField } from '../../ui';
import { formatNumberInput, type ParsedNumberInput, parseNumberInput } from './number-input';

const BATCH = { min: 1, max: RUN_LIMITS.batch, factor: 1 };
const SNAPSHOT_INTERVAL_RANGE = { min: 0, max: RUN_LIMITS.snapshotEvery, factor: 1 };
const PRIORITY = { min: 0, max: RUN_LIMITS.priority, factor: 1 };

const SWITCHES = ['preVote', 'checkQuorum', 'stickyLeader', 'noop', 'conflictHint', 'pipeline'] as const;
/** The options that a run's settings omit when they're off, instead of storing false. */
const OPTIONAL_SWITCHES = ['heartbeatsWait', 'followerReads'] as const;

/** The protocol options, which apply at the play head as soon as they are changed. */
export function RaftOptionsPanel() {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const words = useTexts(DIALOG_TEXTS).options;
  const { servers } = store.frame();
  const options = useFrameSelector(optionsOf);
  const [batch, setBatch] = useState(formatNumberInput(options.batchMax, BATCH));
  const [every, setEvery] = useState(formatNumberInput(options.snapshotEvery, SNAPSHOT_INTERVAL_RANGE));
  const [typed, setTyped] = useState<readonly string[]>([]);
  // Servers may join while the panel is open.
  const wanted = servers.map(({ id }, i) => typed[i] ?? String(priorityOf(options, id)));
  const readBatch = (text: string) => parseNumberInput(text, BATCH, texts.faults);
  const readEvery = (text: string) => parseNumberInput(text, SNAPSHOT_INTERVAL_RANGE, texts.faults);
  const readPriority = (text: string) => parseNumberInput(text, PRIORITY, texts.faults);
  const apply = (change: Partial<RaftOptions>) => {
    const next = { ...optionsOf(store.frame()), ...change };
    for (const name of OPTIONAL_SWITCHES) if (!next[name]) delete next[name];
    store.act({ type: 'setOptions', options: next });
  };
  const onBatch = (text: string) => {
    setBatch(text);
    const { fault, value } = readBatch(text);
    if (fault === null) apply({ batchMax: value });
  };
  const onEvery = (text: string) => {
    setEvery(text);
    const { fault, value } = readEvery(text);
    if (fault === null) apply({ snapshotEvery: value });
  };
  const onPriorities = (all: readonly string[]) => {
    setTyped(all);
    const readings = all.map(readPriority);
    if (readings.every(({ fault }) => fault === null)) apply({ priorities: compactPriorities(readings) });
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
        <NumberField label={words.batchMax} text={batch} fault={readBatch(batch).fault} onChange={onBatch} />
        <NumberField
          label={words.snapshotEvery}
          unit={words.snapshotHint}
          text={every}
          fault={readEvery(every).fault}
          onChange={onEvery}
        />
      </div>
      <FieldGroup label={words.priorities}>
        <p>{words.prioritiesHint}</p>
        <div className="priorities">
          {servers.map(({ id }, i) => (
            <Priority
              key={id}
              id={id}
              text={wanted[i]}
              reading={readPriority(wanted[i])}
              onChange={(text) => onPriorities(wanted.map((other, at) => (at === i ? text : other)))}
            />
          ))}
        </div>
      </FieldGroup>
    </div>
  );
}

interface PriorityProps {
  readonly id: number;
  readonly text: string;
  readonly reading: ParsedNumberInput | undefined;
  readonly onChange: (text: string) => void;
}

function Priority({ id, text, reading, onChange }: PriorityProps) {
  const { common } = useTexts();
  return <NumberField label={common.server(id)} text={text} fault={reading?.fault ?? null} onChange={onChange} />;
}

const optionsOf = ({ options }: Frame) => options as RaftOptions;

const priorityOf = ({ priorities }: RaftOptions, id: number): number =>
  priorities.length === 0 ? 1 : (priorities[id - 1] ?? 0);

/** Returns an empty list if the priorities are all equal and above zero, since no server is preferred then. */
function compactPriorities(readings: readonly ParsedNumberInput[]): number[] {
  const values = readings.map(({ value }) => value);
  return values.every((value) => value === values[0] && value > 0) ? [] : values;
}
