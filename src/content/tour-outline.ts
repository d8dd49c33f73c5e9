// Written by `npm run golden -- step-counts`. Do not edit.

/** A part of a tour, for pages that do not load the tours. */
export interface OutlinedPart {
  /** As `TOUR/STEP`, with its first step. */
  readonly key: string;
  readonly tour: string;
  /** By the folder of each language. */
  readonly titles: Readonly<Record<string, string>>;
  readonly steps: readonly string[];
  /** The steps at which the reader decides. */
  readonly turns: readonly string[];
}

// biome-ignore format: a line for each part.
export const TOUR_OUTLINE: readonly OutlinedPart[] = [
  {"key":"tour/server","tour":"tour","titles":{"en":"The problem","zh":"问题"},"steps":["server","word","remembers","dies","copies","survives","misses","disagree","consensus","users"],"turns":[]},
  {"key":"tour/raft","tour":"tour","titles":{"en":"A leader","zh":"选领导者"},"steps":["raft","followers","timer","candidate","term","own-vote","asks","votes","leader","only-one","heartbeats","calm"],"turns":[]},
  {"key":"tour/ready","tour":"tour","titles":{"en":"A write","zh":"一次写入"},"steps":["ready","request","log","unsafe","replicate","confirm","committed","value","answer","learns","lost","enough","machines"],"turns":[]},
  {"key":"tour/what-if","tour":"tour","titles":{"en":"A crash","zh":"宕机"},"steps":["what-if","down","silence","tie","both-ask","split","random","first"],"turns":[]},
  {"key":"tour/lacks","tour":"tour","titles":{"en":"Who may lead","zh":"谁能当选"},"steps":["lacks","refused","majority","never","wins","catches-up","goes-on","returns","repaired","lacks-2","lacks-2-answer"],"turns":["lacks","lacks-2"]},
  {"key":"tour/five","tour":"tour","titles":{"en":"A cut","zh":"网络分区"},"steps":["five","apart","elect","two-leaders","milk","stuck","other-side","commits","heals","steps-down","overwritten","three-roles","roles"],"turns":[]},
  {"key":"tour/kept","tour":"tour","titles":{"en":"Promises","zh":"承诺"},"steps":["kept","same","available","waits","odds","end"],"turns":[]},
  {"key":"tour-2/entries","tour":"tour-2","titles":{"en":"Entries","zh":"条目"},"steps":["entries","index","entry-term","commit-index","state-machine","unaware","leader-commit","alone","successor","differ","terms-rise","turn-commit","turn-commit-answer","turn-commit-2","turn-commit-2-answer"],"turns":["turn-commit","turn-commit-2"]},
  {"key":"tour-2/append","tour":"tour-2","titles":{"en":"Just append?","zh":"直接追加？"},"steps":["append","appended","applies-wrong","state-machine-safety","append-again","append-entries","prev-log","check","same-word","chain","log-matching","turn-append","turn-append-answer","turn-append-2","turn-append-2-answer"],"turns":["turn-append","turn-append-2"]},
  {"key":"tour-2/repair","tour":"tour-2","titles":{"en":"Repair","zh":"修复日志"},"steps":["repair","next-index","heartbeat-check","no-holes","second-try","steps-back","conflict","match-index","guess","append-only","piece","commit-cap","delete-all","overtakes","deletes-word","only-conflict","turn-delete","turn-delete-answer","turn-delete-2","turn-delete-2-answer"],"turns":["turn-delete","turn-delete-2"]},
  {"key":"tour-2/longest","tour":"tour-2","titles":{"en":"Longest wins?","zh":"最长的当选？"},"steps":["longest","shorter","longest-rule","longest-harm","longest-again","request-vote","last-term","length","restriction","turn-vote","turn-vote-answer","turn-vote-2","turn-vote-2-answer","turn-vote-3","turn-vote-3-answer"],"turns":["turn-vote","turn-vote-2","turn-vote-3"]},
  {"key":"tour-2/on-majority","tour":"tour-2","titles":{"en":"On a majority?","zh":"过半就保险？"},"steps":["on-majority","uncopied","rival","returns","counted","rival-wins","figure-8","not-committed","own-term","with-it","rival-refused","no-op","turn-count","turn-count-answer","turn-count-2","turn-count-2-answer"],"turns":["turn-count","turn-count-2"]},
  {"key":"tour-2/completeness","tour":"tour-2","titles":{"en":"Later leaders","zh":"以后的领导者"},"steps":["completeness","late-copy","first-without","assumption","overlap","voter","still-has","fails","winner","later-terms","passed-on","no-first","through-later","leader-completeness","voted-first","gap-in-proof","slow-confirmation","replaced","late-commit","older-term","turn-late","turn-late-answer","turn-late-2","turn-late-2-answer"],"turns":["turn-late","turn-late-2"]},
  {"key":"tour-2/disk","tour":"tour-2","titles":{"en":"On disk","zh":"磁盘上存什么"},"steps":["disk","grants","votes","forgets","two-leaders","voted-for","remembers","gives-way","slow-disk","early-yes","log-lost","disk-first","volatile","restored","turn-save","turn-save-answer","turn-save-2","turn-save-2-answer","end"],"turns":["turn-save","turn-save-2"]},
  {"key":"tour-3/no-answer","tour":"tour-3","titles":{"en":"No answer","zh":"没有回音"},"steps":["no-answer","waits","answer-lost","other-client","retry","twice","serial","same-serial","once","who-leads","redirect","found","turn-retry","turn-retry-answer","turn-retry-2","turn-retry-2-answer"],"turns":["turn-retry","turn-retry-2"]},
  {"key":"tour-3/read","tour":"tour-3","titles":{"en":"Reads","zh":"读取"},"steps":["read","deposed","written","stale","read-again","asks-first","silent","fresh","lags","read-own-term","linearizable","turn-read","turn-read-answer","turn-read-2","turn-read-2-answer"],"turns":["turn-read","turn-read-2"]},
  {"key":"tour-3/timeouts","tour":"tour-3","titles":{"en":"Timeouts","zh":"超时设多长"},"steps":["timeouts","broadcast","room","quick","world","too-short","no-leader","longer","price","timing","turn-timeout","turn-timeout-answer","turn-timeout-2","turn-timeout-2-answer"],"turns":["turn-timeout","turn-timeout-2"]},
  {"key":"tour-3/grows","tour":"tour-3","titles":{"en":"Snapshots","zh":"快照"},"steps":["grows","outdated","needs-log","snapshot","last-included","each","behind","install","installed","turn-snapshot","turn-snapshot-answer","turn-snapshot-2","turn-snapshot-2-answer"],"turns":["turn-snapshot","turn-snapshot-2"]},
  {"key":"tour-3/swap","tour":"tour-3","titles":{"en":"New servers","zh":"更换节点"},"steps":["swap","at-once","in-force","switched","old-list","two-majorities","swap-again","catch-up","joint","both","joint-commits","new-list","one-server","one-at-a-time","first-change","second-change","leave","leaves-early","undone","again","leave-again","leads-on","steps-down","turn-members","turn-members-answer","turn-members-2","turn-members-2-answer","turn-members-3","turn-members-3-answer","turn-members-4","turn-members-4-answer","end"],"turns":["turn-members","turn-members-2","turn-members-3","turn-members-4"]},
];
