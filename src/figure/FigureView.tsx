/** Renders a scenario as a figure, inside a shadow root. */
import {
  Component,
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import type { ServerId } from '../engine/cluster-model';
import { compileLesson, eachError, type Lesson, notesOfPoints, type ScenarioError } from '../engine/scenario-text';
import { linesOf } from '../engine/scenario-text/parse/parse-lesson';
import { clamp } from '../engine/utils';
import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { describeMarks } from '../picture/stage/describe-marks';
import { StageDrawing } from '../picture/stage/Stage';
import { StageDescription } from '../picture/stage/StageDescription';
import { browserAnimationFrames } from '../steps/animation-clock';
import type { TextStep } from '../steps/scenario-steps';
import { stillOfStep } from '../steps/step-stage';
import { mayWarn, warningOfStep } from '../steps/step-warning';
import { violationAt } from '../steps/violation-at';
import { announceChangesRef } from '../ui/announcer';
import { useSize } from '../ui/useSize';
import { FigureButtons } from './FigureButtons';
import { FigureCaption } from './FigureCaption';
import { figureTextsFor, stageHeightOfSteps, stepsOfFigure, USUAL_WIDTH } from './figure-content';
import { FigurePlayer } from './figure-player';
import { LiveControls } from './LiveControls';
import type { SiteProps } from './SandboxLink';
import { prefersReducedMotion, useHostPage } from './useHostPage';
import { usePageColors } from './usePageColors';

export interface FigureViewProps extends SiteProps {
  readonly text: string;
  readonly texts: ScenarioFigureTexts;
}

/** Keeps a compiled scenario and its player alive while its view isn't mounted. */
export interface CachedPlayer {
  text?: string;
  compiled?: ReturnType<typeof compileLesson>;
  player?: FigurePlayer;
}

export const playerOf = (steps: readonly TextStep[]) =>
  new FigurePlayer(steps, { ...browserAnimationFrames(), prefersReducedMotion });

/** Compiles a scenario into the cache, unless it's already there. */
export function compileInto(kept: CachedPlayer, text: string): ReturnType<typeof compileLesson> {
  if (kept.compiled !== undefined && kept.text === text) return kept.compiled;
  const compiled = compileLesson(text);
  Object.assign(kept, { text, compiled, player: compiled.ok ? playerOf(stepsOfFigure(compiled.value)) : undefined });
  return compiled;
}

export function FigureView({ text, kept, ...props }: FigureViewProps & { readonly kept?: CachedPlayer }) {
  const compiled = useMemo(() => (kept ? compileInto(kept, text) : compileLesson(text)), [kept, text]);
  const { errors } = props.texts;
  useEffect(() => {
    for (const note of compiled.ok ? notesOfPoints(compiled.value) : [])
      console.warn(`Raftarium: ${errors.point(note)}`);
  }, [compiled, errors]);
  if (!compiled.ok) return <FaultyFigure text={text} error={compiled.error} {...props} />;
  return <LessonFigure key={text} lesson={compiled.value} player={kept?.player} {...props} />;
}

interface BoundaryProps {
  readonly text: string;
  readonly children: ReactNode;
}

/** An error in a figure must not break the host page. Falls back to the source text, as shown without scripts. */
export class FigureBoundary extends Component<BoundaryProps, { readonly text: string; readonly hasFailed: boolean }> {
  override state = { text: this.props.text, hasFailed: false };

  static getDerivedStateFromProps({ text }: BoundaryProps, state: { readonly text: string }) {
    return text === state.text ? null : { text, hasFailed: false };
  }

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override render(): ReactNode {
    return this.state.hasFailed ? <pre translate="no">{this.props.text}</pre> : this.props.children;
  }
}

function FaultyFigure({ text, error, texts }: FigureViewProps & { readonly error: ScenarioError }) {
  const figure = useRef<HTMLElement>(null);
  return (
    <figure className="figure is-faulty" ref={figure} style={usePageColors(figure)}>
      {eachError(error).map((one) => (
        <div key={`${one.line} ${one.type}`}>
          <p>{texts.errors.error(one)}</p>
          <code translate="no">{linesOf(text)[one.line - 1]?.trim().slice(0, 200)}</code>
        </div>
      ))}
    </figure>
  );
}

interface LessonFigureProps extends Omit<FigureViewProps, 'text'> {
  readonly lesson: Lesson;
  readonly player?: FigurePlayer;
}

export function LessonFigure({ lesson, player: given, texts: usual, ...site }: LessonFigureProps) {
  const texts = useMemo(() => figureTextsFor(lesson, usual), [lesson, usual]);
  const [player] = useState(() => given ?? playerOf(stepsOfFigure(lesson)));
  return <PlayerFigure player={player} texts={texts} title={lesson.title} language={lesson.language} {...site} />;
}

interface PlayerFigureProps extends Omit<FigureViewProps, 'text'> {
  readonly player: FigurePlayer;
  readonly title?: string | null;
  readonly language?: string | null;
}

/** Renders a player with any list of steps. It must be inside a figure's shadow root. */
function PlayerFigure({ player, texts, title = null, language, ...site }: PlayerFigureProps) {
  const figure = useRef<HTMLElement>(null);
  const { isOnSlide, isSteppedByDeck } = useHostPage(figure, title, player, texts);
  const state = useSyncExternalStore(player.subscribe, player.state, player.state);
  const [clicked, setSelected] = useState<ServerId>(1);
  const selected = clicked <= state.step.scene.table.rows.length ? clicked : 1;
  const colors = usePageColors(figure);
  const { play } = player.steps[0].scene.figure;
  const { sandbox } = state.step.scene.figure;

  const onKeyDown = (event: KeyboardEvent) => {
    if (play !== 'steps' || isSteppedByDeck || event.altKey || event.ctrlKey || event.metaKey) return;
    if (!/^Arrow(Left|Right)$/.test(event.key)) return;
    // Some host pages use the same keys to go to their next or previous page.
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'ArrowLeft') player.back();
    else if (state.index < player.steps.length - 1 || state.sequel || state.isOnPoster) player.next();
  };
  const height = useMemo(() => stageHeightOfSteps(player.steps), [player]);
  const { step, isLooping, refusal } = state;
  const told = useMemo(() => describe(step, player, texts), [step, player, texts]);
  return (
    <figure
      ref={figure}
      className={`figure${sandbox || player.isLive ? ' is-sandbox' : ''}${isOnSlide ? ' is-slide' : ''}`}
      style={{ ...colors, '--stage-height': `${height}px` } as CSSProperties}
      lang={language ?? undefined}
      aria-label={title ?? texts.stage.name}
      onKeyDown={onKeyDown}
    >
      {player.steps.some(mayWarn) && <FigureWarning player={player} step={step} texts={texts} />}
      <FigureStage
        player={player}
        texts={texts}
        height={height}
        isOnSlide={isOnSlide}
        {...(player.isLive && { onSelect: player.crashOrRestart })}
        {...(sandbox && { selected, onSelect: setSelected })}
      />
      <FigureCaption
        steps={player.steps}
        step={step}
        isLive={!isLooping}
        tried={state.tried}
        onChoose={isSteppedByDeck ? undefined : (option) => player.choose(option)}
        texts={texts}
      />
      {player.isLive && <LiveControls player={player} texts={texts} />}
      <FigureButtons
        player={player}
        state={state}
        selected={selected}
        site={site}
        texts={texts}
        isSteppedByDeck={isSteppedByDeck}
      />
      <p className={refusal === null ? 'unseen' : 'figure__words'} ref={isLooping ? undefined : announceChangesRef}>
        {refusal === null ? told : texts.errors.problem(refusal)}
      </p>
      <div className="figure__sheet" />
    </figure>
  );
}

