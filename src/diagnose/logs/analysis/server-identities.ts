/**
 * Identifies the servers in a set of logs. A server can appear under its ID, its address, or a name, and many lines
 * don't say which server wrote them.
 */

import { groupBy } from '../../../engine/utils';
import {
  addToSetMap,
  type LogFactCollector,
  type LogFileSection,
  type LoggingProgram,
  type LogLineRange,
  type LogNotice,
  type ParsedLogFact,
} from '../parse/log-facts';
import { isHostAndPort } from '../parse/parse-line-fields';
import { logFileStem } from '../parse/unwrap-log-lines';

/** Matches IDs that people didn't choose, such as long numbers, hexadecimal numbers, and addresses. */
const MACHINE_ID = /^[0-9a-f]{10,16}$|^[0-9a-f]{8}-[0-9a-f-]{27}$|^\[?[\d.:a-f]+\]?:\d+$|^[\w.-]+:\d+$/;

export class ServerIdentities {
  private readonly evidence: LogFactCollector;
  private readonly files: readonly string[];
  private readonly roots = new Map<string, string>();
  private readonly writers = new Map<string, string | null>();
  /** The server that wrote each log stream, keyed by program and group and then by `logStreamKey`. */
  private readonly streams = new Map<string, Map<string, string | null>>();
  private readonly found = new Map<string, string>();
  private readonly called = new Map<string, Set<string>>();
  private readonly hosts = new Map<string, Set<string>>();
  /** The sections of files in which the logs of several servers may be pasted together. */
  readonly pasted: ReadonlySet<LogFileSection>;

  /** @param files the file names */
  constructor(evidence: LogFactCollector, files: readonly string[]) {
    this.evidence = evidence;
    this.files = files;
    for (const [id, other] of evidence.same) this.roots.set(this.root(id), this.root(other));
    const unprefixed = groupBy(
      evidence.sections.filter(({ from }) => from === null),
      logStreamKey,
    );
    const facts = groupBy(evidence.facts, ({ section }) => section);
    this.pasted = new Set(
      [...unprefixed.values()]
        .filter(
          (sections) =>
            this.showsSeveralWriters(sections) ||
            sections.some((one) => one.namedRange !== null && leadsUnelected(facts.get(one) ?? [])),
        )
        .flat(),
    );
    this.call();
  }

  /** The canonical ID of a server that may have several IDs. */
  root(id: string): string {
    const next = this.roots.get(id);
    if (next === undefined || next === id) return id;
    const root = this.root(next);
    this.roots.set(id, root);
    return root;
  }

  /** The server that wrote these lines about a group. Null if it may be any of several. */
  writer(section: LogFileSection, program: LoggingProgram, group: string | null, lines: LogLineRange): string | null {
    const isAttributable = this.isAttributable(section, lines);
    const key = `${section.index} ${program} ${group ?? ''} ${isAttributable}`;
    let writer = this.writers.get(key);
    if (writer === undefined) {
      writer = isAttributable ? this.find(section, program, group) : this.ownerOfFile(section, program, group);
      this.writers.set(key, writer);
    }
    return writer;
  }

  writerOfNotice({ server, section, program, group, lines: [line], lastLine }: LogNotice): string | null {
    return server === null ? this.writer(section, program, group, { line, lastLine }) : this.root(server);
  }

  /** A server's display name. Prefers the name that the program or the operator gave it, and falls back to its ID. */
  name(id: string): string {
    const root = this.root(id);
    let name = this.found.get(root);
    if (name === undefined) {
      name = this.nameOf(root);
      this.found.set(root, name);
    }
    return name;
  }

  /**
   * Whether a file seems to have several writers, because its timestamps reverse direction or its lines disagree about
   * who wrote them.
   */
  private showsSeveralWriters(sections: readonly LogFileSection[]): boolean {
    const isSplit = new Set(sections.map(({ lacks }) => lacks)).size < sections.length;
    return (
      isSplit ||
      sections.some(
        (section) =>
          turnsBack(section) ||
          [...section.writers.values()].some((ids) => new Set([...ids].map((id) => this.root(id))).size > 1) ||
          this.namesWriterAsPeer(section),
      )
    );
  }

