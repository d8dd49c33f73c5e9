import { useState } from 'react';
import { listedScenariosOf } from '../../content/scenario-registry';
import { DIALOG_TEXTS, SCENARIO_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { scenarioAddress } from '../../store/route';
import { Button, TextField } from '../../ui';

/** The scenarios to start with. A protocol that has none of these lists all of its own. */
const FEATURED = [
  'first-election',
  'split-vote',
  'replication',
  'leader-crash',
  'two-leaders',
  'figure-8',
  'stale-read',
  'isolated-returns',
  'prevote',
  'install-snapshot',
  'joint-consensus',
  'multi-raft',
];

/** Lists the prepared scenarios, each of which makes one point. */
export function ScenariosPanel({ onClose }: { readonly onClose: () => void }) {
  const names: Readonly<Record<string, string>> = useTexts(SCENARIO_TEXTS);
  const words = useTexts(DIALOG_TEXTS).scenarios;
  const notes: Readonly<Record<string, string>> = words.notes;
  const all = listedScenariosOf(useAppState(({ session }) => session.trace.kit.id));
  const [filter, setFilter] = useState('');
  const [showsAll, setShowsAll] = useState(false);
  if (all.length === 0) return <p>{words.none}</p>;
  const terms = filter.toLowerCase().match(/\S+/g) ?? [];
  const found = all.filter(({ id, topic }) =>
    terms.every((term) => `${names[id]} ${notes[id]} ${words.topics[topic]}`.toLowerCase().includes(term)),
  );
  const featured = FEATURED.flatMap((id) => all.find((one) => one.id === id) ?? []);
  const isShort = featured.length > 0 && terms.length === 0 && !showsAll;
  const list = (scenarios: typeof all) => (
    <ul className="scenarios">
      {scenarios.map(({ id }) => (
        <li key={id}>
          <a className="scenario" href={scenarioAddress(id)} onClick={onClose}>
            <strong>{names[id]}</strong>
            <span>{notes[id]}</span>
          </a>
        </li>
      ))}
    </ul>
  );
  return (
    <div className="panel-stack">
      <TextField type="search" label={words.filter(all.length)} value={filter} onChange={setFilter} />
      {isShort
        ? list(featured)
        : [...new Set(found.map(({ topic }) => topic))].map((topic) => (
            <section key={topic} className="scenarios">
              <h3>{words.topics[topic]}</h3>
              {list(found.filter((one) => one.topic === topic))}
            </section>
          ))}
      {isShort && <Button onClick={() => setShowsAll(true)}>{words.showAll}</Button>}
      <p role="status">{found.length === 0 ? words.noMatch : ''}</p>
    </div>
  );
}
