import { listedScenariosOf } from '../../content/scenario-registry';
import { DIALOG_TEXTS, SCENARIO_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { scenarioAddress } from '../../store/route';

/** Lists the prepared scenarios, each of which makes one point. */
export function ScenariosPanel({ onClose }: { readonly onClose: () => void }) {
  const names: Readonly<Record<string, string>> = useTexts(SCENARIO_TEXTS);
  const words = useTexts(DIALOG_TEXTS).scenarios;
  const notes: Readonly<Record<string, string>> = words.notes;
  const all = listedScenariosOf(useAppState(({ session }) => session.trace.kit.id));
  if (all.length === 0) return <p>{words.none}</p>;
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      {[...new Set(all.map(({ topic }) => topic))].map((topic) => (
        <section key={topic} className="scenarios">
          <h3>{words.topics[topic]}</h3>
          <ul>
            {all
              .filter((one) => one.topic === topic)
              .map(({ id }) => (
                <li key={id}>
                  <a className="scenario" href={scenarioAddress(id)} onClick={onClose}>
                    <strong>{names[id]}</strong>
                    <span>{notes[id]}</span>
                  </a>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
