import { useMemo, useState } from 'react';
import type { Lesson } from '../../engine/scenario-text';
import { stepsOfFigure } from '../../figure/figure-content';
import { sequenceOfSteps, warningOfScene, writtenStepsOf } from '../../figure/lesson-sequence';
import { DOWNLOAD_TEXTS, SEQUENCE_TEXTS, useTexts } from '../../i18n';
import type { TextStep } from '../../steps/scenario-steps';
import { SequenceFormats } from '../../tools/export/SequenceFormats';
import { SelectField } from '../../ui';
import { imageNameOf, rangeNameOf } from './file-name';

interface Place {
  readonly step: TextStep;
  /** Whether it stands for the lines above a scene's first step. */
  readonly isSetup: boolean;
}

function placesOf(steps: readonly TextStep[]): Place[] {
  return [...new Set(steps.map(({ scene }) => scene))].flatMap((scene) => {
    const written = writtenStepsOf(steps, scene).map(({ step }) => ({ step, isSetup: false }));
    const opening = steps.find((step) => step.scene === scene);
    const hasSetup = written.length === 0 || scene.start > scene.tableAt;
    return [...(hasSetup && opening ? [{ step: opening, isSetup: true }] : []), ...written];
  });
}

export function SequenceDownloads({ lesson, name }: { readonly lesson: Lesson; readonly name: string }) {
  const { stage } = useTexts();
  const texts = useTexts(DOWNLOAD_TEXTS);
  const words = useTexts(SEQUENCE_TEXTS);
  const [steps, places] = useMemo(() => {
    const all = stepsOfFigure(lesson);
    return [all, placesOf(all)];
  }, [lesson]);
  const isSameScene = (a: number, b: number) => places[a].step.scene === places[b].step.scene;
  const endOf = (place: number) => places.findLastIndex((_, i) => isSameScene(i, place));
  const startOf = (place: number) => {
    const start = places.findIndex((_, i) => isSameScene(i, place));
    // The story begins at the first caption, unless nothing happens from there on.
    const isTold = places[endOf(place)].step.time > places[start].step.scene.start;
    return places[start].isSetup && isTold ? start + 1 : start;
  };
  const [[first, last], setRange] = useState(() => [startOf(0), endOf(0)]);
  const sequence = useMemo(
    () => sequenceOfSteps(steps, places[first].isSetup ? undefined : places[first].step, places[last].step, words),
    [steps, places, first, last, words],
  );
  const choices = places.map(({ step, isSetup }, i) => ({
    value: i,
    label: isSetup ? texts.setup : `${step.number}. ${step.sentence.text}`,
  }));
  const numbers = places.map(({ step, isSetup }) => step.number - Number(isSetup && step.line !== null));
  const isUsual = first === startOf(0) && last === endOf(0);
  const chooseFirst = (i: number) => setRange([i, isSameScene(i, last) ? Math.max(i, last) : endOf(i)]);
  const chooseLast = (i: number) => setRange([Math.min(isSameScene(i, first) ? first : startOf(i), i), i]);
  return (
    <section className="download">
      <div className="share-range" hidden={places.length === 1}>
        <SelectField label={texts.firstStep} value={first} choices={choices} onChange={chooseFirst} />
        <SelectField label={texts.lastStep} value={last} choices={choices} onChange={chooseLast} />
      </div>
      <SequenceFormats
        sequence={sequence}
        warning={warningOfScene(places[last].step, stage)}
        title={lesson.title || words.title}
        fileName={imageNameOf(`${name}-sequence`, { steps: isUsual ? '' : rangeNameOf(numbers, first, last) })}
      />
    </section>
  );
}
