/** Lets an author click a thing in the picture and type a label for it. */
import { useEffect, useRef, useState } from 'react';
import type { StoryEditing } from '../../activities/editor/step-editing';
import { SCENARIO_LIMITS } from '../../engine/scenario-text';
import { keyOfTarget, type PointTarget } from '../../engine/trace/step-subject';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import type { Mark } from '../../picture/marks/mark-types';
import { nameOfTarget } from '../../picture/stage/points/targets';
import { Button, Menu, type MenuItem, menuItem } from '../../ui';
import { LabelTargets } from './LabelTargets';
import { useBeforeLeaving } from './useBeforeLeaving';

/** @param onClosed takes the focus once the field is gone */
export function useLabelEditor(editing: StoryEditing | null, onClosed: () => void) {
  const { stage } = useTexts();
  const words = useTexts(EDITOR_TEXTS).labels;
  const [offered, setOffered] = useState<{ readonly target: PointTarget; readonly anchor: DOMRect } | null>(null);
  /** The field belongs to the step and the text that it was opened for. */
  const [opened, setOpened] = useState<{
    readonly target: PointTarget;
    readonly labels: StoryEditing['labels'];
  } | null>(null);
  const labels = editing?.labels;
  if (!editing || !labels) return { itemsOf: (): MenuItem[] => [], overlay: () => null, menu: null, field: null };
  const nameOf = (target: PointTarget) => nameOfTarget(target, (id) => editing.frame.servers[id - 1].name, stage);
  const open = (target: PointTarget) => setOpened({ target, labels });
  const itemsOf = (target: PointTarget): MenuItem[] =>
    labels.wordsOf(target) !== undefined
      ? [menuItem(words.edit, () => open(target)), menuItem(words.remove, () => labels.remove(target))]
      : [menuItem(labels.isFull ? words.full : words.add, () => open(target), { disabled: labels.isFull })];
  const target = opened?.labels === labels ? opened.target : null;
  return {
    itemsOf,
    overlay: (marks: readonly Mark[], skipsEntries: boolean) => (
      <LabelTargets
        {...{ marks, skipsEntries }}
        points={labels.points}
        nameOf={(one, isLabel) => (isLabel ? words.name(nameOf(one)) : words.title(nameOf(one)))}
        onPress={(one, anchor, isLabel) => (isLabel ? open(one) : setOffered({ target: one, anchor }))}
      />
    ),
    menu: offered && (
      <Menu
        titled
        label={words.title(nameOf(offered.target))}
        anchor={offered.anchor}
        items={itemsOf(offered.target)}
        onClose={() => setOffered(null)}
      />
    ),
    field: target && (
      <LabelField
        key={keyOfTarget(target)}
        name={words.name(nameOf(target))}
        typed={labels.wordsOf(target)}
        onDone={(typed, keepsFocus) => {
          setOpened(null);
          if (typed === null) labels.remove(target);
          else if (typed !== undefined && typed !== labels.wordsOf(target)) labels.set(target, typed);
          if (keepsFocus) onClosed();
        }}
      />
    ),
  };
}

interface LabelFieldProps {
  readonly name: string;
  /** Undefined for a new label. */
  readonly typed: string | undefined;
  /** Gets the new words, null to remove the label, or undefined to leave things as they were. */
  readonly onDone: (words: string | null | undefined, keepsFocus: boolean) => void;
}

function LabelField({ name, typed, onDone }: LabelFieldProps) {
  const words = useTexts(EDITOR_TEXTS).labels;
  const field = useRef<HTMLInputElement>(null);
  const isDone = useRef(false);
  const read = () => field.current?.value.trim() ?? '';
  const finish: typeof onDone = (...result) => {
    if (isDone.current) return;
    isDone.current = true;
    onDone(...result);
  };
  // Leaving a new label's field empty adds nothing, while Enter points at the target without words.
  const leave = () => finish(read() || (typed === undefined ? undefined : ''), false);
  useBeforeLeaving(leave);
  // The menu that opened this field gives the focus back as it closes, which would undo `autoFocus`.
  useEffect(() => field.current?.focus(), []);
  return (
    <form
      className="story-editor__label wrap"
      onSubmit={(event) => {
        event.preventDefault();
        finish(read(), true);
      }}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || leave()}
      onKeyDown={({ key, nativeEvent }) => key === 'Escape' && !nativeEvent.isComposing && finish(undefined, true)}
      // Safari doesn't focus a button that's clicked, so the field would seem to have been left.
      onMouseDown={(event) => event.target === field.current || event.preventDefault()}
    >
      <label>
        {name}
        <input
          ref={field}
          className="input"
          autoComplete="off"
          onFocus={({ target }) => target.select()}
          defaultValue={typed}
          maxLength={SCENARIO_LIMITS.label}
          enterKeyHint="done"
          dir="auto"
        />
      </label>
      <Button type="submit">{words.done}</Button>
      {typed !== undefined && (
        <Button variant="plain" onClick={() => finish(null, true)}>
          {words.remove}
        </Button>
      )}
    </form>
  );
}
