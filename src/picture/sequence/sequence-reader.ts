import {
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyTransition,
  type ClientRequest,
  type ClientResponse,
  type Flight,
  isServerToServerPacket,
  latencyAcross,
  type Microseconds,
  moveAt,
  type Run,
  siteOf,
} from '../../engine/sim';
import { commitIndexAdvance } from '../../engine/trace/explain/detect-server-changes';
import { isLate } from '../../engine/trace/late-messages';
import type { Trace } from '../../engine/trace/trace-types';
import type { SequenceTexts } from '../../i18n';
import { serverName } from '../../i18n/server-display-names';
import { CommitHistory } from './commit-history';
import { connectivityNote, connectivityOf, onlyReconnects } from './connectivity';
import type { NoteContext } from './leader-obstacles';
import {
  checkLabelOf,
  clientMessageLabel,
  lastIndexIn,
  operationLabel,
  serverMessageLabel,
  valueMissedBy,
} from './message-labels';
import {
  CLIENTS,
  type Connectivity,
  type SequenceArrow,
  type SequenceCall,
  type SequenceEvent,
  type SequenceNote,
  type SequenceState,
  type SequenceStory,
  type SequenceWording,
} from './sequence-types';
import { createNoteTaker } from './server-notes';
import { optionsNote } from './setting-changes';

/** A recording has no moves, so its changes to the network share a band if they're this close together. */
const SAME_MOMENT: Microseconds = 100;

const WATCHED = ['role', 'currentTerm', 'votedFor', 'log'] as const;

/** The notes that say how a lifeline changes. */
const ROLE_NOTES: readonly SequenceNote['kind'][] = ['timeout', 'ballot', 'leader', 'stepDown'];

const NO_STORY: SequenceStory = { captions: [], untold: [] };

/** How many transitions a diagram may skip, to avoid starting with replies to requests that it doesn't show. */
const MAX_SKIPPED = 500;

/** The cluster at the next moment when no message is on its way. */
function nextLull({ kit, source, horizon }: Trace, keyframe: AnyCluster): AnyCluster {
  const cluster = kit.copy(keyframe);
  const isBusy = () =>
    cluster.flights.length > 0 || cluster.hosts.some(({ outbox, inbox }) => outbox.length + inbox.length > 0);
  source.advance(cluster, horizon, ({ seq }) => isBusy() && seq < keyframe.transitions + MAX_SKIPPED);
  return cluster;
}

export class SequenceReader {
  readonly trace: Trace;
  readonly wording: SequenceWording;
  readonly start: SequenceState;
  readonly since: Microseconds;
  readonly story: SequenceStory;
  /** False if the entries were guessed from text logs. */
  readonly knowsLogs: boolean;
  /** In the order of their transitions. */
  readonly events: SequenceEvent[] = [];
  /** The exchanges that have a reply among the story's untold flights. */
  readonly cutShort = new Set<number>();
  /** A message that takes longer than this counts as delayed. */
  slow: Microseconds = 0;

  private readonly cluster: AnyCluster;
  private readonly context: NoteContext;
  /** The captions that are still to come. */
  private readonly captions: SequenceStory['captions'][number][];
  private readonly notesOn: (transition: AnyTransition) => SequenceNote[];
  private readonly byFlight = new Map<number | undefined, SequenceArrow>();
  private readonly byPacket = new Map<unknown, SequenceArrow>();
  private readonly calls = new Map<string, SequenceCall>();
  /** The transition that started each server's latest disk write. */
  private readonly writes = new Map<number | null, AnyTransition>();
  /** The numbers of the actions that made a timer expire. */
  private readonly expiries = new Set<number>();
  /** The requests of each exchange, which share a label. */
  private readonly broadcasts = new Map<number, SequenceArrow[]>();
  /** The links on which the latest consistency check failed, each with its term. */
  private readonly repairs = new Set<string>();
  private captionedAt: Microseconds = Number.NEGATIVE_INFINITY;
  private links: Connectivity;
  private latestChange: { readonly band: SequenceEvent; readonly before: Connectivity } | null = null;

