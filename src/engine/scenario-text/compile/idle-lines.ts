/** Finds the lines that run without an error but never have the effect that they name. */
import { membersOf, type ServerId } from '../../cluster-model';
import { isQuorum } from '../../raft/configuration';
import { priorityOf } from '../../raft/options';
import { hasCommittedOwnTerm } from '../../raft/server';
import { isLinkCut, isServerToServerPacket, linksFrom, qualityOfLink, type Transition } from '../../sim';
import { attempt } from '../scenario-errors';
import type { Exchange, Instruction, LinkInstruction, NumberedInstruction, ReadingNote } from '../scenario-types';
import { InstructionRunner } from './carry-out';
import { isInTouch } from './leader-contact';
import type { RunRecorder } from './run-recorder';
import { ScenarioServers } from './scenario-servers';

type NoteType = ReadingNote['type'];

/** A note that is withdrawn if the line's effect comes by the end of the scene. */
interface Awaited {
  readonly note: ReadingNote;
  readonly comesWith: (transition: Transition) => boolean;
}

/** The notes about settings, which still have a use if the reader keeps playing. */
const OF_SETTINGS: readonly NoteType[] = ['noWait', 'noHeartbeat', 'nothingLost', 'nothingHeld', 'settingUnused'];

const cancelsChange = ({ rules }: Transition): boolean => rules.includes('cancelCatchUp');

export class IdleLines {
  private readonly recorder: RunRecorder;
  private readonly names: readonly string[];
  private readonly servers: ScenarioServers;
  private readonly notes: ReadingNote[] = [];
  private awaited: Awaited[] = [];
  private line = 0;
  private hasBegun = false;
  /** The servers that were sent a message during the current line. */
  private readonly addressed = new Set<ServerId>();
  /** The keys of the messages that have waited on a held link or for a paused server. */
  private readonly waiting = new Map<number, 'heldLost' | 'waitingLost'>();
  /** The latest line that cut a link, and when. */
  private latestCut = { line: 0, at: 0 };

  constructor(recorder: RunRecorder, names: readonly string[]) {
    this.recorder = recorder;
    this.names = names;
    this.servers = new ScenarioServers(recorder, names);
    recorder.observer = (transition) => {
      this.awaited = this.awaited.filter(({ comesWith }) => !comesWith(transition));
      this.watchMessages(transition);
    };
  }

  watch({ line, instruction }: NumberedInstruction, carryOut: () => void): void {
    this.line = line;
    if (instruction.type.startsWith('wait')) this.awaited = this.awaited.filter(({ note }) => note.type !== 'noWait');
    this.addressed.clear();
    const senders = 'lost' in instruction ? this.checkSuffixes(instruction) : [];
    if (instruction.type === 'elect') this.checkTrust(this.servers.id(instruction.server));
    this.awaitEffect(instruction);
    const [type, measure] = this.measureOf(instruction) ?? [];
    const before = measure?.();
    carryOut();
    if (type && measure?.() === before) {
      this.awaited = this.awaited.filter(({ note }) => note.line !== line);
      // A change that never begins isn't a mistake if the story goes on to cancel it.
      if (type === 'neverBegins') this.await(type, [], cancelsChange);
      else this.note(type);
    } else this.checkLinks(instruction);
    if ('lost' in instruction && senders.length > 0) this.checkAudience(instruction, senders);
    this.hasBegun ||= !this.recorder.isLayingOut;
  }

  /** @param keepsSettings whether the settings serve something besides the scene's lines, such as the reader's moves */
  notesAtEnd(keepsSettings: boolean): ReadingNote[] {
    attempt(() => this.recorder.settle({}));
    const missed = this.awaited.map(({ note }) => note);
    const isExcused = ({ type }: ReadingNote) => (keepsSettings || !this.hasBegun) && OF_SETTINGS.includes(type);
    return [...this.notes, ...missed.filter((note) => !isExcused(note))];
  }

  private noteOf(type: NoteType, ids: readonly ServerId[]): ReadingNote {
    return { type, line: this.line, text: ids.map(this.servers.name).join(', ') };
  }

