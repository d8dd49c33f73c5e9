/**
 * Arranges events in rows. Each column has a queue of what happened there, and a row only takes from the fronts of the
 * queues, so no column is ever out of order. An arrow is level if both of its ends are at a front. Otherwise, the
 * message leaves in one row and arrives in a later one, or it's drawn as a stub if its arrival isn't worth a row.
 */
import type { Microseconds } from '../../engine/sim';
import { CLIENTS, type ColumnEvent, type SequenceArrow, type SequenceEvent, type SequenceRow } from './sequence-types';

/** A possible next row. `bent` are the arrows that would leave in it without arriving. */
interface RowPlan {
  readonly first: ColumnEvent;
  readonly events: readonly ColumnEvent[];
  readonly bent: readonly SequenceArrow[];
}

/** @param slow a message that takes longer than this is never drawn level */
export function arrangeRows(events: readonly SequenceEvent[], slow: Microseconds): SequenceRow[] {
  const spare = spareArrows(events, slow);
  const rows: SequenceRow[] = [];
  const omitted = new Set<SequenceArrow>();
  let queues: ColumnEvent[][] = [];
  const unsent = new Set<SequenceArrow>();
  const drain = () => {
    for (;;) {
      const plan = nextRow(queues, unsent, spare, slow);
      if (plan === undefined) break;
      const taken = plan.events;
      for (const event of taken) {
        const queue = queues[event.column];
        const place = queue.indexOf(event);
        // An arrival may pass those of spare arrows, which then aren't drawn.
        if (event.type !== 'end') queue.splice(place, 1);
        else
          for (const passed of queue.splice(0, place + 1))
            if (passed.type === 'end' && passed !== event) omitted.add(passed.arrow);
      }
      const sent = arrowsSentIn(taken);
      for (const arrow of sent) unsent.delete(arrow);
      const stubs = sent.filter((arrow) => spare.has(arrow) && !endsIn(taken, arrow));
      for (const arrow of stubs) omitted.add(arrow);
      for (const queue of queues) while (queue?.[0]?.type === 'end' && omitted.has(queue[0].arrow)) queue.shift();
      const row = rowOf(taken, stubs, slow);
      const above = rows.at(-1);
      if (above === undefined || !fitSideBySide(above, row, slow)) rows.push(row);
      else rows[rows.length - 1] = rowOf([...above.events, ...taken], [...(above.stubs ?? []), ...stubs], slow);
    }
    queues = [];
  };
  for (const event of withArrivalsAboveCaptions(events)) {
    if (event.type === 'band') {
      // Nothing else moves across a band.
      drain();
      const { at, text, links } = event;
      rows.push({
        key: `${at} ${event.kind === 'caption' ? rows.length : ''} ${text}`,
        events: [],
        band: event,
        links,
        from: at,
        to: at,
      });
    } else if (event.type !== 'end' || !omitted.has(event.arrow)) {
      queues[event.column] ??= [];
      queues[event.column].push(event);
      if (event.type === 'send') unsent.add(event.arrow);
    }
  }
  drain();
  return rows;
}

/**
 * Finishes an arrow above the caption that interrupts it, if its arrival is the next thing that happens to its receiver.
 * A request that has an effect stays below, because the caption is probably about that effect. So does whatever follows
 * the first caption, where a range may start.
 */
function withArrivalsAboveCaptions(events: readonly SequenceEvent[]): SequenceEvent[] {
  const moved: SequenceEvent[] = [];
  const first = events.find((event) => event.type === 'band' && event.kind === 'caption');
  for (const event of events) {
    if (event.type === 'end' && event.arrow.meetsCaption && (event.arrow.request || !event.arrow.matters)) {
      const barrier = moved.findLastIndex((other) =>
        other.type === 'band'
          ? other === first || other.kind !== 'caption'
          : other.column === event.column || (other.type === 'send' && other.arrow === event.arrow),
      );
      const place = moved.findIndex((other, i) => i > barrier && other.type === 'band');
      moved.splice(place < 0 ? moved.length : place, 0, event);
    } else moved.push(event);
  }
  return moved;
}

export const arrowsSentIn = (events: readonly ColumnEvent[]): SequenceArrow[] =>
  events.flatMap((event) => (event.type === 'send' ? event.arrow : []));