  /**
   * Whether a section mentions its supposed writer as a peer. In hashicorp/raft, few lines name their writer, but many
   * name a peer.
   */
  private namesWriterAsPeer(section: LogFileSection): boolean {
    const ids = [...this.claimed([section], 'hashicorp', null)].flatMap((id) => this.idsOf(id));
    return section.from === null && ids.some((id) => section.others.has(id));
  }

  /**
   * Whether the lines can be attributed to the section's writer. A pasted excerpt can begin or end anywhere, so only
   * the lines between two that name the writer are sure to be part of it.
   */
  private isAttributable(section: LogFileSection, { line, lastLine }: LogLineRange): boolean {
    const { namedRange } = section;
    return (
      !this.pasted.has(section) || (namedRange !== null && namedRange.line <= line && lastLine <= namedRange.lastLine)
    );
  }

  private nameOf(id: string): string {
    const { names, addresses } = this.evidence;
    const ids = this.idsOf(id);
    const own = ids
      .map((one) => preferredName(this.called.get(one)) ?? preferredName(names.get(one)))
      .find((name) => name !== null);
    if (own !== undefined && own !== null) return own;
    const readable = ids.map(idWithoutGroup).find((one) => !MACHINE_ID.test(one));
    if (readable !== undefined) return readable;
    const at = ids.flatMap((one) => [...(addresses.get(one) ?? []), one.replace(/:\d+$/, '')]);
    const named = at.map((address) => preferredName(names.get(address))).find((name) => name !== null);
    return (
      named ??
      preferredName(this.hosts.get(this.root(id))) ??
      ids.map(idWithoutGroup).sort((a, b) => a.length - b.length)[0]
    );
  }

  /** All IDs of a server, starting with the canonical one. */
  idsOf(id: string): string[] {
    const root = this.root(id);
    return [root, ...[...this.roots.keys()].filter((one) => one !== root && this.root(one) === root)];
  }

  /**
   * Whether two IDs may belong to one server, because one is an ID and the other an address, or because one server is
   * only known by its file.
   */
  mayBeAliases(a: string, b: string): boolean {
    if (isUnknownWriterId(a) !== isUnknownWriterId(b)) return true;
    const [forms, others] = [a, b].map((id) => this.idsOf(id).map(isHostAndPort));
    return !forms.some((form) => others.includes(form));
  }

  /** Collects the names that writers use for themselves, and hosts that run only one server. */
  private call(): void {
    const hosts = new Map<string, Set<string>>();
    for (const section of this.evidence.sections) {
      const { writers, from } = section;
      const names = [...section.names].filter(([, line]) => this.isAttributable(section, { line, lastLine: line }));
      const ids = new Set([...writers.values()].flatMap((set) => [...set].map((id) => this.root(id))));
      for (const id of ids) {
        if (ids.size === 1) for (const [name] of names) addToSetMap(this.called, id, name);
        if (from !== null) addToSetMap(hosts, from, id);
      }
    }
    for (const [host, ids] of hosts) if (ids.size === 1) for (const id of ids) addToSetMap(this.hosts, id, host);
    // A name that several servers share doesn't identify any of them.
    const owners = new Map<string, Set<string>>();
    for (const [id, names] of this.called) for (const name of names) addToSetMap(owners, name, id);
    for (const names of this.called.values())
      for (const name of names) if ((owners.get(name)?.size ?? 0) > 1) names.delete(name);
  }

  private find(section: LogFileSection, program: LoggingProgram, group: string | null): string | null {
    const [claimed, ...rivals] = this.claimed([section], program, group);
    if (claimed !== undefined) return rivals.length > 0 || this.namesWriterAsPeer(section) ? null : claimed;
    if (this.pasted.has(section)) return null;
    const key = `${program} ${group ?? ''}`;
    let found = this.streams.get(key);
    if (found === undefined) {
      found = this.assign(program, group);
      this.streams.set(key, found);
    }
    return found.get(logStreamKey(section)) ?? null;
  }