  private note(type: NoteType, ids: readonly ServerId[] = []): void {
    this.notes.push(this.noteOf(type, ids));
  }

  private await(type: NoteType, ids: readonly ServerId[], comesWith: Awaited['comesWith']): void {
    this.awaited.push({ note: this.noteOf(type, ids), comesWith });
  }

  /** For a line that takes effect before it ends, a value that it must change, and the note to give if it doesn't. */
  private measureOf(line: Instruction): readonly [NoteType, () => unknown] | null {
    const { recorder, servers } = this;
    const { cluster } = recorder;
    switch (line.type) {
      case 'add': {
        const leader = servers.id('leader');
        return line.until ? null : ['neverBegins', () => servers.host(leader).server.configurationIndex];
      }
      case 'elect': {
        const id = servers.id(line.server);
        return ['leadsAlready', () => servers.leads(id) && servers.termOf(id)];
      }
      case 'copy':
        return ['changesNothing', () => this.logs()];
      case 'wipe':
        return ['changesNothing', () => this.logs() + cluster.hosts.map(({ server }) => server.currentTerm)];
      case 'goOn':
      case 'waitUntil':
        // `until sent` still moves the picture on to the messages that have just left.
        if (line.until?.type === 'sent') return null;
        return [line.until ? 'holdsAlready' : 'nothingInFlight', () => cluster.transitions];
      case 'heal':
        // With messages in flight, `heal` also ends the losses of earlier lines.
        return recorder.isQuiet ? ['healsNothing', () => this.settings()] : null;
      case 'link':
        return line.change === 'cut' || line.change === 'hold' ? ['changesNothing', () => this.settings()] : null;
      case 'cut':
      case 'isolate':
      case 'delay':
      case 'loss':
      case 'duplication':
      case 'disk':
      case 'priority':
      case 'clockRate':
      case 'clockOffset':
        // It's no mistake to spell out a default at the top of a scenario.
        return recorder.isLayingOut ? null : ['changesNothing', () => this.settings()];
      default:
        return null;
    }
  }

  private logs(): string {
    return `${this.recorder.cluster.hosts.map(({ server: { log, commitIndex } }) => [log.index, log.term, commitIndex])}`;
  }

  private settings(): string {
    const { network, hosts, options } = this.recorder.cluster;
    const ids = hosts.map(({ id }) => id);
    return JSON.stringify([
      [network.isolated, network.cuts, network.holds, network.quality],
      hosts.map(({ id, disk, clockRate, clockOffset }) => [disk, clockRate, clockOffset, priorityOf(options, id)]),
      linksFrom(ids, ids).map(({ from, to }) => [
        network.groups[from - 1] === network.groups[to - 1],
        this.servers.isHeld(from, to),
        qualityOfLink(network, from, to),
      ]),
    ]);
  }

