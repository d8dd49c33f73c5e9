/** Lays out a challenge or a level like a tour, with a picture, a caption, and the answers in place of Next. */
import '../../steps/step-question.css';
import '../reader/reader.css';
import './exercise.css';
import { type ReactNode, useEffect, useRef } from 'react';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { Button, Icon, IconButton, IconMenuButton, type MenuItem, menuItem, onSingleClick } from '../../ui';
import { announceRef } from '../../ui/announcer';
import { DisabledRulesNote } from '../../views/DisabledRulesNote';
import { useSentenceInView } from '../reader/useSentenceInView';

export interface ExerciseAction {
  readonly label: string;
  readonly isDisabled?: boolean;
  go(): void;
}

/** What an exercise is currently showing. The page or embed that hosts the exercise decides on the layout. */
export interface ExerciseView {
  /** A key that changes with the exercise's phase or question, so that the focus can move to the new buttons. */
  readonly moment: string;
  readonly picture: ReactNode;
  readonly sentence: ReactNode;
  /** A long caption from the exercise. Room is reserved for it, so that the layout shifts less between captions. */
  readonly longest: string;
  /** Secondary text below the caption. */
  readonly aside?: ReactNode;
  /** The answer buttons, while a question is open. */
  readonly answers?: ReactNode;
  /** The primary button. `other` is the secondary one. */
  readonly next?: ExerciseAction | null;
  readonly other?: ExerciseAction | null;
  readonly onBack?: (() => void) | null;
  /** Rarely used commands, shown in a menu. */
  readonly items: readonly MenuItem[];
}

export const itemOfAction = ({ label, go }: ExerciseAction) => menuItem(label, go);

export function ExerciseScene({ exercise }: { readonly exercise: ExerciseView }) {
  const { app, pages } = useTexts();
  const { picture, sentence, longest, aside } = exercise;
  const caption = useSentenceInView(exercise.moment);
  return (
    <div className="tour__main column exercise-scene">
      <section className="tour__stage" aria-label={app.regions.stage}>
        {picture}
      </section>
      <div className="tour__rules">
        <DisabledRulesNote className="tour__off" />
      </div>
      <section id="narration" ref={caption} className="tour__words" aria-label={pages.story.narration} tabIndex={-1}>
        <p className="tour__sentence is-long" data-longest={longest} ref={announceRef}>
          <span>{sentence}</span>
        </p>
        <div className="tour__hand" ref={announceRef} data-lines>
          {aside}
        </div>
      </section>
    </div>
  );
}

/** The exercise's row of controls. `children` are shown at the end of the row. */
export function ExerciseControls({
  exercise,
  children,
}: {
  readonly exercise: ExerciseView;
  readonly children?: ReactNode;
}) {
  const { story } = useTexts().pages;
  const { moment, answers, next, other, onBack } = exercise;
  const main = useRef<HTMLDivElement>(null);
  const shown = useRef(moment);
  // Restore the focus when the focused button disappears, but never take it from an iframe's host page.
  useEffect(() => {
    const isLost = document.hasFocus() && document.activeElement?.matches('body, .controls__next');
    if (shown.current !== moment && isLost)
      [...(main.current?.querySelectorAll<HTMLElement>('.is-open, .controls__next') ?? [])]
        .at(-1)
        ?.focus({ preventScroll: true });
    shown.current = moment;
  }, [moment]);
  return (
    <fieldset className="controls exercise-controls" aria-label={story.controls}>
      <div className="controls__start">
        {onBack && (
          <IconButton icon={<Icon name="previous" size={18} />} label={story.back} tip="above-start" onClick={onBack} />
        )}
      </div>
      <div ref={main} className="controls__main">
        {answers}
        {other && (
          <Button variant="plain" className="controls__next" onClick={onSingleClick(other.go)}>
            {other.label}
          </Button>
        )}
        {next && (
          <Button
            variant="primary"
            className="controls__next"
            disabled={next.isDisabled}
            onClick={onSingleClick(next.go)}
          >
            {next.label}
          </Button>
        )}
      </div>
      <div className="exercise-controls__end">{children}</div>
    </fieldset>
  );
}

export function ExerciseMenu({ items }: Pick<ExerciseView, 'items'>) {
  const { menu } = useTexts(CHALLENGE_LIST_TEXTS);
  return items.length === 0 ? null : <IconMenuButton label={menu} items={() => items} />;
}

interface OpenQuestionProps {
  readonly label: string;
  /** Shown before the label, to say which of several questions this is. */
  readonly place?: string | undefined;
  /** Whether the caption above asks the question. Then `label` isn't shown, and shouldn't repeat the question. */
  readonly isInCaption?: boolean;
  /** A button that confirms several answers. */
  readonly confirm?: ReactNode;
  readonly children?: ReactNode;
}

/** A question and its answer buttons, styled like the questions in a tour. */
export function OpenQuestion({ label, place, isInCaption = false, confirm, children }: OpenQuestionProps) {
  return (
    <fieldset tabIndex={-1} className="step-question is-open" aria-label={label}>
      {isInCaption ? null : (
        <p>
          {place && <small className="exercise-place">{place} </small>}
          {label}
        </p>
      )}
      <div className="step-question__options">{children}</div>
      {confirm}
    </fieldset>
  );
}

/** An answer with a check mark or a cross. */
export function Marked({ isRight, children }: { readonly isRight: boolean; readonly children: ReactNode }) {
  return (
    <span className={`exercise-mark${isRight ? '' : ' is-wrong'}`}>
      <Icon name={isRight ? 'check' : 'close'} />
      {children}
    </span>
  );
}