  constructor(trace: Trace, texts: SequenceTexts, from = trace.keyframes[0], story = NO_STORY) {
    const keyframe = from === trace.keyframes[0] ? from : nextLull(trace, from);
    const { kit, run } = trace;
    const nameOf = (id: number) => (id === CLIENTS ? texts.client : (run.config.names?.[id - 1] ?? serverName(id)));
    this.trace = trace;
    this.wording = { kit, texts, nameOf };
    this.cluster = kit.copy(keyframe);
    this.since = keyframe.time;
    this.story = story;
    this.captions = story.captions.filter(({ after }) => after >= keyframe.time);
    this.knowsLogs = trace.source.origin?.format !== 'logs';
    this.context = { ...this.wording, cluster: this.cluster, history: new CommitHistory(trace, this.cluster) };
    this.notesOn = createNoteTaker(this.context, this.knowsLogs);
    this.links = connectivityOf(run, keyframe);
    const lifelines = keyframe.hosts.map((host) => {
      const { role, term, log, durable } = kit.viewOf(host, keyframe, keyframe.time);
      return { status: host.status, role, currentTerm: term, log, snapshot: durable.snapshot };
    });
    this.start = { lifelines: [undefined, ...lifelines], links: this.links };
  }

  readTo(time: Microseconds): void {
    const { source } = this.trace;
    const end = Math.min(time, source.end, source.known);
    source.advance(this.cluster, end, (transition) => this.read(transition));
    this.addCaptions(end + 1);
  }

  private addCaptions(until: Microseconds): void {
    while (this.captions.length > 0 && this.captions[0].after < until) {
      const [{ after, text }] = this.captions.splice(0, 1);
      this.captionedAt = after;
      const spoken = this.wording.texts.spoken.caption(text);
      this.events.push({ type: 'band', kind: 'caption', at: after + 1, text, spoken, links: this.links });
    }
  }

  private read(transition: AnyTransition): void {
    const { at, before, after } = transition;
    this.addCaptions(at);
    if (transition.action?.type === 'expireTimer') this.expiries.add(transition.seq);
    this.slow = Math.max(this.slow, 3 * latencyAcross(this.cluster.network).max);
    // A link that was held for a late message turns out to hold them all when the next one has to wait.
    const isHeld = transition.kind === 'wait' && this.cluster.held.length > 0;
    if (transition.action !== null || isHeld || (transition.recorded && transition.flight === null))
      this.readBands(transition);
    const arrived = transition.kind === 'deliver' ? this.byFlight.get(transition.flight?.key) : undefined;
    const notes = this.notesOn(transition);
    // Followers learn of commits all the time, but it's the reason that somebody asks for a round of heartbeats.
    const learned = arrived?.type === 'AppendEntries' && arrived.isRequested ? commitIndexAdvance(transition) : null;
    if (learned !== null && this.wording.kit.hasRoles)
      notes.push({ kind: 'reason', text: this.wording.texts.note.learnsCommit(learned.to) });
    const roleNote = notes.findLast(({ kind }) => ROLE_NOTES.includes(kind));
    let keepsLifeline = roleNote !== undefined;
    if (arrived !== undefined) {
      arrived.ended = transition;
      if (arrived.call !== undefined && arrived.positive) arrived.call.returnedAt ??= at;
      arrived.meetsCaption =
        !arrived.isLate && arrived.sent.at <= this.captionedAt && at - arrived.sent.at <= this.slow;
      this.readCheck(arrived, transition);
      arrived.matters = notes.length > 0 || WATCHED.some((field) => before?.[field] !== after?.[field]);
      this.events.push({ type: 'end', column: arrived.to, transition, at, arrow: arrived, keepsLifeline });
    }
    const addNote = (note: SequenceNote) => {
      keepsLifeline &&= note !== roleNote;
      this.events.push({ type: 'note', column: transition.server ?? CLIENTS, transition, at, keepsLifeline, ...note });
    };
    for (const note of notes) if (!note.followsSends) addNote(note);
    // A recording doesn't say when a disk write starts.
    if (transition.recorded && transition.kind !== 'diskWrite') this.writes.set(transition.server, transition);
    const exchanges = new Map<string, number>();
    for (const event of transition.events) {
      if (event.type === 'send') this.readSend(transition, event.flight, exchanges, keepsLifeline);
      else if (event.type === 'duplicate') this.readDuplicate(transition, event.flight);
      else if (event.type === 'write') this.writes.set(transition.server, transition);
      else if (event.type === 'return') {
        const call = this.calls.get(`${event.client} ${event.serial}`);
        if (call !== undefined) call.returnedAt ??= at;
        if (event.status !== 'unknown') continue;
        const text = this.wording.texts.note.givesUp(operationLabel(event.operation, this.wording));
        this.events.push({ type: 'note', column: CLIENTS, transition, at, kind: 'stuck', text });
      } else if (event.type === 'lose') {
        const arrow = this.byFlight.get(event.flight.key);
        if (arrow === undefined) continue;
        arrow.ended = transition;
        arrow.loss = event.reason;
        if (!arrow.isDoomed) this.events.push({ type: 'end', column: arrow.to, transition, at, arrow });
      }
    }
    for (const note of notes) if (note.followsSends) addNote(note);
    const { links, cluster } = this;
    const site = before?.status === after?.status ? undefined : siteOf(links.traffic.sites, transition.server ?? 0);
    if (site && site.servers.length > 1 && site.servers.every((id) => cluster.hosts[id - 1].status === 'crashed'))
      this.events.push({ type: 'band', kind: 'fault', at, links, text: this.wording.texts.band.down(site.name) });
  }

