/** Classifies a file without election events, so that the report can say what to supply instead. */
import { isJsonTooDeep } from '../../../engine/utils';
import { decodeRecording, type RecordingParseError } from '../../recordings';
import type { ParsedLogFile } from '../parse/log-reader';

export type UnsupportedFileKind =
  | { readonly type: 'quiet' | 'ownWords' | 'noRaft' | 'packed' | 'binary' | 'broken' | 'tooDeep' | 'empty' }
  /** A log from a supported program that contains no elections. */
  | { readonly type: 'noElection'; readonly program: string }
  | { readonly type: 'program'; readonly program: OtherProgram }
  | { readonly type: 'recording'; readonly problem: RecordingParseError };

/** A program whose elections can't be read from its logs, at least with its default settings. */
interface OtherProgram {
  readonly name: string;
  readonly sign: RegExp;
  /** The program's protocol if it isn't Raft, or null if that protocol has no name. */
  readonly protocol?: 'Zab' | null;
  /** The command that shows which server is the leader in that program. */
  readonly ask?: string;
  /** The flag that makes the program log its elections in a supported format. */
  readonly flag?: string;
}

const PROGRAMS: readonly OtherProgram[] = [
  { name: 'ZooKeeper', sign: /QuorumPeer|FastLeaderElection/, protocol: 'Zab', ask: 'zkServer.sh status' },
  {
    name: 'MongoDB',
    sign: /"c":\s*"(?:REPL|ELECTION|CONTROL|NETWORK|STORAGE)"|^\S+ [IWEFD] +(?:REPL|ELECTION|CONTROL|NETWORK|STORAGE) +\[/m,
    protocol: null,
    ask: 'rs.status()',
  },
  { name: 'Elasticsearch', sign: /\bo\.e\.c\.|elected-as-master/, protocol: null, ask: 'GET _cat/master' },
  { name: 'CockroachDB', sign: /[[,]n\d+,(?:s\d+|hb|client)[,\]]|\[n\d+\] runtime stats/, flag: '--vmodule=raft=2' },
  { name: 'NATS', sign: /\] RAFT \[|JetStream cluster/, ask: 'nats server report jetstream' },
  { name: 'Redpanda', sign: /\braft - \[(?:group_id:|follower:)/, ask: 'rpk cluster health' },
  { name: 'YugabyteDB', sign: /\bT [0-9a-f]{32} P [0-9a-f]{32}\b/, ask: 'yb-admin list_all_masters' },
  { name: 'ScyllaDB', sign: /\braft_(?:group0|topology)\b/ },
  { name: 'Neo4j', sign: /\bo\.n\.c\.|RaftMachine/, ask: 'SHOW DATABASES' },
  { name: 'Apache Ratis', sign: /\bo\.a\.r\.s\.|org\.apache\.ratis\.|RaftServerImpl/, ask: 'ratis sh group info' },
  { name: 'openraft', sign: /\bopenraft::/ },
  { name: 'Nacos or another program on SOFAJRaft', sign: /\bNode <[\w.-]+\/[\w.-]+:\d+(?::\d+)?>|\bsofa\.jraft\b/ },
  { name: 'Tarantool', sign: /\b[IWE]> RAFT: |\bmain\/\d+\/\S+ (?:\S+ )?[CIWE]> /, ask: 'box.info.election' },
  { name: 'braft', sign: /\bnode [\w.-]+:[\d.]+:\d+:\d+ / },
  { name: 'raft-rs outside TiKV and Qdrant', sign: /^(?![^\n]*(?:region_id|raft::raft\b))[^\n]*\braft_id[:=] ?\d/m },
  { name: 'Zeebe', sign: /\bio\.(?:atomix|zeebe)\.raft\b/, ask: 'zbctl status' },
];

/**
 * Recognizes supported programs by lines that need not be about Raft. Qdrant has no pattern here, and CockroachDB is
 * listed above because it needs a flag.
 */
const READABLE_PROGRAMS: Readonly<Record<string, RegExp>> = {
  Nomad: /\bnomad(?:\[\d+\]|\.[a-z.]+)?: |"@module":"nomad|\bNomad agent\b/,
  Consul:
    /\b(?:consul(?:\[\d+\]|\.[a-z.]+)?|agent\.(?:server|leader|client|anti_entropy)[\w.]*): |"@module":"agent\.|\bConsul agent\b|\] +agent: /,
  Vault:
    /\] +(?:storage\.raft|core(?:\.cluster-listener|\.autopilot)?): |"@module":"(?:core|storage\.raft)|\bvault\[\d+\]: |\bVault server\b/,
  rqlite: /\[rqlited?\] |\brqlited\b/,
  TiKV: /\[(?:region_id|store_id)=\d|\bWelcome to TiKV\b/,
  'Hyperledger Fabric': /\[orderer\.[\w.]+\]/,
  Kafka: /\((?:org\.apache\.)?kafka\.[\w.$]+\)|\[RaftManager /,
  RabbitMQ: /\[[a-z]+\] <0\.\d+\.0> /,
  'ClickHouse Keeper': /> (?:RaftInstance|Keeper[A-Z]\w+): /,
  etcd: /\betcd(?:server|main)\b|\betcd\[\d+\]: |\brafthttp\b|"caller":"(?:etcd|embed\/|mvcc\/|v3rpc\/|wal\/)|\| (?:mvcc|embed|wal): /,
};

/** Lines of a recording whose header is missing or wrong. */
const TRACE = /^\s*\{[^\n]{0,400}?"(?:v"\s*:\s*"raft-trace|kind"\s*:\s*"(?:header|timeout|recv|send|become|persist))/m;
const RAFT_WORDS =
  /(?<![a-z])(vot(?:e[sd]?|ing)|elect(?:s|ed|ion)|candidate|follower|leader|heartbeats?|term|appendentries|requestvote)(?![a-z])/gi;
const RAFT = /(?<![a-z])(?:lib)?raft/i;

export function detectFileKind({ sample, unread, recorded, raftLines }: ParsedLogFile): UnsupportedFileKind {
  if (unread !== null) return { type: unread };
  const wrong = recorded?.runs.find((run) => !run.ok);
  if (wrong !== undefined && !wrong.ok) return { type: 'recording', problem: wrong.problem };
  if (sample.trim() === '') return { type: 'empty' };
  const program = PROGRAMS.find(({ sign }) => sign.test(sample));
  const readable = Object.keys(READABLE_PROGRAMS).find((name) => READABLE_PROGRAMS[name].test(sample));
  const hasAdvice = program?.protocol !== undefined || program?.flag !== undefined;
  if (program !== undefined && (hasAdvice || readable === undefined)) return { type: 'program', program };
  if (readable !== undefined) return { type: 'noElection', program: readable };
  if (raftLines > 0) return { type: 'quiet' };
  if (TRACE.test(sample)) {
    const decoded = decodeRecording(sample.slice(0, sample.lastIndexOf('\n') + 1) || sample);
    if (!decoded.ok) return { type: 'recording', problem: decoded.problem };
  }
  if (/^\s*[[{]/.test(sample) && isJsonTooDeep(sample.split('\n', 1)[0])) return { type: 'tooDeep' };
  const words = new Set([...sample.matchAll(RAFT_WORDS)].map(([word]) => word.toLowerCase()));
  return { type: words.size > 2 ? 'ownWords' : RAFT.test(sample) ? 'quiet' : 'noRaft' };
}

/** The kinds that are closest to a readable file come first. */
const ORDER: readonly UnsupportedFileKind['type'][] = [
  'recording',
  'program',
  'noElection',
  'quiet',
  'ownWords',
  'noRaft',
  'tooDeep',
  'broken',
  'packed',
  'binary',
];

/** Explains why there's nothing to report, by classifying the file that comes closest to being readable. */
export function explainEmptyReport(files: readonly ParsedLogFile[]): {
  readonly name: string;
  readonly kind: UnsupportedFileKind;
} {
  const kinds = files.map((file) => ({ name: file.name, kind: detectFileKind(file) }));
  const found = ORDER.flatMap((type) => kinds.filter(({ kind }) => kind.type === type));
  return found[0] ?? { name: files[0]?.name ?? '', kind: { type: 'empty' } };
}
