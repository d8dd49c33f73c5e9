/** The dialogs that give the selected step a speaker note or a question. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { StoryEditing } from '../../activities/editor/step-editing';
import type { TypedQuestion } from '../../activities/editor/teaching-edits';
import type { ScenarioError } from '../../engine/scenario-text';
import { EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { Button, Checkbox, Dialog, TextField } from '../../ui';

export function useTeachingDialogs({ note, question }: StoryEditing) {
  const words = useTexts(EDITOR_TEXTS).teaching;
  const [open, setOpen] = useState<'note' | 'question' | null>(null);
  const close = () => setOpen(null);
  const openers: [label: string, open: (() => void) | undefined][] = [
    [note?.typed ? words.editNote : words.addNote, note && (() => setOpen('note'))],
    [question?.typed ? words.editQuestion : words.addQuestion, question && (() => setOpen('question'))],
  ];
  return {
    openers,
    dialog:
      (open === 'note' && note && <NoteDialog {...note} onClose={close} />) ||
      (open === 'question' && question && <QuestionDialog {...question} onClose={close} />),
  };
}

interface Closable {
  readonly onClose: () => void;
}

function NoteDialog({ typed, set, onClose }: NonNullable<StoryEditing['note']> & Closable) {
  const words = useTexts(EDITOR_TEXTS).teaching;
  const [note, setNote] = useState(typed);
  return (
    <FormDialog title={typed ? words.editNote : words.addNote} onSave={() => set(note)} onClose={onClose}>
      <TextField rows={5} label={words.note} hint={words.noteHint} value={note} onChange={setNote} />
    </FormDialog>
  );
}

const BLANK_OPTION = { text: '', isRight: false };

function QuestionDialog({ typed, set, onClose }: NonNullable<StoryEditing['question']> & Closable) {
  const words = useTexts(EDITOR_TEXTS).teaching;
  const [text, setText] = useState(typed?.text ?? '');
  const [options, setOptions] = useState(typed?.options ?? [BLANK_OPTION, BLANK_OPTION]);
  // There's always an empty field for one more option, and an option that's left empty is dropped.
  const fields = options.at(-1)?.text === '' ? options : [...options, BLANK_OPTION];
  const change = (at: number, changes: Partial<TypedQuestion['options'][number]>) =>
    setOptions(fields.with(at, { ...fields[at], ...changes }));
  const filled = options.filter((one) => one.text.trim() !== '');
  const save = () => (text.trim() === '' || filled.length < 2 ? words.incomplete : set({ text, options: filled }));
  return (
    <FormDialog title={typed ? words.editQuestion : words.addQuestion} onSave={save} onClose={onClose}>
      <TextField label={words.question} value={text} onChange={setText} />
      {fields.map((option, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the fields never change places.
        <div key={i} className="story-editor__option row">
          <TextField label={words.option(i + 1)} value={option.text} onChange={(next) => change(i, { text: next })} />
          <Checkbox
            label={words.isRight(i + 1)}
            checked={option.isRight}
            onChange={(isRight) => change(i, { isRight })}
          />
        </div>
      ))}
      {!typed && <p className="quiet">{words.questionHint}</p>}
    </FormDialog>
  );
}

interface FormDialogProps extends Closable {
  readonly title: string;
  /** Returns why the form can't be saved, which keeps the dialog open, or else null. */
  readonly onSave: () => ScenarioError | string | null;
  readonly children: ReactNode;
}

function FormDialog({ title, onSave, onClose, children }: FormDialogProps) {
  const { app } = useTexts();
  const words = useTexts(EDITOR_TEXTS).teaching;
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const [fault, setFault] = useState<ReturnType<typeof onSave>>(null);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector<HTMLElement>('input, textarea')?.focus(), []);
  return (
    <Dialog title={title} closeLabel={app.close} onClose={onClose}>
      <form
        ref={form}
        className="sections"
        onSubmit={(event) => {
          event.preventDefault();
          const refusal = onSave();
          if (refusal === null) onClose();
          else setFault(refusal);
        }}
      >
        {children}
        {fault !== null && (
          <p className="field__fault" role="alert">
            {typeof fault === 'string' ? fault : errors.problem(fault)}
          </p>
        )}
        <div>
          <Button type="submit" variant="primary">
            {words.save}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
