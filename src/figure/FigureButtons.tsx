import { useSyncExternalStore } from 'react';
import type { ServerId } from '../engine/cluster-model';
import { frameAt } from '../engine/trace/frame-at';
import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { serverMovesAt } from '../steps/cluster-actions';
import { Button } from './Button';
import type { FigurePlayer, FigureState } from './figure-player';
import { figureMovesAt, siteCrashesAt } from './live-cluster';
import { MoveButtons } from './MoveButtons';
import { SandboxLink, type SiteProps } from './SandboxLink';

interface FigureButtonsProps {
  readonly player: FigurePlayer;
  readonly state: FigureState;
  /** The server that the buttons of `figure sandbox` act on. */
  readonly selected: ServerId;
  readonly site: SiteProps;
  readonly texts: ScenarioFigureTexts;
  /** Whether a slide deck steps through the figure, which then needs no Back and Next buttons. */
  readonly isSteppedByDeck: boolean;
}

/** The buttons that play a figure's steps, and those for the actions that the reader may take. */
export function FigureButtons(props: FigureButtonsProps) {
  const { player, state, texts, isSteppedByDeck } = props;
  const { buttons, figure } = state.step.scene;
  const play = player.steps.length === 1 || isSteppedByDeck ? 'still' : player.steps[0].scene.figure.play;
  const mayAct = figure.sandbox || buttons.length > 0;
  const hasActed = state.step !== player.steps[state.index];
  const last = player.steps.length - 1;
  const goesOn = state.index < last || Boolean(state.sequel);
  const next = state.sequel === 'takeBack' ? texts.takeBack : (state.step.next ?? texts.next);
  if (play === 'still' && !mayAct) return null;
  return (
    <div className="figure__buttons">
      {play === 'steps' && (
        <>
          {!state.isOnPoster && (
            <Button isOff={state.index === 0 && !hasActed} onClick={() => player.back()}>
              {texts.back}
            </Button>
          )}
          <Button isMain={goesOn || state.isOnPoster} onClick={() => player.next()}>
            {state.isOnPoster ? texts.fromStart : goesOn ? next : texts.again}
          </Button>
          {!state.isOnPoster && (
            <Button isOff={state.index === 0 && !hasActed} label={texts.replay} onClick={() => player.again()}>
              <svg className="figure__icon" viewBox="0 0 16 16" aria-hidden="true">
                <path d="M3 8a5 5 0 1 0 1.6-3.7M4.2 1.4v3.2h3.2" />
              </svg>
            </Button>
          )}
          <span className="figure__count" dir="ltr" aria-hidden="true">
            {player.steps[state.index].number} / {player.steps[last].number}
          </span>
        </>
      )}
      {play === 'loop' && (
        <Button onClick={() => player.setLooping(!state.isLooping)}>
          {state.isLooping ? texts.pause : texts.play}
        </Button>
      )}
      {buttons.map(({ line, label, action }) => (
        <Button key={line} isMain onClick={() => player.act(action)}>
          {label}
        </Button>
      ))}
      {figure.sandbox && <SandboxButtons {...props} />}
      {mayAct && !player.isLive && (
        <Button isOff={!hasActed} onClick={() => player.reset()}>
          {texts.reset}
        </Button>
      )}
      {figure.sandbox && (
        <SandboxLink {...props.site} step={state.step}>
          {texts.open}
        </SandboxLink>
      )}
    </div>
  );
}

/** The moves on the selected server. A live cluster already has buttons for the rest. */
function SandboxButtons({ player, selected, texts }: FigureButtonsProps) {
  const { trace, time } = useSyncExternalStore(player.subscribe, player.picture, player.picture);
  const frame = frameAt(trace, time);
  const writes = figureMovesAt(trace, frame, texts.stage.moves.words).filter(({ name }) => name === 'write');
  const rest = player.isLive ? [] : [...writes, ...siteCrashesAt(trace, frame)];
  return <MoveButtons moves={[...serverMovesAt(trace, frame, selected), ...rest]} player={player} texts={texts} />;
}