export const endsIn = (events: readonly ColumnEvent[], arrow: SequenceArrow): boolean =>
  events.some((event) => event.type === 'end' && event.arrow === arrow);

/** A yes that comes after the majority is cut short, as long as the other replies in its row show where it goes. */
export const isShortStub = ({ events, stubs }: SequenceRow, arrow: SequenceArrow): boolean =>
  arrow.request !== undefined &&
  arrow.positive !== false &&
  stubs?.includes(arrow) === true &&
  events.some(({ type, column }) => type === 'end' && column === arrow.to);

function rowOf(events: readonly ColumnEvent[], stubs: readonly SequenceArrow[], slow: Microseconds): SequenceRow {
  const [first] = events;
  const times = events.map(({ at }) => at);
  const losses = arrowsSentIn(events).flatMap(({ isDoomed, loss, ended }) =>
    isDoomed && loss && ended && ended.at - first.at <= slow ? ended.at : [],
  );
  const key = `${first.at} ${first.type} ${first.type === 'note' ? first.text : first.arrow.key}`;
  return { key, events, stubs, from: Math.min(...times), to: Math.max(...times, ...losses) };
}

/** Whether two rows of replies can be drawn as one, like the votes for two candidates. */
function fitSideBySide(above: SequenceRow, below: SequenceRow, slow: Microseconds): boolean {
  const [a, b] = [above, below].map((row) =>
    arrowsSentIn(row.events).flatMap((arrow) => {
      const { request, from, to } = arrow;
      return request ? [from, isShortStub(row, arrow) ? from + Math.sign(to - from) / 2 : to] : [];
    }),
  );
  const isApart = Math.max(...a) < Math.min(...b) || Math.max(...b) < Math.min(...a);
  return a.length > 0 && b.length > 0 && isApart && below.from - above.from <= slow;
}

/** The messages that aren't worth a bent arrow: a rejected request, its rejection, or a yes after the majority. */
function spareArrows(events: readonly SequenceEvent[], slow: Microseconds): Set<SequenceArrow> {
  const spare = new Set<SequenceArrow>();
  const settled = new Set<number>();
  events.forEach((event, i) => {
    if (event.type !== 'end' || event.column === CLIENTS) return;
    const { request, reply, isHeartbeat, from, loss, matters, positive, exchange, sent } = event.arrow;
    if (from === CLIENTS || loss !== undefined || event.at - sent.at > slow) return;
    // A stub above a caption would look as if the step had ended without it.
    const isSpare = !matters && !event.arrow.meetsCaption;
    if (request === undefined) {
      if (isSpare && (isHeartbeat || reply?.positive === false)) spare.add(event.arrow);
      return;
    }
    if (isSpare && (!positive || settled.has(exchange))) spare.add(event.arrow);
    const next = events[i + 1];
    if (next?.type === 'note' && next.transition === event.transition) settled.add(exchange);
  });
  return spare;
}

function takeWhile(queue: readonly ColumnEvent[] | undefined, test: (event: ColumnEvent) => boolean): ColumnEvent[] {
  const end = queue?.findIndex((event) => !test(event));
  return queue?.slice(0, end === -1 ? undefined : end) ?? [];
}

function canShareRow(a: ColumnEvent, b: ColumnEvent): boolean {
  if (a.type === 'note' && b.type === 'note')
    return (
      a.text === b.text && (a.transition.kind === 'deliver' || a.kind === 'defeat' || Math.abs(a.at - b.at) < 1000)
    );
  if (a.type === 'send' && b.type === 'send')
    return a.arrow.exchange === b.arrow.exchange && !a.arrow.request === !b.arrow.request;
  return a.type === b.type;
}

