import { type MouseEvent, type SVGProps, useEffect, useRef } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { useAppStore } from '../../../store';
import { lazyComponent } from '../../../store/loading/lazy-component';
import { IconButton } from '../../../ui';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { fullPageUrl, fullPageUrlForEmbed } from '../full-page-url';
import { useShortcutNames } from '../playback/useShortcutNames';
import { LectureButton } from './LectureButton';

const Menus = lazyComponent<object>(
  async () => (await import('./EmbedMenus')).EmbedMenus,
  ({ children }) => <span className="embed__menus">{children}</span>,
);

const Track = lazyComponent<object>(
  async () => (await import('./EmbedSeekBar')).EmbedSeekBar,
  ({ children }) => <div className="embed__track">{children}</div>,
);

/** The controls below the picture, and the link to the full page. */
export function EmbedControlBar() {
  const model = useEmbedModel();
  const texts = useTexts(EMBED_TEXTS);
  const { controls } = useEmbedState((state) => state.options);
  const nameOf = useShortcutNames();
  if (controls === 'none') return null;
  const full = controls === 'full';
  return (
    <div className="embed__controls">
      {full ? (
        <IconButton
          tip="above-start"
          className="embed__step"
          label={texts.back}
          hint={nameOf('markBack')}
          icon={<Shape d={STEP} transform="matrix(-1 0 0 1 16 0)" />}
          onClick={() => model.step(-1)}
        />
      ) : null}
      <PlayButton />
      {full ? (
        <IconButton
          tip="above"
          className="embed__step"
          label={texts.forward}
          hint={nameOf('markForward')}
          icon={<Shape d={STEP} />}
          onClick={() => model.step(1)}
        />
      ) : null}
      <Track />
      {full ? <Menus /> : null}
      <LectureButton />
      <FullPageLink />
    </div>
  );
}

function PlayButton() {
  const model = useEmbedModel();
  const texts = useTexts(EMBED_TEXTS);
  const playing = useEmbedState((state) => state.playing);
  const nameOf = useShortcutNames();
  return (
    <IconButton
      variant="primary"
      tip="above-start"
      label={playing ? texts.pause : texts.play}
      hint={nameOf('play')}
      icon={<Shape d={playing ? 'M4 3h3v10H4zM9 3h3v10H9z' : 'M4.5 2.6v10.8l9-5.4z'} />}
      onClick={() => model.toggle()}
    />
  );
}

/** The step icon, which is a triangle pointing at a bar. */
const STEP = 'M4 3.2v9.6L10.4 8ZM10.8 3.2h1.7v9.6h-1.7z';

/** Inline icons, so that the control bar need not wait for the icon module. */
const Shape = (path: SVGProps<SVGPathElement>) => (
  <svg width="16" height="16" viewBox="0 0 16 16" fill="currentColor" aria-hidden="true">
    <path {...path} />
  </svg>
);

/** A link that opens the same step, exercise, or run and time on the full page. */
export function FullPageLink() {
  const store = useAppStore();
  const model = useEmbedModel();
  useEmbedState((state) => state.content);
  const texts = useTexts(EMBED_TEXTS);
  const link = useRef<HTMLAnchorElement>(null);
  const update = () => {
    const address = fullPageUrlForEmbed(model);
    const { current } = link;
    if (address === null || current === null) return;
    current.href = fullPageUrl(address);
    // The print style sheet shows this URL beside the link.
    current.lastElementChild?.setAttribute('data-address', current.href);
  };
  useEffect(() => {
    store.link().then(update, () => undefined);
    return store.subscribe(({ playback }) => {
      if (!playback.playing) update();
    });
  });
  const onClick = (_: MouseEvent) => {
    model.pause();
    update();
  };
  return (
    <a
      ref={link}
      className="embed__open"
      href={fullPageUrl('#play')}
      target="_blank"
      rel="noopener"
      title={texts.openHint}
      onPointerDown={update}
      onClick={onClick}
    >
      <span className="embed__open-text">{texts.open}</span>
      <svg
        width="14"
        height="14"
        viewBox="0 0 16 16"
        fill="none"
        stroke="currentColor"
        strokeWidth="1.6"
        aria-hidden="true"
      >
        <path d="M12.5 9.5v4h-10v-10h4M9.5 2.5h4v4M13.2 2.8 7.5 8.5" />
      </svg>
      <span className="embed__address" aria-hidden="true" />
    </a>
  );
}