  /** The server that a file is named after, unless a line in the file names a different writer. */
  private ownerOfFile({ file }: LogFileSection, program: LoggingProgram, group: string | null): string | null {
    const owner = this.byName(this.membersOf(program, group), this.files[file] ?? '');
    if (owner === null) return null;
    const writers = this.claimed(
      this.evidence.sections.filter((one) => one.file === file),
      program,
      group,
    );
    return [...writers].every((id) => id === owner) ? owner : null;
  }

  private membersOf(program: LoggingProgram, group: string | null): Set<string> {
    return new Set([...(this.evidence.members.get(`${program} ${group ?? ''}`) ?? [])].map((id) => this.root(id)));
  }

  /**
   * Works out which server wrote each log stream, from the lines that name their writer, from the name of the file or
   * container, or by ruling out all other servers. Falls back to a placeholder ID that starts with `?`.
   */
  private assign(program: LoggingProgram, group: string | null): Map<string, string | null> {
    const streams = groupBy(this.evidence.sections, logStreamKey);
    const members = this.membersOf(program, group);
    const found = new Map<string, string | null>();
    for (const [stream, sections] of streams) {
      const ids = this.claimed(sections, program, group);
      if (ids.size > 0) found.set(stream, ids.size === 1 ? [...ids][0] : null);
    }
    const certain = new Map(found);
    for (const [stream, sections] of streams) {
      if (certain.has(stream)) continue;
      const siblings = [...certain].filter(([other]) => this.isContinued(sections, streams.get(other) ?? []));
      const id =
        onlyOne([...new Set(siblings.flatMap(([, one]) => one ?? []))]) ??
        this.byName(members, sections[0].from ?? this.files[sections[0].file] ?? '') ??
        onlyOne(
          this.notOthers(sections, new Set(sections.flatMap(({ listed }) => [...listed].map((one) => this.root(one))))),
        );
      if (id !== null) found.set(stream, id);
    }
    for (const [stream, sections] of streams) {
      if (found.has(stream)) continue;
      const taken = new Set(found.values());
      // Infer the writer by elimination only if there is a log for each member, and this one mentions the others.
      const remaining = streams.size === members.size ? onlyOne(this.notOthers(sections, members)) : null;
      const left = taken.has(remaining) ? null : remaining;
      found.set(stream, left ?? `?${sections[0].from ?? logFileStem(this.files[sections[0].file] ?? '', true)}`);
    }
    return found;
  }

  /** Whether two files are parts of one log: the same container, or a rotated file such as server.log.1. */
  private isContinued(sections: readonly LogFileSection[], others: readonly LogFileSection[]): boolean {
    const [a, b] = [sections[0], others[0]];
    if (a.from !== null || b.from !== null) return a.from === b.from;
    const [one, other] = [a, b].map(({ file }) => logFileStem(this.files[file] ?? ''));
    const isApart = (section: LogFileSection) =>
      others.every((part) => isBefore(section, part) || isBefore(part, section));
    return one === other && sections.every(isApart);
  }

  private notOthers(sections: readonly LogFileSection[], members: ReadonlySet<string>): string[] {
    const others = new Set(sections.flatMap((one) => [...one.others].map((id) => this.root(id))));
    const forms = [...members].map((id) => this.idsOf(id).map(isHostAndPort));
    const mayHaveAliases = forms.some((one) => !one.includes(true)) && forms.some((one) => !one.includes(false));
    // Elimination needs the complete membership. Two known servers are rarely all of it, and one server may have two
    // IDs.
    return members.size < 3 || mayHaveAliases ? [] : [...members].filter((id) => !others.has(id));
  }

  private claimed(sections: readonly LogFileSection[], program: LoggingProgram, group: string | null): Set<string> {
    const ids = new Set<string>();
    for (const { writers } of sections) {
      for (const key of new Set([`${program} ${group ?? ''}`, `${program} `])) {
        for (const id of writers.get(key) ?? []) ids.add(this.root(id));
      }
    }
    return ids;
  }

