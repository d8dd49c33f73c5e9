import { useEffect, useState } from 'react';
import { ScenarioPicture } from '../../activities/editor/ScenarioPicture';
import { followSavedTexts, savedTexts } from '../../activities/editor/saved-texts';
import { withTitles } from '../../activities/editor/scenario-names';
import { LECTURE_LIMITS, type LectureStep } from '../../engine/share/lecture-file';
import { LECTURE_EDITOR_TEXTS, useTexts } from '../../i18n';
import { stepOfScenario } from '../../presenting/scenario-ties';
import { Button } from '../../ui';

/** Offers the saved scenarios as steps. `onAdd` returns whether they fit. */
export function AddSavedScenarios({ onAdd }: { readonly onAdd: (steps: readonly LectureStep[]) => boolean }) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const words = texts.scenarios;
  const [saved, setSaved] = useState(savedTexts);
  useEffect(() => followSavedTexts(setSaved), []);
  const [keys, setKeys] = useState<readonly string[]>([]);
  const [added, setAdded] = useState(0);
  const all = withTitles(saved, texts).filter(({ text }) => text.length <= LECTURE_LIMITS.scenario);
  if (all.length === 0) return null;
  const chosen = keys.flatMap((key) => all.find((one) => one.key === key) ?? []);
  const isAll = chosen.length === all.length;
  const toggle = (key: string) => setKeys(keys.includes(key) ? keys.filter((one) => one !== key) : [...keys, key]);
  const add = () => {
    if (!onAdd(chosen.map(stepOfScenario))) return;
    setAdded(chosen.length);
    setKeys([]);
  };
  return (
    <section className="editor__scenarios stack">
      <h3>{texts.own}</h3>
      <p className="quiet">{words.about}</p>
      <ul>
        {all.map(({ key, text, title }) => (
          <li key={key}>
            <label>
              <ScenarioPicture text={text} />
              <span className="editor__choice row">
                <input type="checkbox" checked={keys.includes(key)} onChange={() => toggle(key)} />
                <span>{title}</span>
              </span>
            </label>
          </li>
        ))}
      </ul>
      <div className="wrap">
        <Button variant="primary" disabled={chosen.length === 0} onClick={add}>
          {words.add(chosen.length)}
        </Button>
        {all.length > 1 && (
          <label className="editor__choice row">
            <input
              type="checkbox"
              checked={isAll}
              onChange={() => setKeys(isAll ? [] : [...new Set([...keys, ...all.map(({ key }) => key)])])}
            />
            {words.all}
          </label>
        )}
        <span className="quiet" role="status">
          {added > 0 && chosen.length === 0 && words.added(added)}
        </span>
      </div>
    </section>
  );
}
