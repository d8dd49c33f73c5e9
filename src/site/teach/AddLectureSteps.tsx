import { useState } from 'react';
import { CHALLENGES } from '../../content/challenges/catalog';
import { LECTURE_LIMITS, type LectureStep } from '../../engine/share/lecture-file';
import {
  CHALLENGE_LIST_TEXTS,
  CHAPTER_LIST_TEXTS,
  LECTURE_EDITOR_TEXTS,
  useLocalizedResource,
  useTexts,
} from '../../i18n';
import { lectureStepsOfLinkOrText } from '../../presenting/plan/create-lecture-steps';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { TOUR_AND_CHAPTERS } from '../../store/texts/listed-chapters';
import { Button, SelectField, TextField } from '../../ui';
import { AddSavedScenarios } from './AddSavedScenarios';
import { lectureFileErrorText } from './LectureList';

interface AddStepsProps {
  readonly room: number;
  readonly count: number;
  /** The index at which to insert new steps, or null to append them. */
  readonly place: number | null;
  readonly onPlace: (place: number | null) => void;
  readonly onAdd: (steps: readonly LectureStep[]) => void;
}

/** Adds steps to a lecture from saved scenarios, a chapter, a challenge, or a link, or as a custom question or text. */
export function AddLectureSteps({ room, count, place, onPlace, onAdd }: AddStepsProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const [said, say] = useState('');
  const add = (steps: readonly LectureStep[]) => {
    say(steps.length > room ? texts.faults.full(LECTURE_LIMITS.steps) : '');
    if (steps.length <= room) onAdd(steps);
    return steps.length <= room;
  };
  return (
    <section className="editor__add">
      <h2>{texts.add}</h2>
      <div className="lectures__said" role="status">
        {said}
      </div>
      {count === 0 ? null : (
        <SelectField
          label={texts.whereNew}
          value={place ?? count}
          choices={Array.from({ length: count + 1 }, (_, i) => ({
            value: i,
            label: i === count ? texts.atEnd : i === 0 ? texts.atStart : texts.afterStep(i),
          }))}
          onChange={(value) => onPlace(value === count ? null : value)}
        />
      )}
      <AddSavedScenarios onAdd={add} />
      <FromChapter onAdd={add} />
      <div className="editor__others">
        <div className="wrap">
          <Button onClick={() => add([{ type: 'scenario', text: texts.newQuestion }])}>{texts.addQuestion}</Button>
          <Button onClick={() => add([{ type: 'text', title: texts.newTitle }])}>{texts.addText}</Button>
        </div>
        <FromChallenges onAdd={add} />
        <FromLink onAdd={add} onFault={say} />
        <p>{texts.elsewhere}</p>
      </div>
    </section>
  );
}

interface PartProps {
  readonly onAdd: (steps: readonly LectureStep[]) => boolean;
}

const loadPlan = (language: string, id: string) => loadStoryPlan(id, language);

function FromChapter({ onAdd }: PartProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const chapters = useTexts(CHAPTER_LIST_TEXTS);

  const [id, setId] = useState(TOUR_AND_CHAPTERS[0].id);
  const slides = useLocalizedResource(loadPlan, id).data?.steps ?? [];
  const [chosen, setChosen] = useState<readonly string[]>([]);

  const toggle = (stepId: string) =>
    setChosen(chosen.includes(stepId) ? chosen.filter((one) => one !== stepId) : [...chosen, stepId]);
  const isWhole = slides.length > 0 && chosen.length === slides.length;
  return (
    <div className="editor__chapter">
      <SelectField
        label={texts.chapter}
        value={id}
        choices={TOUR_AND_CHAPTERS.map((entry) => ({ value: entry.id, label: chapters[entry.id].title }))}
        onChange={(next) => {
          setId(next);

          setChosen([]);
        }}
      />
      <label className="editor__choice row">
        <input
          type="checkbox"
          checked={isWhole}
          onChange={() => setChosen(isWhole ? [] : slides.map((step) => step.id))}
        />
        <strong>{texts.whole}</strong>
      </label>
      <ul>
        {slides.map((step) => (
          <li key={step.id}>
            <label className="editor__choice row">
              <input type="checkbox" checked={chosen.includes(step.id)} onChange={() => toggle(step.id)} />
              <span>{step.sentence.text}</span>
            </label>
          </li>
        ))}
      </ul>
      <Button
        variant="primary"
        disabled={chosen.length === 0}
        onClick={() => {
          // In chapter order, not in the order in which they were chosen.
          const steps = slides.filter((step) => chosen.includes(step.id));
          if (onAdd(steps.map((step) => ({ type: 'chapter', chapter: id, cue: step.id })))) setChosen([]);
        }}
      >
        {texts.addMarked(chosen.length)}
      </Button>
    </div>
  );
}

function FromChallenges({ onAdd }: PartProps) {
  const titles: Readonly<Record<string, string>> = useTexts(CHALLENGE_LIST_TEXTS).titles;
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const [challenge, setChallenge] = useState<string>(CHALLENGES[0].id);
  const [variant, setVariant] = useState('1');
  return (
    <div className="editor__row row">
      <SelectField
        label={texts.chooseChallenge}
        value={challenge}
        choices={CHALLENGES.map(({ id }) => ({ value: id, label: titles[id] }))}
        onChange={setChallenge}
      />
      <TextField
        label={texts.variant}
        className="editor__variant"
        inputMode="numeric"
        value={variant}
        onChange={(text) => setVariant(text.replaceAll(/\D/g, '').slice(0, 2))}
      />
      <Button
        disabled={Number(variant) < 1}
        onClick={() => onAdd([{ type: 'challenge', challenge, variant: Number(variant) }])}
      >
        {texts.addChallenge}
      </Button>
    </div>
  );
}

function FromLink({ onAdd, onFault }: PartProps & { readonly onFault: (text: string) => void }) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { app } = useTexts();
  const [link, setLink] = useState('');
  const add = async () => {
    const found = await lectureStepsOfLinkOrText(link);
    if (!found.ok) onFault(lectureFileErrorText(found.fault, texts));
    else if (onAdd(found.steps)) setLink('');
  };
  return (
    <form
      className="editor__row row"
      onSubmit={(event) => {
        event.preventDefault();
        add().catch(() => onFault(app.missing.text));
      }}
    >
      <TextField label={texts.linkLabel} placeholder="https://…#run=…" value={link} onChange={setLink} />
      <Button type="submit" disabled={link.trim() === ''}>
        {texts.addLink}
      </Button>
    </form>
  );
}
