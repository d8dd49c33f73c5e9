import { useEffect, useMemo, useRef, useState } from 'react';
import { entriesBetween } from '../../engine/cluster-model';
import { advanceCluster, createRaftCluster, type Microseconds, type Run, runOfRaftGroup } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { createTrace } from '../../engine/trace/trace-operations';
import { useTexts } from '../../i18n';
import { type Chapter, findCuePositions, sideBySideRunsOfAct } from '../../lessons/chapters';
import { findChapter } from '../../lessons/chapters/catalogue';
import { termColorClassName } from '../../picture/canvas/canvas-styles';
import { Stage } from '../../picture/stage/Stage';
import { type StageTexts, staticFrameSource } from '../../picture/stage/stage-types';
import { EMPTY_SERVER_DETAIL_LABELS } from '../../picture/texts/server-labels';

/** The runs at one instant; most chapters have one. */
interface Scene {
  readonly frames: readonly Frame[];
  readonly hasLogs: boolean;
}

/** A chapter's run at its best moment, drawn once it comes into view. */
export function ChapterThumbnail({ id }: { readonly id: string }) {
  const box = useRef<HTMLDivElement>(null);
  const [scene, setScene] = useState<Scene | null>(null);
  useEffect(() => {
    let isWanted = true;
    const draw = async () => {
      const story = await findChapter(id)?.load();
      // Yields to the event loop, so that the list can be scrolled meanwhile.
      await new Promise((resolve) => setTimeout(resolve));
      if (isWanted && story !== undefined) setScene(sceneOf(story.chapter));
    };
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      // Without its picture, a chapter can still be opened.
      draw().catch(() => undefined);
    });
    if (box.current !== null) observer.observe(box.current);
    return () => {
      isWanted = false;
      observer.disconnect();
    };
  }, [id]);
  return (
    <div
      ref={box}
      className={scene !== null && scene.frames.length > 1 ? 'still still--several' : 'still'}
      aria-hidden="true"
      inert
    >
      {scene?.frames.map((frame, i) =>
        // biome-ignore lint/suspicious/noArrayIndexKey: the pictures stay in their order.
        scene.hasLogs ? <Logs key={i} frame={frame} /> : <Cluster key={i} frame={frame} />,
      )}
    </div>
  );
}

function sceneOf(chapter: Chapter): Scene {
  const { acts, stage, thumbnailCue } = chapter;
  if (thumbnailCue !== undefined) {
    // Cues depend only on those before them in the same act.
    const act = acts.find(({ cues }) => cues.some(({ id }) => id === thumbnailCue)) ?? acts[0];
    const stops = findCuePositions({ ...chapter, acts: [act] });
    const time = stops.ok ? (stops.value.find(({ cue }) => cue.id === thumbnailCue)?.time ?? 0) : 0;
    return {
      frames: sideBySideRunsOfAct(act).map(({ run, shift }) => frameAt(createTrace(run), time + shift)),
      hasLogs: false,
    };
  }
  const { run, until } = acts[0].scenario;
  const trace = createTrace(runOfRaftGroup(run, 1));
  const time = bestMoment(trace.run as Run, until, stage !== undefined);
  return { frames: [frameAt(trace, time)], hasLogs: stage !== undefined };
}

const SAMPLE_COUNT = 40;
/** The most entries of a log that are drawn. */
const COLUMNS = 8;

/** The instant with the most to see: two leaders, cuts, crashes and messages, or logs that differ. */
function bestMoment(run: Run, until: Microseconds, hasLogs: boolean): Microseconds {
  const cluster = createRaftCluster(run);
  let best = { time: until, worth: 0 };
  for (let i = 1; i <= SAMPLE_COUNT; i++) {
    const time = Math.round((until * i) / SAMPLE_COUNT);
    advanceCluster(cluster, run, time);
    const { hosts, flights, network } = cluster;
    const leaders = hosts.filter(({ status, server }) => status === 'up' && server.role === 'leader').length;
    const down = hosts.filter(({ status }) => status !== 'up').length;
    const sides = new Set(network.groups).size - 1;
    const logs = new Set(hosts.map(({ server }) => server.log)).size;
    const entries = Math.max(...hosts.map(({ server }) => server.log.index));
    const worth = hasLogs
      ? 3 * logs + Math.min(COLUMNS, entries)
      : Math.min(5, flights.length) + 12 * Math.max(0, leaders - 1) + 2 * down + 3 * sides;
    if (worth > best.worth) best = { time, worth };
  }
  return best.time;
}

const SIZE = { width: 400, height: 240 };

/** The ring without labels, so that it fills the picture. */
function Cluster({ frame }: { readonly frame: Frame }) {
  const { stage } = useTexts();
  const texts = useMemo(() => withoutLabels(stage), [stage]);
  const source = useMemo(() => staticFrameSource(frame), [frame]);
  return <Stage source={source} texts={texts} size={SIZE} radius={36} showSides={false} paused reducedMotion />;
}

const withoutLabels = (texts: StageTexts): StageTexts => ({
  ...texts,
  ...EMPTY_SERVER_DETAIL_LABELS,
  says: () => '',
  states: [],
  usualStates: [],
  standing: { ...texts.standing, learner: '' },
  crashed: '',
  paused: '',
});

/** The last entries of each server, dashed until they are committed. */
function Logs({ frame: { servers } }: { readonly frame: Frame }) {
  const longest = Math.max(...servers.map(({ log }) => log.index));
  const first = Math.max(1, longest - COLUMNS + 1);
  const height = SIZE.height / servers.length;
  const width = SIZE.width / Math.max(5, longest - first + 1);
  return (
    <svg viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} aria-hidden="true">
      {servers.map(({ id, log, commitIndex }) =>
        entriesBetween(log, first, log.index).map(({ index, term }) => (
          <rect
            key={`${id}.${index}`}
            className={`still__cell ${termColorClassName(term)}${index > commitIndex ? ' is-open' : ''}`}
            x={(index - first) * width + 3}
            y={(id - 1) * height + 3}
            width={width - 6}
            height={height - 6}
            rx={5}
          />
        )),
      )}
    </svg>
  );
}