  /** A request says what it checks if it fails the consistency check, or if it's the first to pass after a failure. */
  private readCheck({ from, to, term, exchange, checkLabel }: SequenceArrow, { rules }: AnyTransition): void {
    if (checkLabel === undefined || rules.includes('refuseOlderTerm')) return;
    const link = `${from} ${to} ${term}`;
    if (rules.includes('failConsistencyCheck')) this.repairs.add(link);
    else if (!this.repairs.delete(link)) return;
    for (const arrow of this.broadcasts.get(exchange) ?? []) arrow.label = arrow.checkLabel ?? arrow.label;
  }

  private readBands(transition: AnyTransition): void {
    const { events, wording, latestChange } = this;
    const links = connectivityOf(this.trace.run, this.cluster);
    const { at, action } = transition;
    const common = { type: 'band', at, links, kind: 'plain' } as const;
    const options = action?.type === 'setOptions' ? optionsNote(this.trace.run as Run, action, wording) : null;
    if (options !== null) events.push({ ...common, ...options });
    if (links.sides.length > this.links.sides.length)
      events.push({ ...common, text: wording.texts.band.added(wording.nameOf(links.sides.length)) });
    let before = this.links;
    this.links = links;
    if (connectivityNote(before, links, wording) === null) return;
    if (latestChange !== null && latestChange.band === events.at(-1)) {
      // A network that heals in quick stages gets one band, as long as nothing happens in between.
      const isHealing = onlyReconnects(latestChange.before, before) && onlyReconnects(before, links);
      const { run } = this.trace;
      const since = latestChange.band.at;
      const isTogether = transition.recorded ? at - since < SAME_MOMENT : moveAt(run, since) === moveAt(run, at);
      if (isTogether || (isHealing && at - since < this.slow)) {
        before = latestChange.before;
        events.pop();
      }
    }
    const note = connectivityNote(before, links, wording);
    if (note === null) return;
    this.latestChange = { band: { ...common, ...note }, before };
    events.push(this.latestChange.band);
  }

