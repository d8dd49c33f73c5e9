/** A step's caption below the picture, where it can be edited. */
import { useLayoutEffect, useRef, useState } from 'react';
import type { StoryEditing } from '../../activities/editor/step-editing';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { SentenceText } from '../../steps/SentenceText';
import type { Step } from '../../steps/step';
import { Button } from '../../ui';
import { useBeforeLeaving } from './useBeforeLeaving';

interface EditableCaptionProps {
  readonly sentence: Step['sentence'];
  readonly language: string | undefined;
  readonly caption: StoryEditing['caption'];
}

export function EditableCaption({ sentence, language, caption }: EditableCaptionProps) {
  const words = useTexts(EDITOR_TEXTS).caption;
  /** `closed` is like `shown`, but the keyboard has just left the field, so its button takes the focus back. */
  const [state, setState] = useState<'shown' | 'editing' | 'closed'>('shown');
  const isEditing = state === 'editing' && caption !== undefined;
  const finish = (typed: string, next: typeof state) => {
    setState(next);
    if (typed !== caption?.typed) caption?.set(typed);
  };
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => void (isEditing && field.current?.select()), [isEditing]);
  useBeforeLeaving(() => field.current && finish(field.current.value, state));
  return (
    <>
      <div className={caption?.draft == null ? 'story-editor__caption' : 'story-editor__caption is-marked'}>
        <p className="story-editor__sentence" lang={language}>
          <SentenceText sentence={sentence} target="_blank" />
          {caption?.typed === '' && <span className="quiet">{words.empty}</span>}
        </p>
        {isEditing ? (
          <textarea
            ref={field}
            aria-label={words.label}
            lang={language}
            defaultValue={caption.typed}
            onBlur={({ target }) => finish(target.value, 'shown')}
            onKeyDown={(event) => {
              if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
              event.preventDefault();
              finish(event.key === 'Enter' ? event.currentTarget.value : caption.typed, 'closed');
            }}
          />
        ) : (
          caption && (
            <button
              type="button"
              // biome-ignore lint/a11y/noAutofocus: the focus returns from the field that this button opened.
              autoFocus={state === 'closed'}
              aria-label={words.edit}
              title={words.edit}
              onClick={() => setState('editing')}
            />
          )
        )}
      </div>
      {caption?.draft != null && (
        <div className="story-editor__mark wrap">
          <span>{words.changed(caption.draft === caption.typed ? '' : caption.draft, caption.hasLabels)}</span>
          <Button onClick={() => caption.set()}>{caption.hasLabels ? words.acceptAll : words.accept}</Button>
          {caption.draft !== '' && caption.draft !== caption.typed && (
            <Button onClick={() => caption.set(caption.draft ?? undefined)}>{words.redraft}</Button>
          )}
        </div>
      )}
    </>
  );
}
