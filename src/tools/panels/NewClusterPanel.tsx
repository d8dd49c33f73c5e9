import { range } from 'd3';
import { useState } from 'react';
import type { RaftOptions } from '../../engine/raft';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { ClientConfig } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import {
  type NewClusterOptions,
  protocolSupportsAction,
  SERVER_COUNT_RANGE,
  useAppState,
  useAppStore,
} from '../../store';
import { navigate } from '../../store/address/url-writer';
import { READ_MODE_CHOICES, type ReadModeChoice } from '../../store/commands/send-by-hand';
import { protocolAddress } from '../../store/route';
import { Button, SegmentedControl, SelectField, TextField } from '../../ui';
import { Fold } from './Fold';
import { SiteTable } from './SiteTable';
import { readSiteRows, rowsOfCluster, rowsOfPreset, SITE_PRESETS, type SiteRow, serversIn } from './site-table';

const COUNTS = range(SERVER_COUNT_RANGE.min, SERVER_COUNT_RANGE.max + 1);
const SEED_MAX = 2 ** 32 - 1;

/** What the reader has typed survives closing the panel, for as long as the cluster stays. */
const typedRows = new WeakMap<object, readonly SiteRow[]>();

/** Creates a cluster, optionally from a seed. */
export function NewClusterPanel({ onClose }: { readonly onClose: () => void }) {
  const store = useAppStore();
  const { header } = useTexts().app;
  const { app } = useTexts(DIALOG_TEXTS);
  const words = app.newCluster;
  const { examples } = useTexts().stage.sites;
  const { config } = useAppState((state) => state.session.run);
  const { id: protocol, availableLeader } = useAppState(({ session }) => session.trace.kit);
  const [count, setCount] = useState(config.servers);
  const [rows, showRows] = useState(() => typedRows.get(config) ?? rowsOfCluster(store.frame()));
  const setRows = (typed: readonly SiteRow[]) => {
    typedRows.set(config, typed);
    showRows(typed);
  };
  // The rows that a smaller preset left out come back with a larger one.
  const [leftOut, setLeftOut] = useState<readonly SiteRow[]>([]);
  const choosePreset = (preset: string) => {
    const typed = [...rows, ...leftOut];
    const chosen = preset === '' ? [] : rowsOfPreset(preset, examples, typed);
    setRows(chosen);
    setLeftOut(typed.slice(chosen.length));
  };
  const editRows = (edited: readonly SiteRow[]) => {
    if (edited.length !== rows.length) setLeftOut([]);
    setRows(edited);
  };
  const servers = serversIn(rows) || count;
  const [seed, setSeed] = useState('');
  const [setup, setSetup] = useState<Choices>({
    voters: config.voters ?? 0,
    options: 'usual',
    // Default to one client instead of the current number, because several clients would start writing automatically.
    clients: 1,
    reads: (config.clients as Partial<ClientConfig>).reads ?? 'log',
    groups: config.groups ?? 1,
  });
  const isFaulty = seed.trim() !== '' && !(/^\d{1,10}$/.test(seed.trim()) && Number(seed) <= SEED_MAX);
  const { fault: siteFault, ...layout } = readSiteRows(rows, app);
  const fault = isFaulty ? words.seedFault : siteFault;
  return (
    <form
      className="panel-stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (fault !== null) return;
        store.newCluster(
          servers,
          seed.trim() === '' ? null : Number(seed),
          // With a seed or several clients, don't keep the clients quiet, so that the reader can watch them work.
          {
            ...setupOf(setup, servers, store.frame().options as RaftOptions),
            ...layout,
            isQuiet: seed.trim() === '' && setup.clients <= 1,
          },
        );
        onClose();
      }}
    >
      <SelectField
        label={header.protocol}
        value={protocol}
        choices={Object.entries(header.protocols).map(([value, label]) => ({ value, label }))}
        onChange={(id) => {
          navigate(protocolAddress(id));
        }}
      />
      {/* Sites are there to show outages, which not every protocol defines. */}
      {availableLeader !== undefined && (
        <div className="field">
          <span className="field__label">{words.sites}</span>
          <SegmentedControl
            label={words.sites}
            value={rows.map(({ size }) => size).join('+')}
            choices={['', ...SITE_PRESETS].map((value) => ({ value, label: value || words.oneSite }))}
            onChange={choosePreset}
          />
        </div>
      )}
      {rows.length > 0 ? (
        <SiteTable rows={rows} onChange={editRows} />
      ) : (
        <div className="field">
          <span className="field__label">{words.servers}</span>
          <SegmentedControl
            label={words.servers}
            value={count}
            choices={COUNTS.map((value) => ({ value, label: String(value) }))}
            onChange={setCount}
          />
        </div>
      )}
      <Fold label={words.more}>
        <SetupFields setup={setup} servers={servers} onChange={(part) => setSetup({ ...setup, ...part })} />
        <TextField label={words.seed} inputMode="numeric" value={seed} aria-invalid={isFaulty} onChange={setSeed} />
      </Fold>
      <p className="field__fault" aria-live="polite">
        {fault}
      </p>
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={fault !== null}>
          {words.create}
        </Button>
      </div>
    </form>
  );
}