function nextRow(
  queues: readonly ColumnEvent[][],
  unsent: ReadonlySet<SequenceArrow | undefined>,
  spare: ReadonlySet<SequenceArrow>,
  slow: Microseconds,
): RowPlan | undefined {
  // The messages that one transition sends leave together, so they're all at the front.
  const ready = queues
    .flatMap((queue) =>
      queue[0]?.type === 'send'
        ? takeWhile(queue, ({ type, transition }) => type === 'send' && transition === queue[0].transition)
        : queue.slice(0, 1),
    )
    // A message can't arrive or be duplicated before it has left.
    .filter((event) => event.type === 'note' || !unsent.has(event.type === 'end' ? event.arrow : event.arrow.original))
    .sort((a, b) => a.transition.seq - b.transition.seq);
  if (ready.length === 0) return undefined;
  const near = ready.filter(({ transition }) => transition.at - ready[0].transition.at <= slow);
  const plans = near.flatMap((first): RowPlan | [] => {
    const same = near.filter((event) => canShareRow(event, first));
    if (same[0] !== first) return [];
    const sent = arrowsSentIn(same);
    const isLevel = (event: ColumnEvent) =>
      event.type === 'end' && sent.includes(event.arrow) && event.at - event.arrow.sent.at <= slow;
    const canPass = (event: ColumnEvent) =>
      isLevel(event) ||
      (event.type === 'end' &&
        spare.has(event.arrow) &&
        (event.arrow.request !== undefined || !unsent.has(event.arrow)));
    const level = [...new Set(sent.map(({ to }) => to))].flatMap((to) =>
      takeWhile(queues[to], canPass).filter(isLevel),
    );
    const bent = sent.filter((arrow) => arrow.ended && !arrow.isDoomed && !spare.has(arrow) && !endsIn(level, arrow));
    if (sent[0]?.request === undefined || bent.length === 0) return { first, events: [...same, ...level], bent };
    // A reply that can't be level yet waits for a row of its own.
    if (bent.length === sent.length) return { first, events: [first], bent };
    return { first, events: [...same.filter((_, i) => !bent.includes(sent[i])), ...level], bent: [] };
  });
  const [oldest] = plans;
  const limit = Math.max(oldest.first.transition.seq, ...oldest.bent.map(({ ended }) => ended?.seq ?? 0));
  const choice = { plans, oldest, timely: plans.filter(({ first }) => first.transition.seq <= limit), queues, spare };
  for (const prefer of Object.values(PREFERENCES)) {
    const plan = prefer(choice);
    if (plan !== undefined) return plan;
  }
  return oldest;
}

interface RowChoice {
  /** Oldest first. */
  readonly plans: readonly RowPlan[];
  readonly oldest: RowPlan;
  /** The plans that start before the oldest plan's arrows have arrived, and so might make those arrows level. */
  readonly timely: readonly RowPlan[];
  readonly queues: readonly ColumnEvent[][];
  readonly spare: ReadonlySet<SequenceArrow>;
}

/** The reasons to draw another row before the oldest one, strongest first. */
const PREFERENCES: Readonly<Record<string, (choice: RowChoice) => RowPlan | undefined>> = {
  /** What a message did goes right below it. The server with the most notes goes first, so that equal notes line up. */
  effectOfMessage: ({ plans, queues }) => {
    const notesAt = ({ first }: RowPlan) => takeWhile(queues[first.column], ({ type }) => type === 'note').length;
    const effects = plans.filter(({ first }) => first.type === 'note' && first.transition.kind === 'deliver');
    return effects.sort((a, b) => notesAt(b) - notesAt(a))[0];
  },
  /** A rival candidate's timeout goes above the request that came too late to prevent it. */
  rivalTimeout: ({ plans, oldest, spare }) => {
    const late = arrowsSentIn(oldest.events).filter((arrow) => spare.has(arrow) && !arrow.request);
    return plans.find(({ first }) => first.type === 'note' && late.some(({ to }) => to === first.column));
  },
  /** A late request arrives before the others are answered, so that all the replies can share a row. */
  arrivalBeforeReply: ({ plans, oldest: { first: next } }) =>
    next.type === 'send' && next.arrow.request ? plans.find(({ first }) => first.type === 'end') : undefined,
  levelArrows: ({ timely }) => timely.find(({ bent }) => bent.length === 0),
  /** If two messages cross, one has to bend. A request is easier to follow, because it has a name. */
  bentRequest: ({ timely }) => timely.find(({ bent }) => bent[0] && bent[0].request === undefined),
  /** If only replies are left, the one to bend is one whose sender keeps other arrows waiting. */
  blockingSender: ({ timely, plans }) =>
    timely.find(({ first }) => plans.some(({ bent }) => bent.some(({ to }) => to === first.column))),
};