/**
 * What to announce besides a step's caption: its number if it comes from a line of the scenario, and what happened if
 * it has no caption and isn't step 0.
 */
function describe(step: TextStep, { steps, isLive }: FigurePlayer, texts: ScenarioFigureTexts): string {
  if (isLive) return '';
  const place = step.line === null ? [] : [texts.step(step.number, steps[steps.length - 1].number)];
  if (step.sentence.text !== '' || step.id === '0') return place.join();
  const { situation, subject } = describeMarks(stillOfStep(step, steps), { texts: texts.stage });
  const { join, sentence } = texts.stage.verdicts.spoken;
  return join([...place.map(sentence), ...situation, ...subject]);
}

function FigureWarning({
  player,
  step,
  texts,
}: Pick<FigureStageProps, 'player' | 'texts'> & { readonly step: TextStep }) {
  const violation = () => violationAt(player.picture().trace, player.picture().time);
  const broken = useSyncExternalStore(player.subscribe, violation, violation);
  const className = step.hasImpossibleStart && !broken ? 'figure__off is-quiet' : 'figure__off';
  return <p className={className}>{warningOfStep(step, texts.stage, broken)}</p>;
}

interface FigureStageProps {
  readonly player: FigurePlayer;
  readonly texts: ScenarioFigureTexts;
  /** The height to use until the stage has been measured. */
  readonly height: number;
  readonly isOnSlide: boolean;
  readonly selected?: ServerId;
  readonly onSelect?: (server: ServerId) => void;
}

/** A narrower stage is laid out at this width and then scaled down. */
const LEAST_WIDTH = 320;

/**
 * On a slide, the stage is laid out at no less than this size and scaled to fit: most of its usual height, and the
 * width that its logs need.
 */
const SLIDE_ROOM = {
  height: (usual: number) => Math.min(usual, Math.max(250, 0.85 * usual)),
  width: (entries = 0) => clamp(380 + 50 * entries, 560, 860),
};

function FigureStage({ player, texts, height, isOnSlide, selected, onSelect }: FigureStageProps) {
  const box = useRef<HTMLDivElement>(null);
  const measured = useSize(box);
  const size = measured?.width && measured.height ? measured : { width: USUAL_WIDTH, height };
  const picture = useSyncExternalStore(player.subscribe, player.picture, player.picture);
  const scale = isOnSlide
    ? Math.min(size.height / SLIDE_ROOM.height(height), size.width / SLIDE_ROOM.width(picture.view.entries))
    : Math.min(1, size.width / LEAST_WIDTH);
  const broken = violationAt(picture.trace, picture.time);
  return (
    <div className="figure__stage" ref={box}>
      <StageDrawing
        {...picture}
        size={size}
        scale={scale}
        texts={texts.stage}
        broken={broken}
        selection={selected === undefined ? null : { type: 'server', id: selected }}
        onSelect={onSelect && ((target) => target?.type === 'server' && onSelect(target.id))}
      />
      <StageDescription
        {...picture}
        texts={texts.stage}
        broken={broken}
        isPlaying={player.state().isLooping || Boolean(picture.animation)}
        heading={texts.description}
        isInFigure
      />
    </div>
  );
}
