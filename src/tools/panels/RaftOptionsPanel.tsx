import { type FormEvent, useState } from 'react';
import type { RaftOptions } from '../../engine/raft';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { Button, Checkbox, FieldGroup, NumberField } from '../../ui';
import { formatNumberInput, type ParsedNumberInput, parseNumberInput } from './number-input';

const BATCH = { min: 1, max: RUN_LIMITS.batch, factor: 1 };
const SNAPSHOT_INTERVAL_RANGE = { min: 0, max: RUN_LIMITS.snapshotEvery, factor: 1 };
const PRIORITY = { min: 0, max: RUN_LIMITS.priority, factor: 1 };

const SWITCHES = ['preVote', 'checkQuorum', 'stickyLeader', 'noop', 'conflictHint', 'pipeline'] as const;
/** A run has these options only while they are on. */
const OPTIONAL_SWITCHES = ['heartbeatsWait', 'followerReads'] as const;
type Switch = (typeof SWITCHES)[number] | (typeof OPTIONAL_SWITCHES)[number];

/** The protocol options, which can be changed at the play head. */
export function RaftOptionsPanel() {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const words = useTexts(DIALOG_TEXTS).options;
  const { servers } = store.frame();
  const [options] = useState(() => store.frame().options as RaftOptions);
  const [flags, setFlags] = useState(() => flagsOf(options));
  const [batch, setBatch] = useState(formatNumberInput(options.batchMax, BATCH));
  const [every, setEvery] = useState(formatNumberInput(options.snapshotEvery, SNAPSHOT_INTERVAL_RANGE));
  const [typed, setTyped] = useState<readonly string[]>([]);
  // Servers may join while the panel is open.
  const wanted = servers.map(({ id }, i) => typed[i] ?? String(priorityOf(options, id)));
  const batchMax = parseNumberInput(batch, BATCH, texts.faults);
  const snapshotEvery = parseNumberInput(every, SNAPSHOT_INTERVAL_RANGE, texts.faults);
  const priorities = wanted.map((text) => parseNumberInput(text, PRIORITY, texts.faults));
  const isFaulty = [batchMax, snapshotEvery, ...priorities].some(({ fault }) => fault !== null);
  const apply = (event: FormEvent) => {
    event.preventDefault();
    if (isFaulty) return;
    const numbers = { batchMax: batchMax.value, snapshotEvery: snapshotEvery.value };
    const next: RaftOptions = {
      ...(store.frame().options as RaftOptions),
      ...flags,
      ...numbers,
      priorities: compactPriorities(priorities),
    };
    for (const name of OPTIONAL_SWITCHES)
      if (!flags[name]) delete (next as { -readonly [Name in keyof RaftOptions]: RaftOptions[Name] })[name];
    store.act({ type: 'setOptions', options: next });
  };
  return (
    <form className="panel-stack" onSubmit={apply}>
      <p>{words.intro}</p>
      {[...SWITCHES, ...OPTIONAL_SWITCHES].map((name) => (
        <Checkbox
          key={name}
          label={words[name]}
          checked={flags[name]}
          onChange={(on) => setFlags({ ...flags, [name]: on })}
        >
          {words[`${name}Hint`]}
        </Checkbox>
      ))}
      <div className="field-grid">
        <NumberField label={words.batchMax} text={batch} fault={batchMax.fault} onChange={setBatch} />
        <NumberField
          label={words.snapshotEvery}
          unit={words.snapshotHint}
          text={every}
          fault={snapshotEvery.fault}
          onChange={setEvery}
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
              reading={priorities[i]}
              onChange={(text) => setTyped(wanted.map((other, at) => (at === i ? text : other)))}
            />
          ))}
        </div>
      </FieldGroup>
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={isFaulty}>
          {texts.apply}
        </Button>
      </div>
    </form>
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

const flagsOf = (options: RaftOptions) =>
  Object.fromEntries([...SWITCHES, ...OPTIONAL_SWITCHES].map((name) => [name, options[name] === true])) as Record<
    Switch,
    boolean
  >;

const priorityOf = ({ priorities }: RaftOptions, id: number): number =>
  priorities.length === 0 ? 1 : (priorities[id - 1] ?? 0);

/** When all priorities are equal, no server is preferred. */
function compactPriorities(readings: readonly ParsedNumberInput[]): number[] {
  const values = readings.map(({ value }) => value);
  return values.every((value) => value === values[0] && value > 0) ? [] : values;
}
