// Written by `npm run golden -- step-counts`. Do not edit.

/** A summary of one part of a tour, for pages that don't load the tours themselves. */
export interface OutlinedPart {
  /** The part's key, as `TOUR/STEP`, where `STEP` is the ID of its first step. */
  readonly key: string;
  readonly tour: string;
  /** The part's title in each language, keyed by the language's folder in `src/i18n`. */
  readonly titles: Readonly<Record<string, string>>;
  readonly steps: readonly string[];
  /** The IDs of the steps that ask the reader to make a decision, except in the proof, where they can't stand alone. */
  readonly turns: readonly string[];
  /** The number of words in the part's English captions and questions, not counting its optional steps. */
  readonly words: number;
}

// biome-ignore format: a line for each part.
export const TOUR_OUTLINE: readonly OutlinedPart[] = [
  {"key":"tour/server","tour":"tour","titles":{"en":"Why consensus?","zh":"为什么需要共识？"},"steps":["server","word","remembers","dies","copies","survives","misses","disagree","consensus","users"],"turns":[],"words":141},
  {"key":"tour/raft","tour":"tour","titles":{"en":"Leader election","zh":"领导者选举"},"steps":["raft","followers","timer","candidate","term","own-vote","asks","votes","leader","only-one","heartbeats","calm"],"turns":[],"words":208},
  {"key":"tour/ready","tour":"tour","titles":{"en":"Log replication","zh":"日志复制"},"steps":["ready","request","log","unsafe","replicate","confirm","committed","value","answer","learns","lost","enough","machines","deterministic"],"turns":[],"words":254},
  {"key":"tour/what-if","tour":"tour","titles":{"en":"Leader failure","zh":"领导者故障"},"steps":["what-if","down","silence","tie","both-ask","split","random","first"],"turns":[],"words":134},
  {"key":"tour/lacks","tour":"tour","titles":{"en":"Who can be leader?","zh":"谁能当领导者？"},"steps":["lacks","refused","majority","never","wins","catches-up","goes-on","returns","repaired","lacks-2","lacks-2-answer"],"turns":["lacks","lacks-2"],"words":196},
  {"key":"tour/five","tour":"tour","titles":{"en":"Network partitions","zh":"网络分区"},"steps":["five","apart","elect","two-leaders","milk","stuck","count-all","other-side","commits","heals","steps-down","overwritten","three-roles","roles"],"turns":[],"words":259},
  {"key":"tour/kept","tour":"tour","titles":{"en":"What Raft guarantees","zh":"Raft 的保证"},"steps":["kept","same","available","waits","odds","end"],"turns":[],"words":128},
  {"key":"tour-2/entries","tour":"tour-2","titles":{"en":"Log entries","zh":"日志条目"},"steps":["entries","index","entry-term","commit-index","state-machine","unaware","leader-commit","alone","successor","differ","tells-apart","terms-rise","turn-commit","turn-commit-answer","turn-commit-2","turn-commit-2-answer"],"turns":["turn-commit","turn-commit-2"],"words":298},
  {"key":"tour-2/append","tour":"tour-2","titles":{"en":"The consistency check","zh":"一致性检查"},"steps":["append","appended","applies-wrong","state-machine-safety","append-again","append-entries","prev-log","check","same-word","chain","log-matching","turn-append","turn-append-answer","turn-append-2","turn-append-2-answer"],"turns":["turn-append","turn-append-2"],"words":307},
  {"key":"tour-2/repair","tour":"tour-2","titles":{"en":"Log repair","zh":"日志修复"},"steps":["repair","next-index","heartbeat-check","no-holes","second-try","steps-back","conflict","match-index","lost-copies","guess","append-only","piece","commit-cap","capped","delete-all","overtakes","deletes-word","only-conflict","turn-delete","turn-delete-answer","turn-delete-2","turn-delete-2-answer"],"turns":["turn-delete","turn-delete-2"],"words":299},
  {"key":"tour-2/longest","tour":"tour-2","titles":{"en":"The election restriction","zh":"选举限制"},"steps":["longest","shorter","longest-rule","longest-harm","longest-again","request-vote","last-term","length","restriction","turn-vote","turn-vote-answer","turn-vote-2","turn-vote-2-answer","turn-vote-3","turn-vote-3-answer"],"turns":["turn-vote","turn-vote-2","turn-vote-3"],"words":311},
  {"key":"tour-2/on-majority","tour":"tour-2","titles":{"en":"The commit rule","zh":"提交规则"},"steps":["on-majority","uncopied","rival","returns","counted","rival-returns","rival-wins","figure-8","not-committed","own-term","with-it","rival-refused","no-op","turn-count","turn-count-answer","turn-count-2","turn-count-2-answer"],"turns":["turn-count","turn-count-2"],"words":365},
  {"key":"tour-2/completeness","tour":"tour-2","titles":{"en":"Leader completeness","zh":"领导者完整性"},"steps":["completeness","late-copy","first-without","assumption","overlap","early-vote","voter","other-leader","still-has","fails","same-last-term","winner","later-terms","passed-on","no-first","through-later","leader-completeness","voted-first","gap-in-proof","slow-confirmation","replaced","late-commit","older-term","turn-late","turn-late-answer","turn-late-2","turn-late-2-answer"],"turns":["turn-late","turn-late-2"],"words":424},
  {"key":"tour-2/disk","tour":"tour-2","titles":{"en":"Persistence","zh":"持久化"},"steps":["disk","grants","votes","forgets","two-leaders","voted-for","remembers","gives-way","slow-disk","early-yes","log-lost","disk-first","volatile","restored","turn-save","turn-save-answer","turn-save-2","turn-save-2-answer","end"],"turns":["turn-save","turn-save-2"],"words":370},
  {"key":"tour-3/no-answer","tour":"tour-3","titles":{"en":"Client retries","zh":"客户端重试"},"steps":["no-answer","waits","answer-lost","other-client","retry","twice","serial","same-serial","once","who-leads","redirect","found","turn-retry","turn-retry-answer","turn-retry-2","turn-retry-2-answer"],"turns":["turn-retry","turn-retry-2"],"words":283},
  {"key":"tour-3/read","tour":"tour-3","titles":{"en":"Linearizable reads","zh":"线性一致读"},"steps":["read","deposed","written","stale","read-again","asks-first","silent","fresh","lags","read-own-term","linearizable","turn-read","turn-read-answer","turn-read-2","turn-read-2-answer"],"turns":["turn-read","turn-read-2"],"words":295},
  {"key":"tour-3/timeouts","tour":"tour-3","titles":{"en":"Choosing timeouts","zh":"如何设置超时"},"steps":["timeouts","broadcast","room","quick","world","too-short","no-leader","longer","price","timing","turn-timeout","turn-timeout-answer","turn-timeout-2","turn-timeout-2-answer"],"turns":["turn-timeout","turn-timeout-2"],"words":285},
  {"key":"tour-3/grows","tour":"tour-3","titles":{"en":"Log compaction","zh":"日志压缩"},"steps":["grows","outdated","needs-log","snapshot","last-included","each","behind","install","installed","turn-snapshot","turn-snapshot-answer","turn-snapshot-2","turn-snapshot-2-answer"],"turns":["turn-snapshot","turn-snapshot-2"],"words":262},
  {"key":"tour-3/swap","tour":"tour-3","titles":{"en":"Membership changes","zh":"成员变更"},"steps":["swap","at-once","in-force","switched","old-list","two-majorities","swap-again","catch-up","joint","both","joint-commits","new-list","one-server","one-at-a-time","first-change","second-change","leave","leaves-early","undone","again","leave-again","leads-on","steps-down","turn-members","turn-members-answer","turn-members-2","turn-members-2-answer","turn-members-3","turn-members-3-answer","turn-members-4","turn-members-4-answer","end"],"turns":["turn-members","turn-members-2","turn-members-3","turn-members-4"],"words":362},
];
