import { type ComponentProps, type ReactNode, useRef } from 'react';
import { formatInstant, formatPlaybackRate, useTexts } from '../i18n';
import { followedServer, type TimeDirection, useAppState, useAppStore } from '../store';
import { Icon, IconButton, MenuButton, menuItem } from '../ui';
import { useBrowserLayoutEffect } from '../ui/useBrowserLayoutEffect';

/** The speeds in the menu, where 0 means automatic. The [ and ] keys step through a longer list. */
const SPEEDS: readonly number[] = [0, 1 / 100, 1 / 20, 1 / 5, 1];

/**
 * Play or pause, one event back or forward, the time, and the speed.
 *
 * @param scrubber takes the place of the time on a phone, where everything is in one row
 */
export function PlaybackControls({ scrubber }: { readonly scrubber?: ReactNode }) {
  const { transport } = useTexts().app;
  return (
    <fieldset className={scrubber ? 'transport transport--narrow' : 'transport'} aria-label={transport.label}>
      <StepButton direction={-1} />
      <PlayButton />
      <StepButton direction={1} />
      {scrubber ?? <TimeReadout />}
      <SpeedMenu />
    </fieldset>
  );
}

function StepButton({ direction }: { readonly direction: TimeDirection }) {
  const store = useAppStore();
  const texts = useTexts();
  const followed = useAppState(followedServer);
  const name = direction < 0 ? 'back' : 'forward';
  return (
    <IconButton
      tip="above-start"
      label={followed === null ? texts.app.transport[name] : texts.app.transport.eventOf(direction, followed)}
      hint={texts.keyName(direction < 0 ? 'ArrowLeft' : 'ArrowRight')}
      icon={
        <>
          <Icon name={name} />
          {followed !== null && <small className="transport__only">{texts.app.transport.only(followed)}</small>}
        </>
      }
      onClick={() => store.stepEvent(direction, true)}
    />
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

function SpeedMenu() {
  const store = useAppStore();
  const texts = useTexts().app.transport;
  const rate = useAppState((state) => (state.playback.auto ? 0 : state.playback.rate));
  const nameOf = (value: number) => (value === 0 ? texts.auto : formatPlaybackRate(value));
  const items = () =>
    SPEEDS.map((value) =>
      menuItem(nameOf(value), () => (value === 0 ? store.setAuto(true) : store.setRate(value)), {
        checked: value === rate,
      }),
    );
  return (
    <MenuButton className="button button--plain" label={`${texts.speed} ${nameOf(rate)}`} items={items}>
      {nameOf(rate)}
    </MenuButton>
  );
}

/** The minimum time between clock updates, not counting the store's ticks, in real milliseconds. */
const CLOCK_INTERVAL = 100;

/**
 * Shows the virtual time, updating it outside React. The store's ticks come only once a second on a busy device, which
 * is too rare, but updating on every frame would lower the frame rate by a quarter.
 */
function TimeReadout() {
  const store = useAppStore();
  const texts = useTexts().app.transport;
  const ref = useRef<HTMLSpanElement>(null);
  // While a page is suspended, the element is out of reach. Unlike other effects, this one then runs again.
  useBrowserLayoutEffect(() => {
    let length = 0;
    let shownAt = 0;
    const show = (time: number) => {
      const { current } = ref;
      if (current === null) return;
      const text = formatInstant(time);
      if (text === current.textContent) return;
      current.textContent = text;
      shownAt = store.now();
      // A fixed width keeps the browser from laying out the neighboring controls on each update.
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