  /** Starts to wait for an effect that may come after its line has ended. */
  private awaitEffect(line: Instruction): void {
    const { servers } = this;
    const hasEvent = (type: string) => (transition: Transition) => transition.events.some((one) => one.type === type);
    switch (line.type) {
      case 'request':
      case 'retry':
        this.awaitRequest(line);
        break;
      case 'add':
        if (line.until) {
          const leader = servers.id('leader');
          const { configurationIndex } = servers.host(leader).server;
          const hasEntry = () => servers.host(leader).server.configurationIndex > configurationIndex;
          this.await('neverBegins', [], (one) => cancelsChange(one) || (servers.leads(leader) && hasEntry()));
        }
        break;
      case 'transfer': {
        const to = servers.id(line.server);
        let term = 0;
        this.await('neverTakesOver', [to], ({ server, rules }) => {
          if (server === to && rules.includes('electAtOnce')) term = servers.termOf(to);
          return servers.leads(to) && servers.termOf(to) === term;
        });
        break;
      }
      case 'link':
        if (line.change === 'hold') {
          const links = this.linksOf(line);
          this.await('nothingHeld', [], ({ kind, flight }) => {
            if (kind !== 'wait' || !flight || !isServerToServerPacket(flight.packet)) return false;
            return links.some(({ from, to }) => flight.packet.from === from && flight.packet.to === to);
          });
        }
        break;
      case 'loss':
        if (line.rate > 0)
          this.await('nothingLost', [], ({ events }) =>
            events.some((event) => event.type === 'send' && event.flight.dropReason === 'loss'),
          );
        break;
      case 'duplication':
        if (line.rate > 0) this.await('settingUnused', [], hasEvent('duplicate'));
        break;
      case 'delay':
        if (!this.recorder.isLayingOut) this.await('settingUnused', [], hasEvent('send'));
        break;
      case 'disk':
        if (line.duration.max > 0) this.await('settingUnused', [], hasEvent('write'));
        break;
      case 'priority':
        if (line.value > 0) this.await('noHeartbeat', [], ({ kind }) => kind === 'heartbeatTimeout');
        break;
      case 'electionTimeout':
      case 'clockRate':
        // A timeout for every server describes the cluster, but one for a few is meant to decide who goes first.
        if (line.servers && line.servers.length < servers.named().length) this.await('noWait', [], () => false);
    }
  }

  private awaitRequest(line: Extract<Exchange, { server: unknown }>): void {
    const { servers } = this;
    const { client = 1 } = line;
    const { serial: latest, pending } = this.recorder.cluster.clients[client - 1];
    const serial = line.type === 'request' ? latest + line.operations.length : pending.at(-1)?.serial;
    const taker = servers.takerOf(line.server);
    this.await(this.whyRejected(taker, servers.id(line.server)), [taker], ({ kind, rules, flight }) => {
      const packet = kind === 'deliver' ? flight?.packet : undefined;
      if (packet?.type !== 'ClientRequest') return false;
      const isTaken = !rules.includes('redirectClient') && !rules.includes('holdForTransfer');
      return isTaken && packet.from === client && packet.command.serial === serial;
    });
    const isRead = line.type === 'request' && line.operations[0].type === 'read';
    if (!isRead || !servers.leads(taker) || servers.host(taker).status !== 'up') return;
    const answers = ({ events }: Transition) =>
      events.some((event) => {
        const packet = event.type === 'send' && event.flight.packet;
        return packet && packet.type === 'ClientResponse' && packet.to === client && packet.serial === serial;
      });
    this.await('readWaits', [taker], (one) => answers(one) || hasCommittedOwnTerm(servers.host(taker).server));
  }

  /** The note to give if no leader accepts a request that is sent to `asked` and ends up at `taker`. */
  private whyRejected(taker: ServerId, asked: ServerId): NoteType {
    const { status } = this.servers.host(taker);
    if (status === 'crashed') return 'askedWhileDown';
    if (status === 'paused' || taker !== asked || this.servers.leads(taker)) return 'neverAccepted';
    const trial = new InstructionRunner(this.recorder.fork(), this.names);
    if (!attempt(() => trial.carryOut({ type: 'elect', server: taker, by: null, term: null })).ok) return 'cannotLead';
    return this.hasBegun || this.servers.termOf(taker) === 0 ? 'needsElection' : 'knowsNoLeader';
  }

  /** Returns the servers whose messages the suffixes are about. */
  private checkSuffixes(line: Exchange): ServerId[] {
    const { recorder, servers } = this;
    const isOfClient = line.type === 'request' || line.type === 'retry';
    const isWaiting = recorder.cluster.clients.some(({ pending }) => pending.length > 0);
    if (line.lost.includes('answer') && !isOfClient && !isWaiting) this.note('noAnswer');
    if (line.heldFor) {
      const waitsFor = servers.audienceOf([], line.heldFor);
      const { flightCount } = recorder.cluster;
      this.await('nothingLate', [], ({ kind, flight }) => {
        if (kind !== 'wait' || !flight) return false;
        return flight.key > flightCount && recorder.late.has(flight.packet) && waitsFor(flight.packet.to);
      });
    }
    if (line.type === 'goOn') return [];
    const sender = isOfClient
      ? servers.takerOf(line.server)
      : 'server' in line && line.type !== 'transfer'
        ? line.server
        : 'leader';
    const senders = servers.ids(line.type === 'timeout' ? line.servers : [sender]);
    const present = (line.only ?? []).filter((ref) => ref === 'leader' || servers.host(ref) !== undefined);
    const missed = servers
      .ids(present)
      .filter((id) => senders.every((from) => ['down', 'cutOff'].includes(servers.silenceOf(from, id) ?? '')));
    if (missed.length > 0) this.note('notReached', missed);
    return senders;
  }