interface Choices {
  /** The number of initial voters, or 0 for all the servers. */
  readonly voters: number;
  readonly options: 'usual' | 'present';
  readonly clients: number;
  readonly reads: ReadModeChoice;
  readonly groups: number;
}

function setupOf(
  { voters, options, clients, reads, groups }: Choices,
  servers: number,
  present: RaftOptions,
): NewClusterOptions {
  return {
    voters: voters >= servers ? 0 : voters,
    ...(options === 'present' ? { options: present } : {}),
    clients: { count: clients, reads },
    groups,
  };
}

interface SetupFieldsProps {
  readonly setup: Choices;
  readonly servers: number;
  readonly onChange: (part: Partial<Choices>) => void;
}

const numbers = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => ({ value: String(from + i), label: String(from + i) }));

/** Fields for the new cluster's advanced options, leaving out any that its protocol doesn't support. */
function SetupFields({ setup, servers, onChange }: SetupFieldsProps) {
  const more = useTexts(DIALOG_TEXTS);
  const words = more.newCluster;
  const kit = useAppState(({ session }) => session.trace.kit);
  const hasOptions = protocolSupportsAction(kit, 'setOptions');
  return (
    <>
      <div className="field-grid">
        {protocolSupportsAction(kit, 'changeMembers') ? (
          <SelectField
            label={words.voters}
            value={String(setup.voters >= servers ? 0 : setup.voters)}
            choices={[{ value: '0', label: words.all }, ...numbers(1, servers - 1)]}
            onChange={(value) => onChange({ voters: Number(value) })}
          />
        ) : null}
        {kit.switches.length > 0 ? (
          <SelectField
            label={words.options}
            value={setup.options}
            choices={(['usual', 'present'] as const).map((value) => ({ value, label: words[value] }))}
            onChange={(options) => onChange({ options })}
          />
        ) : null}
        <SelectField
          label={words.clients}
          value={String(setup.clients)}
          choices={numbers(0, RUN_LIMITS.clients)}
          onChange={(value) => onChange({ clients: Number(value) })}
        />
        {kit.operations.includes('read') ? (
          <SelectField
            label={words.reads}
            value={setup.reads}
            choices={READ_MODE_CHOICES.map((value) => ({ value, label: more.compose.modes[value] }))}
            onChange={(reads) => onChange({ reads })}
          />
        ) : null}
        {hasOptions ? (
          <SelectField
            label={words.groups}
            value={String(setup.groups)}
            choices={numbers(1, RUN_LIMITS.groups)}
            onChange={(value) => onChange({ groups: Number(value) })}
          />
        ) : null}
      </div>
      {hasOptions ? <p>{words.groupsHint}</p> : null}
    </>
  );
}
