import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react';
import { formatInstant, formatPlaybackRate, useTexts } from '../i18n';
import { PLAYBACK_RATES, useAppState, useAppStore } from '../store';
import { Button, Icon, IconButton, MenuButton, type MenuItem, SegmentedControl } from '../ui';

const SPEED_PRESETS: readonly number[] = [1 / 100, 1 / 20, 1 / 5, 1];

/** Playback controls: back, play or pause, forward, time, speed, and jumps between key moments. */
export function PlaybackControls() {
  const store = useAppStore();
  const texts = useTexts();
  const { transport } = texts.app;
  return (
    <fieldset className="transport" aria-label={transport.label}>
      <IconButton
        variant="outline"
        tip="above-start"
        label={transport.back}
        hint={texts.keyName('ArrowLeft')}
        icon={<Icon name="back" />}
        onClick={() => store.stepEvent(-1)}
      />
      <PlayButton />
      <IconButton
        variant="outline"
        tip="above"
        label={transport.forward}
        hint={texts.keyName('ArrowRight')}
        icon={<Icon name="forward" />}
        onClick={() => store.stepEvent(1)}
      />
      <TimeReadout />
      <SpeedControl />
      <span className="transport__moments">
        <IconButton
          tip="above"
          label={transport.previousMoment}
          hint={texts.keyName('Shift+ArrowLeft')}
          icon={<Icon name="previous" />}
          onClick={() => store.stepMark(-1)}
        />
        <IconButton
          tip="above"
          label={transport.nextMoment}
          hint={texts.keyName('Shift+ArrowRight')}
          icon={<Icon name="next" />}
          onClick={() => store.stepMark(1)}
        />
      </span>
    </fieldset>
  );
}

/** Play or pause, the time, and the speed as a menu. */
export function BriefPlaybackControls() {
  const texts = useTexts().app.transport;
  const rate = useAppState((state) => (state.playback.auto ? 0 : state.playback.rate));
  return (
    <fieldset className="transport" aria-label={texts.label}>
      <PlayButton />
      <TimeReadout />
      <SpeedMenu>{rate === 0 ? texts.auto : formatPlaybackRate(rate)}</SpeedMenu>
    </fieldset>
  );
}

export function PlayButton({ tip = 'above-start' }: Pick<ComponentProps<typeof IconButton>, 'tip'>) {
  const store = useAppStore();
  const texts = useTexts();
  const playing = useAppState((state) => state.playback.playing);
  return (
    <IconButton
      variant={playing ? 'plain' : 'outline'}
      tip={tip}
      label={playing ? texts.app.transport.pause : texts.app.transport.play}
      hint={texts.keyName(' ')}
      icon={<Icon name={playing ? 'pause' : 'play'} />}
      onClick={() => store.toggle()}
    />
  );
}

export function SpeedControl() {
  const store = useAppStore();
  const texts = useTexts().app.transport;
  const rate = useAppState((state) => state.playback.rate);
  const auto = useAppState((state) => state.playback.auto);
  // At automatic speed, the stored rate is not a choice of the user's.
  const isShown = auto || SPEED_PRESETS.includes(rate);
  const rates = isShown ? SPEED_PRESETS : [...SPEED_PRESETS, rate].sort((a, b) => a - b);
  const choices = rates.map((value) => ({ value, label: formatPlaybackRate(value) }));
  return (
    <span className="transport__speed">
      <SegmentedControl
        label={texts.speed}
        value={auto ? 0 : rate}
        choices={[{ value: 0, label: texts.auto }, ...choices]}
        onChange={(value) => (value === 0 ? store.setAuto(true) : store.setRate(value))}
      />
      <SpeedMenu />
    </span>
  );
}

/** The menu of all speeds. */
function SpeedMenu({ children }: { readonly children?: string }) {
  const store = useAppStore();
  const texts = useTexts().app.transport;
  const rate = useAppState((state) => (state.playback.auto ? 0 : state.playback.rate));
  const items = () =>
    [0, ...PLAYBACK_RATES].map(
      (value): MenuItem => ({
        type: 'item',
        id: String(value),
        label: value === 0 ? texts.auto : formatPlaybackRate(value),
        checked: value === rate,
        onSelect: () => (value === 0 ? store.setAuto(true) : store.setRate(value)),
      }),
    );
  return (
    <MenuButton
      hideArrow={children === undefined}
      className={children === undefined ? 'button button--plain button--icon' : 'button button--plain'}
      label={children === undefined ? texts.moreSpeeds : `${texts.speed} ${children}`}
      items={items}
    >
      {children ?? <Icon name="more" />}
    </MenuButton>
  );
}

/** On phones: one row, with the scrubber as its `children`. */
export function MobilePlaybackControls({ children }: { readonly children: ReactNode }) {
  const store = useAppStore();
  const texts = useTexts().app.transport;
  const playing = useAppState((state) => state.playback.playing);
  const rate = useAppState((state) => (state.playback.auto ? 0 : state.playback.rate));
  return (
    <fieldset className="transport transport--narrow" aria-label={texts.label}>
      <Button variant="plain" aria-label={texts.back} onClick={() => store.stepEvent(-1)}>
        <Icon name="back" size={18} />
      </Button>
      <Button
        variant={playing ? 'plain' : 'outline'}
        aria-label={playing ? texts.pause : texts.play}
        onClick={() => store.toggle()}
      >
        <Icon name={playing ? 'pause' : 'play'} size={18} />
      </Button>
      <Button variant="plain" aria-label={texts.forward} onClick={() => store.stepEvent(1)}>
        <Icon name="forward" size={18} />
      </Button>
      {children || <span />}
      <SpeedMenu>{rate === 0 ? texts.auto : formatPlaybackRate(rate)}</SpeedMenu>
    </fieldset>
  );
}

/** Between ticks, the shortest gap between two texts of the clock, in real milliseconds. */
const CLOCK_INTERVAL = 100;

/**
 * The current virtual time, updated outside React. Ticks alone are too rare: on a busy device they come once a second.
 * Updating it in every frame would lower the frame rate by a quarter.
 */
function TimeReadout() {
  const store = useAppStore();
  const texts = useTexts().app.transport;
  const ref = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    let length = 0;
    let shownAt = 0;
    const show = (time: number) => {
      const { current } = ref;
      if (current === null) return;
      const text = formatInstant(time);
      if (text === current.textContent) return;
      current.textContent = text;
      shownAt = store.now();
      // A fixed size spares the browser the layout of the neighbours.
      if (text.length !== length) current.style.setProperty('--length', String(text.length));
      length = text.length;
    };
    show(store.time());
    const stopTicks = store.subscribeTick(show);
    const stopTime = store.subscribeTime((time) => {
      if (store.now() - shownAt >= CLOCK_INTERVAL) show(time);
    });
    const stopState = store.subscribe((state, before) => {
      if (state.playback.playing !== before.playback.playing) show(store.time());
    });
    return () => {
      stopTicks();
      stopTime();
      stopState();
    };
  }, [store]);
  return (
    <div className="time__now" translate="no">
      <span className="unseen">{texts.now}: </span>
      <span ref={ref} className="time__digits" />
    </div>
  );
}