  /**
   * The member whose name matches all or part of a host or file name, such as mq-0 in
   * logs/default_mq-0_7d2f/rabbitmq/0.log.
   */
  private byName(members: ReadonlySet<string>, name: string): string | null {
    const plain = logFileStem(name);
    const same = [...members].filter((id) =>
      [this.name(id), ...this.idsOf(id)].some((one) => one === plain || one.endsWith(`@${plain}`)),
    );
    if (same.length > 0) return onlyOne(same);
    const within = [...members].map((id) => ({
      id,
      size: Math.max(...this.idsOf(id).map((one) => partOf(name, one))),
    }));
    const most = Math.max(0, ...within.map(({ size }) => size));
    return most === 0 ? null : onlyOne(within.filter(({ size }) => size === most).map(({ id }) => id));
  }
}

/**
 * In a log that covers more time than this, a small step back in time is more likely a stalled thread than the start of
 * another excerpt.
 */
const MAX_EXCERPT_MS = 300_000;

const turnsBack = ({ first, last, steps, trend }: LogFileSection): boolean =>
  Math.abs((last ?? 0) - (first ?? 0)) <= MAX_EXCERPT_MS && (steps.size > 1 || steps.has(-Math.sign(trend)));

/** A leader's threads may keep logging as the leader for this long after it steps down. */
const STEP_DOWN_MS = 1000;

/**
 * Whether a hashicorp/raft line that doesn't name its writer comes from a leader, although no other line shows a win or
 * a step-down.
 */
function leadsUnelected(facts: readonly ParsedLogFact[]): boolean {
  const sign = facts.find(({ kind, server, other }) => kind === 'leads' && server === null && other === null);
  if (sign?.program !== 'hashicorp') return false;
  const isStepDown = ({ kind, at }: ParsedLogFact) =>
    (kind === 'follows' || kind === 'heard' || kind === 'leftOffice') && (at ?? 0) >= (sign.at ?? 0) - STEP_DOWN_MS;
  return !facts.some((fact) => fact.kind === 'led' || fact.kind === 'tookOffice' || isStepDown(fact));
}

/** Whether a section ends before another one begins. */
function isBefore(a: LogFileSection, b: LogFileSection): boolean {
  const [end, begin] = [Math.max(a.first ?? 0, a.last ?? 0), Math.min(b.first ?? 0, b.last ?? 0)];
  return end <= begin;
}

/**
 * The length of the host name in an ID such as rabbit@mq-0.mq.default, if `text` contains that name as a whole word.
 * Returns 0 if it doesn't, or if the name is just a number or one letter.
 */
function partOf(text: string, id: string): number {
  const host = id.replace(/^.*@/, '').replace(/[.:].*$/, '');
  if (host.length < 2 || !/[a-z]/i.test(host)) return 0;
  const at = text.indexOf(host);
  const isPart = at >= 0 && !/[a-z\d]$/i.test(text.slice(0, at)) && !/^[a-z\d]/i.test(text.slice(at + host.length));
  return isPart ? host.length : 0;
}

export const isUnknownWriterId = (id: string): boolean => id.startsWith('?');

/** Identifies a log stream, which is the lines from one container, pod, or host in one file. */
export const logStreamKey = ({ file, from }: LogFileSection): string => `${file} ${from ?? ''}`;

const onlyOne = (ids: readonly string[]): string | null => (ids.length === 1 ? ids[0] : null);

/**
 * A server's only name, or the short form that all its names share, such as consul-1 for consul-1.dc1. Null if there's
 * neither.
 */
function preferredName(names: ReadonlySet<string> | undefined): string | null {
  const [shortest, ...others] = [...(names ?? [])].sort((a, b) => a.length - b.length);
  return shortest !== undefined && others.every((name) => name.startsWith(`${shortest}.`)) ? shortest : null;
}

/** The ID as the program writes it, without a leading group or the `?` that marks an unknown writer. */
const idWithoutGroup = (id: string): string => id.replace(/^[\w.-]+\/(?=\d+$)/, '').replace(/^\?/, '');
