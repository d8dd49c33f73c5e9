/** Profiles some work with V8's sampling profiler, and assigns the samples to parts of the source. */
import { type Profiler, Session } from 'node:inspector/promises';
import { findSourceMap } from 'node:module';

/** A function in the source. `file` is relative to `src` or `src/engine`, or '' for code that isn't ours. */
interface SourceFunction {
  readonly file: string;
  readonly name: string;
}

interface Shares {
  readonly samples: number;
  /** Each part's share of the time, from 0 to 1. The shares add up to 1. */
  readonly parts: Readonly<Record<string, number>>;
  /** The functions that take the most time, not counting the functions that they call. */
  readonly functions: Readonly<Record<string, number>>;
}

/** The parts of the engine, each with a pattern for files and optionally one for functions. The first match counts. */
const PARTS: readonly { readonly part: string; readonly file: RegExp; readonly name?: RegExp }[] = [
  {
    part: 'pickingTheNextTransition',
    file: /^sim\/simulated-world\.ts$/,
    name: /^(findNext|dueAt|advance|nextTime|nextWaiting|updateDueTimes)$/,
  },
  { part: 'raft', file: /^raft\// },
  { part: 'networkDrawsAndHeap', file: /^(sim\/(network|flight-heap|random-streams)|utils)\.ts$/ },
  { part: 'clientsAndStateMachine', file: /^sim\/(simulated-clients|key-value-store)\.ts$/ },
  { part: 'recording', file: /^trace\// },
  { part: 'carryingOut', file: /^sim\// },
];

const TOP_FUNCTION_COUNT = 12;

const SAMPLING_INTERVAL_US = 200;

/** Runs `work` under the profiler. That slows it down, so measure its speed separately. */
export async function profileCpu(work: () => void): Promise<Shares> {
  const session = new Session();
  session.connect();
  try {
    await session.post('Profiler.enable');
    await session.post('Profiler.setSamplingInterval', { interval: SAMPLING_INTERVAL_US });
    await session.post('Profiler.start');
    work();
    const { profile: found } = await session.post('Profiler.stop');
    return sumProfileSelfTimes(found, placeOf);
  } finally {
    session.disconnect();
  }
}

/** Adds up the time for which each function was on top of the stack. */
export function sumProfileSelfTimes(
  found: Profiler.Profile,
  place: (frame: Profiler.ProfileNode['callFrame']) => SourceFunction,
): Shares {
  const { nodes, samples = [], timeDeltas = [] } = found;
  const places = new Map(nodes.map(({ id, callFrame }) => [id, place(callFrame)]));
  const parts = new Map<string, number>(
    [...PARTS.map(({ part }) => part), 'garbageCollector', 'other'].map((part) => [part, 0]),
  );
  const functions = new Map<string, number>();
  let all = 0;
  samples.forEach((id, i) => {
    const found = places.get(id) ?? { file: '', name: '' };
    // A sample stands for the time until the next one.
    const time = Math.max(0, timeDeltas[i + 1] ?? 0);
    all += time;
    add(parts, profileAreaOf(found), time);
    if (found.file !== '') add(functions, `${found.file} ${found.name}`, time);
  });
  const share = ([name, time]: [string, number]) => [name, Number((time / Math.max(1, all)).toFixed(3))];
  const top = [...functions].sort((a, b) => b[1] - a[1]).slice(0, TOP_FUNCTION_COUNT);
  return {
    samples: samples.length,
    parts: Object.fromEntries([...parts].map(share)),
    functions: Object.fromEntries(top.map(share)),
  };
}

function add(times: Map<string, number>, name: string, time: number): void {
  times.set(name, (times.get(name) ?? 0) + time);
}

export function profileAreaOf({ file, name }: SourceFunction): string {
  if (name === '(garbage collector)') return 'garbageCollector';
  return PARTS.find((part) => part.file.test(file) && (part.name?.test(name) ?? true))?.part ?? 'other';
}

/** Finds a function in the source by the source map of the bundle. */
function placeOf({
  functionName: name,
  url,
  lineNumber,
  columnNumber,
}: Profiler.ProfileNode['callFrame']): SourceFunction {
  const entry = url === '' ? null : findSourceMap(url)?.findEntry(lineNumber, columnNumber);
  const path = String(entry && 'originalSource' in entry ? entry.originalSource : url);
  return { file: /\/src\/(?:engine\/)?(.*)$/.exec(path)?.[1] ?? '', name: name === '' ? '(nameless)' : name };
}
