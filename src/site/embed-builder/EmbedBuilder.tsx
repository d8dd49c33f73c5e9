import { type RefObject, useMemo, useRef, useState } from 'react';
import type { EmbedOptions } from '../../engine/share/embed-options';
import {
  EMBED_SNIPPET_KINDS,
  embedSnippet,
  SLIDE_IFRAME_SIZE,
  THEME_AWARE_SNIPPETS,
} from '../../engine/share/embed-snippet';
import { embedRelativeUrl } from '../../engine/share/serialize-embed-options';
import { EMBED_BUILDER_TEXTS, PROTOCOL_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { useDraft } from '../../presenting/share/useDraft';
import { preloadForAddress } from '../../store/loading/preload-for-address';
import { protocolAddress, scenarioAddress } from '../../store/route';
import { SegmentedControl, useSize } from '../../ui';
import { useSettled } from '../../ui/useSettled';
import { CodeToCopy } from '../../views/CodeToCopy';
import { currentHistoryEntry } from '../shell/useScrollRestoration';
import { EmbedOptionsForm, SCENARIO_CHOICES } from './EmbedOptionsForm';
import {
  DEFAULT_EMBED_DRAFT,
  draftFromPageLink,
  draftFromPreview,
  draftFullPageAddress,
  draftToEmbedOptions,
  EMBED_SIZE_LIMITS,
  type EmbedDraft,
  embedViewsOfStory,
  parseEmbedSize,
  protocolOfEmbedOptions,
  updateEmbedDraft,
  usualSizeOfEmbed,
} from './embed-draft';
import { FigureInstead } from './FigureInstead';
import { FilesPlaceField, useFilesPlace } from './FilesPlace';
import { useChosenStory } from './PartFields';

/** Options on one side, the preview and the code to copy on the other. */
export function EmbedBuilder({ link }: { readonly link: string }) {
  // Opening the same link again later starts over, because that's a new entry in the history.
  const [draft, setDraft] = useDraft(`iframe.${currentHistoryEntry()}.${link}`, () =>
    draftFromPageLink(DEFAULT_EMBED_DRAFT, link),
  );
  // A tab that was open during an update may have chosen a snippet that no longer exists.
  if (!EMBED_SNIPPET_KINDS.includes(draft.kind)) setDraft({ ...draft, kind: DEFAULT_EMBED_DRAFT.kind });
  const change = async (fields: Partial<EmbedDraft>) => {
    const apply = () => setDraft((before) => updateEmbedDraft(before, fields));
    const { scenario, protocol, link: pasted } = fields;
    // A pasted link may name a scenario instead of a run, which has to be loaded first.
    if (pasted !== undefined) {
      apply();
      if (await preloadForAddress(pasted))
        setDraft((before) => (before.link === pasted ? draftFromPageLink(before, pasted) : before));
      return;
    }
    // Loads the scenario or protocol first: the draft needs its start time and default clients.
    const named = scenario !== undefined ? scenarioAddress(scenario) : protocol && protocolAddress(protocol);
    if (named === undefined || (await preloadForAddress(named))) apply();
  };
  const { story } = useChosenStory(draft);
  const needed = draft.content === 'story' && story !== null ? embedViewsOfStory(story) : undefined;
  const { options, faults } = useMemo(() => draftToEmbedOptions(draft, needed), [draft, needed]);
  const slide = draft.kind === 'reveal' ? SLIDE_IFRAME_SIZE : undefined;
  const usual = usualSizeOfEmbed(options);
  const width = slide?.width ?? parseEmbedSize(draft.width, EMBED_SIZE_LIMITS.width) ?? usual.width;
  const height = slide?.height ?? parseEmbedSize(draft.height, EMBED_SIZE_LIMITS.height) ?? usual.height;
  const frame = useRef<HTMLIFrameElement>(null);
  const take = async () => {
    const taken = await linkOfEmbed(frame.current?.contentWindow);
    if (await preloadForAddress(taken)) setDraft((before) => draftFromPreview(before, taken));
  };
  const address = embedRelativeUrl({ ...options, scale: slide?.scale }, './embed.html');
  return (
    <section className="builder__main">
      <EmbedOptionsForm draft={draft} faults={faults} height={height} onChange={change} onTake={take} />
      <div className="builder__made">
        <Preview frame={frame} address={address} width={width} height={height} />
        <Code draft={draft} options={options} width={width} height={height} onChange={change} />
        <FigureInstead key={draft.link + draft.scenario + draft.content} draft={draft} />
      </div>
    </section>
  );
}

interface CodeProps {
  readonly draft: EmbedDraft;
  readonly options: Partial<EmbedOptions>;
  readonly width: number;
  readonly height: number;
  readonly onChange: (fields: Partial<EmbedDraft>) => void;
}

function Code({ draft, options, width, height, onChange }: CodeProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const { common } = useTexts();
  const { names } = useTexts(PROTOCOL_TEXTS);
  const place = useFilesPlace();
  const { base } = place;
  const { story, part } = useChosenStory(draft);
  const isChallenge = draft.content === 'challenge';
  const protocol = names[protocolOfEmbedOptions(options)];
  const scenario = useLocalizedResource(draft.content === 'scenario' ? SCENARIO_CHOICES : null).data?.find(
    ({ value }) => value === draft.scenario,
  );
  const about = scenario === undefined ? texts.captionOf(protocol) : common.labeled(protocol, scenario.label);
  const lesson = story?.title && part ? common.labeled(story.title, part.title) : story?.title;
  const usual = isChallenge ? texts.captionChallenge : lesson || about;
  const caption = draft.caption.trim() || usual;
  const [slide, setSlide] = useState(nameOfSlide);
  const codeOf = (slide: string) =>
    embedSnippet(draft.kind, {
      options,
      base,
      width,
      height,
      title: caption,
      caption,
      link: `${base}${draftFullPageAddress(options)}`,
      slide,
    });
  const code = codeOf(slide);
  /** Each copy gets a new sync name, so that slides do not share one. */
  const renew = () => {
    const next = nameOfSlide();
    setSlide(next);
    return codeOf(next);
  };
  return (
    <section className="builder__code" aria-label={texts.code}>
      <FilesPlaceField place={place} />
      <SegmentedControl
        label={texts.code}
        value={draft.kind}
        choices={EMBED_SNIPPET_KINDS.map((value) => ({ value, label: texts.kinds[value] }))}
        onChange={(kind) => onChange({ kind })}
      />
      <p className="share__hint">{texts.hints[draft.kind]}</p>
      {draft.theme === 'auto' && !THEME_AWARE_SNIPPETS.includes(draft.kind) ? (
        <p className="share__hint">{texts.frameTheme}</p>
      ) : null}
      <label className="builder__caption row">
        <span>{texts.caption}</span>
        <input
          className="input"
          value={draft.caption}
          maxLength={200}
          placeholder={usual}
          onChange={(event) => onChange({ caption: event.target.value })}
        />
      </label>
      <CodeToCopy text={code} renew={renew} />
    </section>
  );
}

const nameOfSlide = () => (crypto.getRandomValues(new Uint16Array(1))[0] ?? 0).toString(36);

interface PreviewProps {
  readonly frame: RefObject<HTMLIFrameElement | null>;
  readonly address: string;
  readonly width: number;
  readonly height: number;
}

const DEBOUNCE_MS = 250;

/** The embed in a frame of its real size, scaled down only if the window is too small. */
function Preview({ frame, address: wantedAddress, width, height }: PreviewProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const box = useRef<HTMLDivElement>(null);
  const room = useSize(box)?.width ?? width;
  const address = useSettled(wantedAddress, DEBOUNCE_MS);
  // An embed keeps its layout when its frame grows, so another height reloads it too.
  const key = `${address} ${useSettled(height, DEBOUNCE_MS)}`;
  const scale = Math.min(1, room / width);
  return (
    <section className="builder__preview" aria-label={texts.preview}>
      <div className="builder__size row quiet">
        <strong>{texts.previewSize(width, height)}</strong>
        {scale < 1 ? <span>{Math.round(scale * 100)} %</span> : null}
      </div>
      <div ref={box} className="builder__box" style={{ height: height * scale + 2 }}>
        {/* A URL that differs only in its hash wouldn't reload the frame, so the key replaces the frame. */}
        <iframe
          key={key}
          ref={frame}
          src={address}
          className="builder__frame"
          title={texts.preview}
          width={width}
          height={height}
          style={{ transform: scale < 1 ? `scale(${scale})` : undefined }}
        />
      </div>
    </section>
  );
}

/** Asks an embed for the link to what it shows, through the public message API. */
const linkOfEmbed = (embed: Window | null | undefined) =>
  new Promise<string>((done) => {
    const hear = ({ source, data }: MessageEvent) => {
      if (source !== embed || data?.type !== 'reply') return;
      window.removeEventListener('message', hear);
      if (data.ok) done(data.value);
    };
    window.addEventListener('message', hear);
    embed?.postMessage({ raftarium: 1, id: 1, type: 'getLink' }, window.location.origin);
  });
