/** Starts the embed: reads the options, loads the content, renders it, then accepts messages and plays. */
import { loadText } from '../../store/browser-storage';
import './embed.css';
import '../../ui/globals';
import { createRoot } from 'react-dom/client';
import { CurrentProtocolTextsProvider } from '../../activities/user-protocol/CurrentProtocolTextsProvider';
import { EMBED_DEFAULTS, type EmbedOptionError, parseEmbedOptions } from '../../engine/share/embed-options';
import { EMBED_TEXTS, LANGUAGES, negotiateLanguage, STARTUP_TEXTS, type Texts, TextsProvider } from '../../i18n';
import type { ProtocolTextAdapter } from '../../picture/texts/protocol-text-adapter';
import { StoreProvider } from '../../store';
import { watchOwnErrors } from '../../store/loading/own-errors';
import { usePreferredTexts } from '../../store/texts/usePreferredTexts';
import { openHostMessageQueue } from '../protocol/host-message-queue';
import { listenToSlideVisibility } from '../slides/slide-visibility';
import { openHostPageBridge } from './api/host-page-bridge';
import type { EmbedLoadErrorKind } from './content/embed-content-types';
import { fetchEmbedContent } from './content/load-content';
import { suggestParameterName } from './content/misspelt-parameters';
import { preloadProtocolTexts } from './content/preload-protocol-texts';
import { EmbedModelProvider } from './embed-context';
import type { EmbedModel } from './embed-model';
import { createEmbedModel, embedErrorMessage } from './embed-model';
import { openLecture } from './lecture/open-lecture';
import { pauseAtEnd } from './playback/pause-at-end';
import { watchVisibility } from './playback/visibility';
import { EmbedErrorBoundary } from './views/EmbedErrorBoundary';
import { EmbedPlayer, LazyEmbedStory } from './views/EmbedPlayer';

export async function startEmbed(root: HTMLElement): Promise<void> {
  const inbox = openHostMessageQueue();
  const askDeck = listenToSlideVisibility(inbox);
  const fields = [...fieldsOf(window.location)];
  // An embed without parameters shows a running cluster.
  const { options, faults } = parseEmbedOptions(fields.length === 0 ? [['autoplay', '1']] : fields, LANGUAGES);
  warn(faults);
  const language = negotiateLanguage(options.lang, navigator.languages);
  // Only a preload: the lazy component shows the error if loading fails.
  const loadReader = () => LazyEmbedStory.load(language).catch(() => undefined);
  if (options.story !== null) loadReader();
  const unfetched: unknown[] = [];
  const fetched = fetchEmbedContent(options, language).catch((error) => {
    unfetched.push(error);
    return fetchEmbedContent(EMBED_DEFAULTS);
  });
  const copies = options.sync === null && options.role === null ? null : import('./sync/sync-embeds').catch(() => null);
  const spoken = fetched.then(({ run, protocol }) => preloadProtocolTexts(language, run?.protocol ?? protocol));
  const loaded = Promise.all([fetched, STARTUP_TEXTS.load(language), copies, EMBED_TEXTS.load(language), spoken]);
  const [content, texts, follow, , speak] = await loaded.catch((error) => {
    showStill(root);
    window.parent.postMessage({ raftarium: 1, type: 'error', error: embedErrorMessage(error) }, options.origin ?? '*');
    throw error;
  });
  if (content.story !== null) await loadReader();
  const embed = createEmbedModel(watchVisibility(root), options, content);
  if (unfetched.length > 0) embed.set({ missing: true });
  embed.set({
    misspelt: faults.flatMap(({ type, name }) => (type === 'unknown' && suggestParameterName(name) ? name : [])),
  });
  const page = createRoot(root);
  page.render(<Page embed={embed} texts={texts} speak={speak} />);
  const destroy = () => {
    leave?.();
    embed.store.dispose();
    bridge.end();
    page.unmount();
  };
  const leave = follow?.joinSyncGroup(embed, inbox);
  const bridge = openHostPageBridge({ embed, root, destroy }, inbox);
  embed.emit = bridge.emit;
  askDeck(embed, bridge);
  if (content.fault !== null) embed.fail(FAULTS[content.fault]);
  unfetched.forEach(embed.fail);
  watchOwnErrors((error) => embed.fail(error));
  keepPageScrolling();
  // If a host changes the parameters after the `#`, the browser does not reload the frame by itself.
  window.addEventListener('hashchange', () => window.location.reload());
  import('./playback/keyboard-shortcuts')
    .then(({ listenToEmbedShortcuts }) => listenToEmbedShortcuts(embed, bridge))
    .catch(embed.fail);
  if (wasInLecture()) openLecture(embed, true);
  pauseAtEnd(embed);
  if (options.autoplay)
    import('./playback/autoplay').then(({ beginAutoplay }) => beginAutoplay(embed)).catch(embed.fail);
}

