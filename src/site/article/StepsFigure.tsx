import { type CSSProperties, type KeyboardEvent, useMemo, useState } from 'react';
import { clamp } from '../../engine/utils';
import { stageHeightOf } from '../../figure/figure-content';
import { figureTextsIn } from '../../i18n/figure-texts';
import type { TextStep } from '../../steps/scenario-steps';
import { ruleOffNoteOf } from '../../steps/step-stage';
import { announceChangesRef } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Icon } from '../../ui/icons';
import { ArticleStage } from './ArticleStage';
import type { ArticleFigureProps } from './figure-props';
import { timelineOf } from './timeline';
import { usePlayhead } from './usePlayhead';

export interface Scene {
  readonly steps: readonly TextStep[];
  /** The index of the step that the caption describes. The figure shows it first. */
  readonly rest: number;
  readonly caption: string;
}

interface StepsFigureProps extends Omit<ArticleFigureProps, 'caption'> {
  /** One scene, or two: with the rule off, and with it on. */
  readonly scenes: readonly Scene[];
  readonly rule?: string;
}

/** The stage's height for a step. It adds room because a tour's steps have more labels than a typical figure does. */
function heightOf({ run, picture }: TextStep): number {
  const arrangement = picture?.arrangement ?? 'rows';
  return stageHeightOf(run.config.servers, arrangement) + (arrangement === 'rows' ? 90 : 20);
}

/** How far each key moves the slider, in tenths of a step. */
const KEYS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
};

/** A range of a lesson's steps, which the reader can play, step through, or scrub. */
export function StepsFigure({ scenes, rule, language, words }: StepsFigureProps) {
  const texts = figureTextsIn(language);
  const timelines = useMemo(() => scenes.map(({ steps }) => timelineOf(steps)), [scenes]);
  const [chosen, setChosen] = useState(0);
  const { steps, rest, caption } = scenes[chosen];
  const { stills, legToNext, legsToEnd, pictureAt } = timelines[chosen];
  const { position, isPlaying, seek, play } = usePlayhead(rest);
  const index = Math.ceil(position);
  const last = steps.length - 1;
  const stage = { language, height: Math.max(...scenes.flatMap((scene) => scene.steps.map(heightOf))) };
  const longest = scenes
    .flatMap((scene) => [scene.caption, ...scene.steps.map(({ sentence }) => sentence.text)])
    .reduce((a, b) => (b.length > a.length ? b : a));
  const ruleOff = ruleOffNoteOf(steps[rest], texts.stage);

  const choose = (scene: number) => {
    setChosen(scene);
    seek(scenes[scene].rest);
  };
  const togglePlay = () => {
    const from = position === last || position === rest ? 0 : position;
    if (isPlaying) seek(position);
    else play(from, legsToEnd(from));
  };
  const next = () => {
    const from = isPlaying ? index : position;
    if (from === last) seek(last);
    else play(from, [legToNext(from)]);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.key in KEYS) || event.altKey || event.metaKey) return;
    event.preventDefault();
    seek(clamp(Math.round(position * 10 + KEYS[event.key]) / 10, 0, last));
  };
  return (
    <>
      {rule && (
        <fieldset className="article__controls article__switch" aria-label={rule}>
          <b>{rule}</b>
          {words.switchStates.map((state, i) => (
            <Button key={state} aria-pressed={i === chosen} onClick={() => choose(i)}>
              {state}
            </Button>
          ))}
          {ruleOff && <span className="article__off">{words.notRaft}</span>}
        </fieldset>
      )}
      {ruleOff && <p className={rule ? 'article__off article__fallback' : 'article__off'}>{ruleOff}</p>}
      {rule && !ruleOff && <b className="article__fallback">{words.switched(rule, words.switchStates[chosen])}</b>}
      <ArticleStage key={chosen} {...stage} still={stills[index]} moving={pictureAt(position)} />
      <div className="article__controls">
        <Button aria-label={texts.back} aria-disabled={position === 0} onClick={() => seek(Math.max(0, index - 1))}>
          <Icon name="previous" />
        </Button>
        <Button variant="primary" data-play aria-label={isPlaying ? texts.pause : texts.play} onClick={togglePlay}>
          <Icon name={isPlaying ? 'pause' : 'play'} />
        </Button>
        <Button aria-label={texts.next} aria-disabled={position === last} onClick={next}>
          <Icon name="next" />
        </Button>
        <input
          type="range"
          style={{ '--done': position / last, '--parts': last } as CSSProperties}
          max={last}
          step={0.005}
          value={position}
          autoComplete="off"
          aria-label={words.position}
          aria-valuetext={texts.step(index + 1, steps.length)}
          onChange={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
          onKeyDown={onKeyDown}
        />
        <span className="article__count" aria-hidden="true">{`${index + 1} / ${steps.length}`}</span>
      </div>
      <figcaption className="article__caption" data-longest={longest}>
        <span ref={announceChangesRef}>{index === rest ? caption : steps[index].sentence.text}</span>
      </figcaption>
      {rule && (
        <div className="article__fallback article__other">
          <b>{words.switched(rule, words.switchStates[1 - chosen])}</b>
          <ArticleStage {...stage} still={timelines[1 - chosen].stills[scenes[1 - chosen].rest]} />
          <p>{scenes[1 - chosen].caption}</p>
        </div>
      )}
    </>
  );
}
