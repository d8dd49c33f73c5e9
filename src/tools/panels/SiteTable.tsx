import { range } from 'd3';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { pairsOf } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { SERVER_COUNT_RANGE } from '../../store';
import { Button, Icon, NumberField, SelectField } from '../../ui';
import { MILLISECONDS_INPUT_RANGE, parseNumberInput } from './number-input';
import { type SiteRow, withoutRow } from './site-table';

const SIZES = range(1, SERVER_COUNT_RANGE.max).map((value) => ({ value, label: String(value) }));

interface SiteTableProps {
  readonly rows: readonly SiteRow[];
  readonly onChange: (rows: readonly SiteRow[]) => void;
}

/** Each site's name and size, and the round trip between each two. */
export function SiteTable({ rows, onChange }: SiteTableProps) {
  const { newCluster: words, sliders, faults } = useTexts(DIALOG_TEXTS).app;
  const change = (at: number, part: Partial<SiteRow>) => onChange(rows.with(at, { ...rows[at], ...part }));
  const nameOf = (at: number) => rows[at].name.trim() || words.site(at + 1);
  const faultOf = (text: string) =>
    text === '' ? null : parseNumberInput(text, MILLISECONDS_INPUT_RANGE, faults).fault;
  return (
    <>
      <div className="site-table">
        <span className="field__label">{words.name}</span>
        <span className="field__label">{words.servers}</span>
        {range(rows.length).map((at) => (
          <div key={at}>
            <input
              className="input"
              autoComplete="off"
              aria-label={words.site(at + 1)}
              value={rows[at].name}
              onChange={({ target }) => change(at, { name: target.value })}
            />
            <SelectField
              quiet
              label={words.serversIn(nameOf(at))}
              value={rows[at].size}
              choices={SIZES}
              onChange={(size) => change(at, { size })}
            />
            <Button
              variant="plain"
              aria-label={words.remove(nameOf(at))}
              disabled={rows.length <= 2}
              onClick={() => onChange(withoutRow(rows, at))}
            >
              <Icon name="close" />
            </Button>
          </div>
        ))}
        <Button
          disabled={rows.length === RUN_LIMITS.sites}
          onClick={() => onChange([...rows, { name: '', size: 1, trips: rows.map(() => '') }])}
        >
          {words.addSite}
        </Button>
      </div>
      <div className="field-grid">
        {pairsOf(rows).map(({ one, other }) => (
          <NumberField
            key={`${one} ${other}`}
            label={sliders.roundTrip(nameOf(one), nameOf(other))}
            unit="ms"
            text={rows[other].trips[one]}
            fault={faultOf(rows[other].trips[one])}
            onChange={(text) => change(other, { trips: rows[other].trips.with(one, text) })}
          />
        ))}
      </div>
    </>
  );
}