  /** Notes the servers that a suffix names although they're outside the sender's configuration. */
  private checkAudience({ only }: Exchange, senders: readonly ServerId[]): void {
    const { servers } = this;
    const isPeer = (id: ServerId) =>
      senders.some((from) => from === id || servers.host(from).server.peers.includes(id));
    const strangers = (only ?? [])
      .filter((ref) => ref !== 'leader')
      .filter((id) => !isPeer(id) && !this.addressed.has(id));
    if (strangers.length > 0) this.notes.push({ ...this.noteOf('notPeer', strangers), hint: servers.name(senders[0]) });
  }

  /** Notes an `elect` line that can succeed only because a healthy leader falls silent. */
  private checkTrust(id: ServerId): void {
    const { servers } = this;
    const { preVote, stickyLeader, off } = this.recorder.cluster.options;
    const leader = servers.currentLeader();
    if (!(preVote || stickyLeader) || off.includes('noPreVote') || leader === null || leader === id) return;
    const { configuration } = servers.host(id).server;
    const willing = membersOf(configuration).filter((other) => other === id || !isInTouch(servers, other));
    if (!isQuorum(configuration, willing))
      this.notes.push({ ...this.noteOf('skipsHeartbeats', [id]), hint: servers.name(leader) });
  }

  /** Notes a delayed message that a cut or a crash destroys, since its author expects it to arrive later. */
  private watchMessages({ kind, at, action, flight, events }: Transition): void {
    const { servers } = this;
    if (action && ['partition', 'isolate', 'cut'].includes(action.type)) this.latestCut = { line: this.line, at };
    for (const event of events)
      if (event.type === 'send' && isServerToServerPacket(event.flight.packet))
        this.addressed.add(event.flight.packet.to);
    if (!flight || !isServerToServerPacket(flight.packet)) return;
    const { from, to } = flight.packet;
    const isHeld = servers.isHeld(from, to) || this.recorder.late.has(flight.packet);
    if (kind === 'wait' && (isHeld || servers.host(to).status === 'paused'))
      this.waiting.set(flight.key, isHeld ? 'heldLost' : 'waitingLost');
    const type = this.waiting.get(flight.key) ?? (isHeld && 'heldLost');
    if (kind !== 'lose' || !type) return;
    if (flight.dropReason === null) this.note('notReached', [to]);
    else if (flight.dropReason === 'cut' && flight.sentAt < this.latestCut.at)
      this.notes.push({ type, line: this.latestCut.line, text: servers.name(from), hint: servers.name(to) });
  }

  /** Notes a line that ends one kind of cut while another kind still blocks all of its links. */
  private checkLinks(line: Instruction): void {
    const { network, hosts } = this.recorder.cluster;
    const rejoined = line.type === 'rejoin' ? this.servers.ids(line.servers) : [];
    const all = hosts.map(({ id }) => id);
    const links = line.type === 'link' && line.change === 'repair' ? this.linksOf(line) : linksFrom(rejoined, all);
    if (links.length > 0 && links.every(({ from, to }) => isLinkCut(network, from, to))) this.note('stillCut');
  }

  private linksOf({ from, to, isBothWays }: LinkInstruction) {
    const [senders, receivers] = [this.servers.ids(from), this.servers.ids(to)];
    return [...linksFrom(senders, receivers), ...(isBothWays ? linksFrom(receivers, senders) : [])];
  }
}