  /** @param exchanges the exchanges that this transition has started so far, by their labels */
  private readSend(
    transition: AnyTransition,
    flight: Flight<AnyProtocolTypes>,
    exchanges: Map<string, number>,
    keepsLifeline: boolean,
  ): void {
    const { key, packet, dropReason } = flight;
    const decided = transition.kind === 'diskWrite' ? (this.writes.get(transition.server) ?? transition) : transition;
    const look = isServerToServerPacket(packet) ? this.wording.kit.appearanceOf(packet) : null;
    const from = packet.type === 'ClientRequest' ? CLIENTS : packet.from;
    const to = packet.type === 'ClientResponse' ? CLIENTS : packet.to;
    const isHeartbeat = look?.mark === 'heartbeat';
    const positive = 'answer' in packet ? packet.answer.type === 'done' : (look?.positive ?? null);
    const cause =
      transition.recorded && 're' in packet ? this.byPacket.get(packet.re) : this.byFlight.get(decided.flight?.key);
    const isReply = cause?.from === to && !cause.request && (positive !== null || (isHeartbeat && cause.isHeartbeat));
    const request = isReply ? cause : undefined;
    if (this.story.untold.includes(key)) {
      if (request !== undefined) this.cutShort.add(request.exchange);
      return;
    }
    const call = look === null ? this.callOf(packet as ClientRequest | ClientResponse, transition.at) : undefined;
    const content =
      look === null
        ? clientMessageLabel(packet as ClientRequest | ClientResponse, call, transition.at, this.wording)
        : serverMessageLabel(packet, decided, request?.lastIndex, this.context);
    const { texts } = this.wording;
    const late = isLate(this.trace.run, flight);
    const marked = (text: string) => (late ? texts.aside(text, texts.message.delayed) : text);
    const checked = checkLabelOf(packet, content, this.wording);
    const [label, checkLabel] = [marked(content), checked && marked(checked)];
    const exchange = request?.exchange ?? exchanges.get(checkLabel ?? label) ?? key;
    const term = look === null ? 0 : (transition.after?.currentTerm ?? 0);
    const isDoomed = dropReason !== null;
    const { type } = packet;
    const arrow: SequenceArrow = {
      key,
      from,
      to,
      type,
      label,
      content: label,
      checkLabel,
      term,
      sent: transition,
      decided,
      exchange,
      request,
      call,
      lastIndex: lastIndexIn(packet, this.wording),
      isHeartbeat,
      isRequested: decided.kind === 'action' || (decided.flight === null && this.expiries.has(decided.cause)),
      positive,
      isDoomed,
      isLate: late,
      isStale: look === null && valueMissedBy(packet as ClientResponse, call) !== undefined,
    };
    if (request !== undefined) request.reply = arrow;
    else exchanges.set(checkLabel ?? label, exchange);
    if (checkLabel !== undefined) this.broadcasts.set(exchange, [...(this.broadcasts.get(exchange) ?? []), arrow]);
    if (cause !== undefined && !isReply && from !== CLIENTS) cause.matters = true;
    this.byFlight.set(key, arrow);
    this.byPacket.set(packet.id, arrow);
    this.events.push({ type: 'send', column: from, transition, at: transition.at, arrow, keepsLifeline });
  }

  private callOf(packet: ClientRequest | ClientResponse, at: Microseconds): SequenceCall | undefined {
    const isRequest = packet.type === 'ClientRequest';
    const key = isRequest ? `${packet.from} ${packet.command.serial}` : `${packet.to} ${packet.serial}`;
    if (isRequest && !this.calls.has(key))
      this.calls.set(key, { operation: packet.command.operation, askedAt: at, newest: this.context.history.newest });
    const call = this.calls.get(key);
    if (call !== undefined && !isRequest && packet.answer.type === 'done') call.answeredAt ??= at;
    return call;
  }

  /** The network makes the copy, so it's drawn as leaving right after the original. */
  private readDuplicate({ at }: AnyTransition, { key, packet, dropReason }: Flight<AnyProtocolTypes>): void {
    const { texts } = this.wording;
    const place = this.events.findLastIndex(
      (event) => event.type === 'send' && event.arrow === this.byPacket.get(packet.id),
    );
    const original = this.events[place];
    if (original?.type !== 'send') return;
    const { reply, ended, loss, matters, meetsCaption, ...shared } = original.arrow;
    const label = texts.aside(shared.content, texts.message.duplicate);
    const checkLabel = shared.checkLabel && texts.aside(shared.checkLabel, texts.message.duplicate);
    const arrow = {
      ...shared,
      key,
      exchange: key,
      label,
      content: label,
      checkLabel,
      isDoomed: dropReason !== null,
      original: original.arrow,
    };
    this.byFlight.set(key, arrow);
    this.broadcasts.set(key, [arrow]);
    this.events.splice(place + 1, 0, { ...original, at, arrow });
  }
}
