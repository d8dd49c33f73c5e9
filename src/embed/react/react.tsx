'use client';
/** `raftarium/react`: embed and figure as React components, for React 18 and 19, also with server rendering. */
import {
  type CSSProperties,
  type ForwardRefExoticComponent,
  forwardRef,
  type RefAttributes,
  useEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { EmbedOptions } from '../../engine/share/embed-options';
import { defaultEmbedSize } from '../../engine/share/embed-size';
import {
  DEFAULT_EMBED_BASE,
  EMBED_COMMANDS,
  EMBED_PARAMETER_NAMES,
  EmbedClient,
  type EmbedClientMessage,
  type EmbedCommands,
  embedCommandPayload,
  embedSource,
  FRAME_PERMISSIONS,
  LIVE_PARAMETERS,
} from '../protocol/embed-client';

export { Figure, type FigureProps } from './Figure';

/** The parameters of an embed. Times are in milliseconds of virtual time. */
export interface RaftariumParameters {
  /** Defaults to Raft. */
  readonly protocol?: NonNullable<EmbedOptions['protocol']>;
  /** What to show. Set `scenario`, `story`, `challenge`, or `run`, or leave them all out for a new cluster. */
  readonly scenario?: string;
  readonly story?: string;
  readonly challenge?: string;
  readonly code?: string;
  /** The value of `run=` in a link. */
  readonly run?: string;
  /** The time to start at, or `cue:` followed by a step's ID. */
  readonly t?: number | string;
  /** The range to show. `from` and `to` are each a time, or `cue:` followed by a step's ID. */
  readonly from?: number | string;
  readonly to?: number | string;
  readonly servers?: number;
  readonly seed?: number;
  readonly autoplay?: boolean;
  /** A period to repeat, such as `500-900`. */
  readonly loop?: string;
  readonly speed?: EmbedOptions['speed'];
  readonly controls?: EmbedOptions['controls'];
  readonly views?: EmbedOptions['views'];
  readonly word?: string;
  readonly narration?: EmbedOptions['narration'];
  readonly theme?: EmbedOptions['theme'];
  readonly scale?: number;
  readonly motion?: EmbedOptions['motion'];
  readonly lang?: string;
  /** What readers may do. */
  readonly allow?: 'all' | 'none' | EmbedOptions['allow'];
  readonly hotkeys?: EmbedOptions['hotkeys'];
  readonly sync?: string;
  readonly role?: NonNullable<EmbedOptions['role']>;
  readonly origin?: string;
}

type TimedEvent = { readonly t: number };

export interface RaftariumEvents {
  readonly onReady?: () => void;
  readonly onPlay?: (event: TimedEvent) => void;
  readonly onPause?: (event: TimedEvent) => void;
  readonly onSeeked?: (event: TimedEvent) => void;
  readonly onCue?: (event: TimedEvent & { readonly id: string; readonly index: number }) => void;
  readonly onEnded?: (event: EmbedClientMessage) => void;
  /** Reports the height that the embed needs to show all of its views. */
  readonly onResize?: (event: { readonly height: number }) => void;
  readonly onError?: (event: { readonly error: string }) => void;
  readonly onKey?: (event: { readonly code: string }) => void;
  readonly onChallengePredict?: (event: EmbedClientMessage) => void;
  readonly onChallengeAnswer?: (event: EmbedClientMessage) => void;
  /** Called at most four times per second. */
  readonly onTime?: (event: TimedEvent) => void;
  readonly onLink?: (event: TimedEvent & { readonly hash: string }) => void;
  /** Reports events in the cluster. `type` is `raft:leader`, `raft:commit`, and so on. */
  readonly onRaft?: (
    event: TimedEvent & { readonly type: string; readonly server?: number | null; readonly term?: number | null },
  ) => void;
}

export interface RaftariumProps extends RaftariumParameters, RaftariumEvents {
  /** The folder of the embed's files. The default is `/raftarium/` on the same site. */
  readonly base?: string;
  /** Names the frame for screen readers. */
  readonly title?: string;
  readonly width?: number;
  readonly height?: number;
  readonly className?: string;
  readonly style?: CSSProperties;
  /** `lazy` waits to load the iframe until it's near the viewport. */
  readonly loading?: 'lazy' | 'eager';
}

/** The commands of the embed. They wait until it is ready. */
export type RaftariumHandle = EmbedCommands;

export const Raftarium: ForwardRefExoticComponent<RaftariumProps & RefAttributes<RaftariumHandle>> = forwardRef<
  RaftariumHandle,
  RaftariumProps
>(function Raftarium(props, ref) {
  const usual = defaultEmbedSize(props);
  const { base = DEFAULT_EMBED_BASE, title = 'Raftarium', className, style, loading = 'lazy' } = props;
  const { width = usual.width, height = usual.height } = props;
  const parameters = Object.fromEntries(EMBED_PARAMETER_NAMES.map((name) => [name, textOf(props[name])]));
  const wanted = { key: embedSource(base, { ...parameters, ...LIVE_PARAMETERS }), src: embedSource(base, parameters) };
  const [{ key, src }, setShown] = useState(wanted);
  // Setting state during render makes React render again before anything is painted.
  if (key !== wanted.key) setShown(wanted);

  const frame = useRef<HTMLIFrameElement>(null);
  const latest = useRef(props);
  const [client] = useState(() => new EmbedClient((event) => callEventHandler(latest.current, event)));
  useEffect(() => {
    const element = frame.current;
    latest.current = props;
    client.update(parameters);
    if (element !== null) client.attach(element);
    // Pending commands have to survive another render, and Strict Mode's extra cleanup.
    return () => {
      if (!element?.isConnected) client.detach();
    };
  });

  const more = [props.onTime && 'time', props.onLink && 'link', props.onRaft && 'raft:*'].filter(Boolean).join();
  useEffect(() => {
    if (more !== '') client.command('on', { events: more.split(',') }).catch(() => undefined);
  }, [client, more]);

  const handle = useMemo(() => {
    const method = (type: string) => (argument: unknown) => client.command(type, embedCommandPayload(type, argument));
    return Object.fromEntries(EMBED_COMMANDS.map((type) => [type, method(type)])) as unknown as RaftariumHandle;
  }, [client]);
  useImperativeHandle(ref, () => handle, [handle]);

  return (
    <iframe
      key={key}
      ref={frame}
      src={src}
      title={title}
      width={width}
      height={height}
      loading={loading}
      allow={FRAME_PERMISSIONS}
      className={className}
      style={{
        width,
        maxWidth: '100%',
        aspectRatio: `${width} / ${height}`,
        height: 'auto',
        // If the author sets a height in `style`, only the minimum for narrow windows applies.
        minHeight: usual.least(style?.height === undefined ? height : 0),
        border: 0,
        ...style,
      }}
    />
  );
});

function textOf(value: unknown): string | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value === 'boolean') return String(Number(value));
  return Array.isArray(value) && value.length === 0 ? 'none' : String(value);
}

/** Calls the prop for an event, such as `onChallengeAnswer` for `challenge:answer`. */
function callEventHandler(props: RaftariumProps, event: EmbedClientMessage): void {
  const type = String(event.type).replace(/^raft:.*/, 'raft');
  const name = `on${type.replace(/(?:^|:)(\w)/g, (_, letter: string) => letter.toUpperCase())}`;
  const callback = (props as unknown as Readonly<Record<string, unknown>>)[name];
  if (typeof callback === 'function') callback(event);
}
