import {
  type Ref,
  type RefObject,
  useCallback,
  useEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { EmbedOptions } from '../../engine/share/embed-options';
import {
  EMBED_SNIPPET_KINDS,
  embedSnippet,
  SLIDE_IFRAME_SIZES,
  THEME_AWARE_SNIPPETS,
} from '../../engine/share/embed-snippet';
import { embedRelativeUrl } from '../../engine/share/serialize-embed-options';
import { EMBED_BUILDER_TEXTS, PROTOCOL_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { preloadForAddress } from '../../store/loading/preload-for-address';
import { chapterLectureAddress, protocolAddress, scenarioAddress } from '../../store/route';
import { Checkbox, SegmentedControl, useSize } from '../../ui';
import { useSettled } from '../../ui/useSettled';
import { currentHistoryEntry } from '../shell/useScrollRestoration';
import { CopyButton } from './CopyButton';
import { DownloadButton } from './DownloadButton';
import { EmbedOptionsForm, SCENARIO_CHOICES } from './EmbedOptionsForm';
import {
  DEFAULT_EMBED_DRAFT,
  draftFromPageLink,
  draftFromPastedLink,
  draftFromPreview,
  draftFullPageAddress,
  draftToEmbedOptions,
  EMBED_SIZE_LIMITS,
  type EmbedDraft,
  type EmbedPreviewHeight,
  embedDraftHeight,
  embedViewsOfStory,
  growEmbedPreviewHeight,
  parseEmbedSize,
  protocolOfEmbedOptions,
  updateEmbedDraft,
} from './embed-draft';
import { type FilesPlace, FilesPlaceField } from './FilesPlace';
import { useChosenStory } from './PartFields';
import { useDraft } from './useDraft';

/** Options on one side, the preview and the code to copy on the other. */
export function EmbedBuilder({ link, place }: { readonly link: string; readonly place: FilesPlace }) {
  // Opening the same link again later starts over, because that's a new entry in the history.
  const [draft, setDraft] = useDraft(`iframe.${currentHistoryEntry()}.${link}`, () =>
    draftFromPageLink(DEFAULT_EMBED_DRAFT, link),
  );
  const change = async (fields: Partial<EmbedDraft>) => {
    const apply = () => setDraft((before) => updateEmbedDraft(before, fields));
    const { scenario, protocol, link: pasted } = fields;
    // A pasted link may name a scenario instead of a run, which has to be loaded first.
    if (pasted !== undefined) {
      apply();
      if (await preloadForAddress(pasted)) setDraft((before) => draftFromPastedLink(before, pasted));
      return;
    }
    // Loads the scenario or protocol first: the draft needs its start time and default clients.
    const named = scenario !== undefined ? scenarioAddress(scenario) : protocol && protocolAddress(protocol);
    if (named === undefined || (await preloadForAddress(named))) apply();
  };
  const { story } = useChosenStory(draft);
  const needed = draft.content === 'story' && story !== null ? embedViewsOfStory(story) : undefined;
  const { options, faults } = useMemo(() => draftToEmbedOptions(draft, needed), [draft, needed]);
  const { views } = options;
  const slide = SLIDE_IFRAME_SIZES[draft.kind];
  const width = slide?.width ?? parseEmbedSize(draft.width, EMBED_SIZE_LIMITS.width) ?? 640;
  const [room, setRoom] = useState<EmbedPreviewHeight | null>(null);
  const height = slide?.height ?? embedDraftHeight(draft, room);
  const preview = useRef<PreviewHandle>(null);
  // Drop `sync` and `origin`, or the preview would move slides that are open elsewhere, or not respond to this page.
  const previewed = { ...options, sync: null, origin: null, scale: options.scale ?? slide?.scale };
  const address = embedRelativeUrl(previewed, './embed.html');
  const [shown, setShown] = useState<LoadedPreview | null>(null);
  const onRoom = useCallback((now: EmbedPreviewHeight) => setRoom((before) => growEmbedPreviewHeight(before, now)), []);
  const isLow = slide === undefined && room !== null && height < room.height;
  return (
    <section className="builder__main">
      <EmbedOptionsForm
        draft={draft}
        views={views}
        faults={faults}
        height={height}
        fitting={isLow ? room.height : null}
        onChange={change}
        onTake={async () => {
          const taken = await preview.current?.link();
          if (taken !== undefined && (await preloadForAddress(taken)))
            setDraft((before) => draftFromPreview({ ...before, views }, taken));
        }}
      />
      <div className="builder__made">
        <Preview
          ref={preview}
          address={address}
          width={width}
          height={height}
          ownHeight={draft.height}
          onRoom={onRoom}
          onReady={setShown}
        />
        <Code
          place={place}
          draft={draft}
          options={options}
          width={width}
          height={height}
          preview={preview}
          shown={shown?.address === address ? shown : null}
          onChange={change}
        />
      </div>
    </section>
  );
}

/** A preview that has loaded. Each load creates a new object. */
interface LoadedPreview {
  readonly address: string;
}

interface CodeProps {
  readonly place: FilesPlace;
  readonly draft: EmbedDraft;
  readonly options: Partial<EmbedOptions>;
  readonly width: number;
  readonly height: number;
  readonly preview: RefObject<PreviewHandle | null>;
  /** Null until the preview shows these options. */
  readonly shown: LoadedPreview | null;
  readonly onChange: (fields: Partial<EmbedDraft>) => void;
}

/** The embed code for each kind of page, with the lengths of the code and of the embed's URL. */
function Code({ place, draft, options, width, height, preview, shown, onChange }: CodeProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const { common } = useTexts();
  const { names } = useTexts(PROTOCOL_TEXTS);
  const { base } = place;
  const { story: chapter, run, t } = options;
  const { story, part } = useChosenStory(draft);
  const address = `${base}${embedRelativeUrl(options)}`;
  const isChallenge = draft.content === 'challenge';
  const protocol = names[protocolOfEmbedOptions(options)];
  const scenario = useLocalizedResource(draft.content === 'scenario' ? SCENARIO_CHOICES : null).data?.find(
    ({ value }) => value === draft.scenario,
  );
  const about = scenario === undefined ? texts.captionOf(protocol) : common.labeled(protocol, scenario.label);
  const lesson = story?.title && part ? common.labeled(story.title, part.title) : story?.title;
  const usual = isChallenge ? texts.captionChallenge : lesson || about;
  const caption = draft.caption.trim() || usual;
  const picture = usePreviewPicture(preview, shown, draft.kind === 'element' && draft.picture);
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
      picture,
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
      <div className="flow quiet">
        <CopyButton label={texts.copy} text={code} renew={renew} />
        {chapter && (
          <DownloadButton
            address={chapterLectureAddress({ chapter, run: run ?? undefined, stepId: null })}
            stepId={t?.type === 'cue' ? t.id : part?.id}
          />
        )}
        <span>{texts.length(code.length)}</span>
        <span>{common.labeled(texts.addressTitle, texts.length(address.length))}</span>
      </div>
      <SegmentedControl
        label={texts.code}
        value={draft.kind}
        choices={EMBED_SNIPPET_KINDS.map((value) => ({ value, label: texts.kinds[value] }))}
        onChange={(kind) => onChange({ kind })}
      />
      <p className="builder__hint">{texts.hints[draft.kind]}</p>
      {draft.options.theme === 'auto' && !THEME_AWARE_SNIPPETS.includes(draft.kind) ? (
        <p className="builder__hint">{texts.frameTheme}</p>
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
      {draft.kind === 'element' ? (
        <Checkbox label={texts.picture} checked={draft.picture} onChange={(on) => onChange({ picture: on })}>
          {picture === null ? undefined : texts.pictureHint(Math.ceil(picture.length / 1000))}
        </Checkbox>
      ) : null}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard. */}
      <pre translate="no" className="builder__text" tabIndex={0}>
        {code}
      </pre>
    </section>
  );
}

/** The preview as an SVG, or null if it isn't wanted or hasn't been captured for the current preview yet. */
function usePreviewPicture(preview: CodeProps['preview'], shown: LoadedPreview | null, wanted: boolean): string | null {
  const [still, setStill] = useState<{ readonly of: LoadedPreview; readonly picture: string } | null>(null);
  useEffect(() => {
    const handle = preview.current;
    if (shown === null || handle === null || !wanted) return;
    let current = true;
    handle.picture().then(
      (picture) => {
        if (current) setStill({ of: shown, picture });
      },
      () => undefined,
    );
    return () => {
      current = false;
    };
  }, [preview, shown, wanted]);
  return wanted && shown !== null && still?.of === shown ? still.picture : null;
}

const nameOfSlide = () => (crypto.getRandomValues(new Uint16Array(1))[0] ?? 0).toString(36);

interface PreviewHandle {
  /** The link to the full page at the time that the preview shows. */
  link(): Promise<string>;
  /** The stage as SVG. */
  picture(): Promise<string>;
}

interface PreviewProps {
  readonly ref: Ref<PreviewHandle>;
  readonly address: string;
  readonly width: number;
  readonly height: number;
  /** The height as typed. Changing it reloads the preview, because an embed keeps its layout when its frame grows. */
  readonly ownHeight: string;
  /** Called when the frame says which height it needs. */
  readonly onRoom: (room: EmbedPreviewHeight) => void;
  /** Called when the frame has loaded and accepts requests. */
  readonly onReady: (shown: LoadedPreview) => void;
}

const DEBOUNCE_MS = 250;

/** The embed in a frame of its real size, scaled down only if the window is too small. */
function Preview({ ref, address: wantedAddress, width, height, ownHeight, onRoom, onReady }: PreviewProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const box = useRef<HTMLDivElement>(null);
  const frame = useRef<HTMLIFrameElement>(null);
  const room = useSize(box)?.width ?? width;
  const address = useSettled(wantedAddress, DEBOUNCE_MS);
  const key = `${address} ${useSettled(ownHeight, DEBOUNCE_MS)}`;
  const client = useMemo(() => createFrameClient(frame), []);
  useEffect(
    () =>
      client.listen(
        (height) => onRoom({ preview: `${width} ${address}`, height }),
        () => onReady({ address }),
      ),
    [client, address, width, onRoom, onReady],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: another key makes another frame.
  useEffect(() => {
    client.forget();
    if (frame.current !== null) frame.current.src = address;
  }, [client, address, key]);
  useImperativeHandle(
    ref,
    () => ({
      link: () => client.ask<string>('getLink'),
      picture: () => client.ask<string>('screenshot'),
    }),
    [client],
  );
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

/** Talks to the frame through the public message API. */
function createFrameClient(frame: { readonly current: HTMLIFrameElement | null }) {
  const waiting = new Map<number, { done: (value: never) => void; failed: (error: Error) => void }>();
  let ready = false;
  let queue: object[] = [];
  let count = 0;
  const send = (message: object) => {
    if (ready) frame.current?.contentWindow?.postMessage(message, window.location.origin);
    else queue.push(message);
  };
  return {
    ask: <Value,>(type: string): Promise<Value> => {
      const id = ++count;
      send({ raftarium: 1, id, type });
      return new Promise((done, failed) => waiting.set(id, { done, failed }));
    },
    /** Drops pending requests when the frame loads another page. */
    forget: () => {
      ready = false;
      for (const { failed } of waiting.values()) failed(new Error('The preview has changed.'));
      waiting.clear();
      queue = [];
    },
    listen: (onHeight: (height: number) => void, onReady: () => void) => {
      const hear = ({ source, data }: MessageEvent) => {
        if (source !== frame.current?.contentWindow || data?.raftarium !== 1) return;
        if (data.type === 'resize') onHeight(Number(data.height));
        if (data.type === 'ready') {
          ready = true;
          for (const message of queue.splice(0)) send(message);
          onReady();
        }
        const asked = waiting.get(data.id);
        if (data.type !== 'reply' || asked === undefined) return;
        waiting.delete(data.id);
        if (data.ok) asked.done(data.value as never);
        else asked.failed(new Error(String(data.error)));
      };
      window.addEventListener('message', hear);
      return () => window.removeEventListener('message', hear);
    },
  };
}
