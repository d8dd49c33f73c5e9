/** The “Add to a lecture” forms for a chapter, a challenge, a scenario, and the sandbox. */
import '../views/layout/panels.css';
import { useState } from 'react';
import { LECTURE_LIMITS, type LectureStep } from '../engine/share/lecture-file';
import { LECTURE_EDITOR_TEXTS, useTexts } from '../i18n';
import { useAppState, useAppStore } from '../store';
import { currentHash } from '../store/address/url-writer';
import { useIsViewingRecording } from '../store/commands/command-hooks';
import { protectSavedWork } from '../store/lasting-storage';
import { parseRoute } from '../store/route';
import { Button, Dialog, FieldGroup, SelectField, useStoreSelector } from '../ui';
import { listedNames, nameOfLecture } from './lecture-copies';
import { lectureStepOfRun, lectureStepsOfBookmarks, lectureStepsOfChapter } from './plan/create-lecture-steps';
import { getSavedLectureStore } from './saved-lectures';
import { stepOfScenario } from './scenario-ties';

interface StepsOffered {
  readonly label: string;
  /** Loads the steps to add. Rejects if loading fails. */
  readonly steps: () => Promise<readonly LectureStep[]>;
}

interface AddToLectureProps {
  readonly onClose: () => void;
}

export function AddChapterStepToLecture({ chapter, onClose }: AddToLectureProps & { readonly chapter: string }) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const [stepId] = useState(stepOfPage);
  const whole = async () => lectureStepsOfChapter(chapter);
  const one = async () => (await whole()).filter((step, i) => (stepId === null ? i === 0 : step.cue === stepId));
  const offers = [
    { label: texts.thisStep, steps: one },
    { label: texts.wholeChapter, steps: whole },
  ];
  return <AddToLectureDialog offers={offers} onClose={onClose} />;
}

/** Reads the current step from the URL, which is always up to date. */
function stepOfPage(): string | null {
  const route = parseRoute(currentHash());
  return route?.page === 'story' ? route.stepId : null;
}

interface AddChallengeProps extends AddToLectureProps {
  readonly challenge: string;
  readonly variant: number;
}

export function AddChallengeToLecture({ challenge, variant, onClose }: AddChallengeProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const steps = async () => [{ type: 'challenge', challenge, variant } as const];
  return <AddToLectureDialog offers={[{ label: texts.thisChallenge, steps }]} onClose={onClose} />;
}

interface AddScenarioProps extends AddToLectureProps {
  readonly text: string;
  /** The scenario's key, if it's saved. */
  readonly savedAs: string | undefined;
}

export function AddScenarioToLecture({ text, savedAs: key, onClose }: AddScenarioProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const steps = async () => [key === undefined ? ({ type: 'scenario', text } as const) : stepOfScenario({ key, text })];
  return <AddToLectureDialog offers={[{ label: texts.thisExample, steps }]} onClose={onClose} />;
}

export function AddRunToLecture({ onClose }: AddToLectureProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const store = useAppStore();
  const time = useAppState((state) => state.playback.time);
  const marks = useAppState((state) => state.session.run.bookmarks?.length ?? 0);
  if (useIsViewingRecording()) return <p>{texts.recorded}</p>;
  const run = () => store.getState().session.run;
  const here = async () => [lectureStepOfRun(run(), store.time(), store.getState().session.group)];
  const all = { label: texts.allBookmarks(marks), steps: async () => lectureStepsOfBookmarks(run()) };
  return (
    <AddToLectureForm
      offers={[{ label: texts.thisMoment(time), steps: here }, ...(marks === 0 ? [] : [all])]}
      onClose={onClose}
    />
  );
}

function AddToLectureDialog({ offers, onClose }: ChoosingProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { app } = useTexts();
  return (
    <Dialog title={texts.addTo} closeLabel={app.close} onClose={onClose}>
      <AddToLectureForm offers={offers} onClose={onClose} />
    </Dialog>
  );
}

const NEW = '';

interface ChoosingProps extends AddToLectureProps {
  readonly offers: readonly StepsOffered[];
}

/** A form for choosing what to add and to which lecture. It defaults to the one most recently created or added to. */
function AddToLectureForm({ offers, onClose }: ChoosingProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { app } = useTexts();
  const shelf = getSavedLectureStore();
  const all = useStoreSelector(shelf);
  const [chosen, setWhat] = useState(0);
  // The offer to add all bookmarks may have disappeared, if the run has changed.
  const what = chosen < offers.length ? chosen : 0;
  const [where, setWhere] = useState(() => all[0]?.id ?? NEW);
  const [said, say] = useState('');
  const [added, setAdded] = useState<{ readonly id: string; readonly label: string } | null>(null);
  const { label, steps: loadSteps } = offers[what];
  /** Whether to show the confirmation, which stays until the selection changes. */
  const isAdded = added !== null && added.id === where && added.label === label;
  const add = async () => {
    const steps = await loadSteps();
    const id = where === NEW ? shelf.add({ name: texts.unnamed(all.length + 1), steps: [] }) : where;
    const isDone = shelf.append(id, steps);
    if (isDone) protectSavedWork();
    const name = nameOfLecture(id, shelf.getState(), texts);
    setWhere(id);
    setAdded(isDone ? { id, label } : null);
    if (!isDone || name === undefined) say(texts.faults.full(LECTURE_LIMITS.steps));
    else say(shelf.isSaved(id) ? texts.added(name) : texts.notKept);
  };
  return (
    <form
      className="panel-stack"
      onSubmit={(event) => {
        event.preventDefault();
        add().catch(() => say(app.missing.text));
      }}
    >
      {offers.length === 1 ? (
        <p>{offers[0].label}</p>
      ) : (
        <FieldGroup label={texts.what}>
          {offers.map(({ label }, i) => (
            <label key={label}>
              <input type="radio" name="what" checked={i === what} onChange={() => setWhat(i)} /> {label}
            </label>
          ))}
        </FieldGroup>
      )}
      <SelectField
        label={texts.where}
        value={where}
        choices={[
          ...listedNames(all, texts).map((label, i) => ({ value: all[i].id, label })),
          { value: NEW, label: texts.toNew },
        ]}
        onChange={setWhere}
      />
      <div className="wrap">
        {/* A single button, so that it keeps the focus. */}
        <Button type={isAdded ? 'button' : 'submit'} variant="primary" onClick={isAdded ? onClose : undefined}>
          {isAdded ? texts.goOn : texts.addLink}
        </Button>
        {isAdded ? (
          <a className="button" href={`#teach=${where}`}>
            {texts.edit}
          </a>
        ) : null}
      </div>
      <p role="status">{isAdded || added === null ? said : ''}</p>
    </form>
  );
}