/** Whether the page was reloaded during a lecture. */
const wasInLecture = (): boolean => loadText(window.location.href, 'sessionStorage') !== null;

/** Error messages for the host, by what could not be opened. */
const FAULTS: Readonly<Record<EmbedLoadErrorKind, string>> = {
  run: 'The run cannot be read: a fresh cluster is shown.',
  code: 'The run brings its own code, which only the page itself runs: a fresh cluster is shown.',
  scenario: 'There is no such scenario: a fresh cluster is shown.',
  story: 'There is no such chapter: a fresh cluster is shown.',
  challenge: 'There is no such challenge: a fresh cluster is shown.',
  step: 'There is no such cue: the beginning is shown.',
};

/** If even the texts can't be loaded, shows the static picture from the `<noscript>` element. */
function showStill(root: HTMLElement): void {
  root.innerHTML = document.querySelector('noscript')?.textContent ?? '';
}

interface PageProps {
  readonly embed: EmbedModel;
  readonly texts: Texts;
  /** Adapts the texts for the first picture of a non-Raft protocol. */
  readonly speak: ProtocolTextAdapter | undefined;
}

function Page({ embed, texts, speak }: PageProps) {
  return (
    <StoreProvider value={embed.store}>
      <EmbedModelProvider value={embed}>
        <InLanguage initial={texts} speak={speak} />
      </EmbedModelProvider>
    </StoreProvider>
  );
}

function InLanguage({ initial, speak }: { readonly initial: Texts; readonly speak: ProtocolTextAdapter | undefined }) {
  const texts = usePreferredTexts(initial);
  return (
    <TextsProvider value={texts}>
      <CurrentProtocolTextsProvider first={speak}>
        <EmbedErrorBoundary>
          <EmbedPlayer />
        </EmbedErrorBoundary>
      </CurrentProtocolTextsProvider>
    </TextsProvider>
  );
}

/** The parameters that pym.js adds to the URL of every frame. */
const PYM_PARAMETERS = ['childId', 'initialWidth', 'parentTitle', 'parentUrl'];

/** The parameters in the query string, followed by those in the hash. */
function fieldsOf({ search, hash }: Location): [string, string][] {
  const fields = [...new URLSearchParams(search), ...new URLSearchParams(hash.slice(1))];
  return fields.filter(([name]) => !PYM_PARAMETERS.includes(name));
}

/** Logs what is wrong with the options. */
function warn(faults: readonly EmbedOptionError[]): void {
  if (faults.length === 0) return;
  const all = faults.map(({ type, name, value }) =>
    type === 'unknown' ? `there is no "${name.slice(0, 60)}"` : `"${name}" cannot be "${value.slice(0, 60)}"`,
  );
  console.warn(`Raftarium: ${all.join('; ')}.`);
}

/** Leaves vertical scrolling to the host page. The embed only handles it while Ctrl or Shift is held. */
function keepPageScrolling(): void {
  const onWheel = (event: WheelEvent) => {
    if (!event.ctrlKey && !event.shiftKey && Math.abs(event.deltaY) >= Math.abs(event.deltaX)) {
      event.stopImmediatePropagation();
    }
  };
  window.addEventListener('wheel', onWheel, { capture: true, passive: true });
}
