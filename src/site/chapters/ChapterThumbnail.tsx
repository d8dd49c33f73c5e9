import { useEffect, useRef, useState } from 'react';
import { advanceCluster, createRaftCluster, type Microseconds, type Run, runOfRaftGroup } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { useTexts } from '../../i18n';
import { type Chapter, findCuePositions, sideBySideRunsOfAct } from '../../lessons/chapters';
import { findChapter } from '../../lessons/chapters/catalogue';
import { StageDrawing } from '../../picture/stage/Stage';
import type { StageMoment, StageView } from '../../picture/stage/stage-view';

type Still = Omit<StageMoment, 'view'>;

/** The runs at one instant; most chapters have one. */
interface Scene {
  readonly stills: readonly Still[];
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
      className={scene !== null && scene.stills.length > 1 ? 'still still--several' : 'still'}
      aria-hidden="true"
      inert
    >
      {scene?.stills.map((still, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the pictures stay in their order.
        <Cluster key={i} {...still} hasLogs={scene.hasLogs} />
      ))}
    </div>
  );
}

function sceneOf(chapter: Chapter): Scene {
  const { acts, thumbnailCue } = chapter;
  if (thumbnailCue !== undefined) {
    // Cues depend only on those before them in the same act.
    const act = acts.find(({ cues }) => cues.some(({ id }) => id === thumbnailCue)) ?? acts[0];
    const positions = findCuePositions({ ...chapter, acts: [act] });
    const time = positions.ok ? (positions.value.find(({ cue }) => cue.id === thumbnailCue)?.time ?? 0) : 0;
    return {
      stills: sideBySideRunsOfAct(act).map(({ run, shift }) => ({ trace: createTrace(run), time: time + shift })),
      hasLogs: false,
    };
  }
  const { run, until } = acts[0].scenario;
  const trace = createTrace(runOfRaftGroup(run, 1));
  const hasLogs = acts.some(({ cues }) => cues.filter(({ about }) => about?.cells).length > cues.length / 2);
  return { stills: [{ trace, time: bestMoment(trace.run as Run, until, hasLogs) }], hasLogs };
}

const SAMPLE_COUNT = 40;
/** Longer logs are no more interesting. */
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

/** The stage with only what can be seen at this size. */
function Cluster({ trace, time, hasLogs }: Still & Pick<Scene, 'hasLogs'>) {
  const { stage } = useTexts();
  const { servers } = frameAt(trace, time);
  const view: StageView = hasLogs
    ? {
        arrangement: 'rows',
        entries: Math.max(4, ...servers.map(({ log }) => log.index)),
        without: [...LEFT_OUT, 'timers'],
      }
    : { arrangement: 'ring', without: [...LEFT_OUT, 'logs'] };
  return <StageDrawing {...{ trace, time, view }} texts={stage} size={SIZE} />;
}

const LEFT_OUT = ['client', 'values', 'verdicts', 'tallies'] as const;
