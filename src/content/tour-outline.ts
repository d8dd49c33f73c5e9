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
  {"key":"tour/ready","tour":"tour","titles":{"en":"A write","zh":"一次写入"},"steps":["ready","request","log","unsafe","replicate","confirm","committed","value","answer","learns","lost","enough"],"turns":[]},
  {"key":"tour/what-if","tour":"tour","titles":{"en":"A crash","zh":"宕机"},"steps":["what-if","down","silence","tie","both-ask","split","random","first"],"turns":[]},
  {"key":"tour/lacks","tour":"tour","titles":{"en":"Who may lead","zh":"谁能当选"},"steps":["lacks","refused","majority","never","wins","catches-up","goes-on","returns","repaired"],"turns":["lacks"]},
  {"key":"tour/five","tour":"tour","titles":{"en":"A cut","zh":"网络分区"},"steps":["five","apart","elect","two-leaders","milk","stuck","other-side","commits","heals","steps-down","overwritten"],"turns":[]},
  {"key":"tour/kept","tour":"tour","titles":{"en":"Promises","zh":"承诺"},"steps":["kept","same","available","end"],"turns":[]},
  {"key":"tour-2/entries","tour":"tour-2","titles":{"en":"Entries","zh":"条目"},"steps":["entries","index","entry-term","commit-index","state-machine","unaware","leader-commit","alone","successor","differ","terms-rise","turn-commit","turn-commit-answer"],"turns":["turn-commit"]},
  {"key":"tour-2/append","tour":"tour-2","titles":{"en":"Just append?","zh":"直接追加？"},"steps":["append","appended","applies-wrong","state-machine-safety","append-again","append-entries","prev-log","check","same-word","chain","log-matching","turn-append","turn-append-answer"],"turns":["turn-append"]},
  {"key":"tour-2/repair","tour":"tour-2","titles":{"en":"Repair","zh":"修复日志"},"steps":["repair","next-index","heartbeat-check","no-holes","steps-back","conflict","match-index","guess","append-only","piece","commit-cap","delete-all","overtakes","deletes-word","only-conflict","turn-delete","turn-delete-answer"],"turns":["turn-delete"]},
  {"key":"tour-2/longest","tour":"tour-2","titles":{"en":"Longest wins?","zh":"最长的当选？"},"steps":["longest","shorter","longest-rule","longest-harm","longest-again","request-vote","last-term","length","restriction","turn-vote","turn-vote-answer"],"turns":["turn-vote"]},
  {"key":"tour-2/on-majority","tour":"tour-2","titles":{"en":"On a majority?","zh":"过半就保险？"},"steps":["on-majority","uncopied","rival","returns","counted","rival-wins","figure-8","not-committed","own-term","with-it","rival-refused","no-op","turn-count","turn-count-answer"],"turns":["turn-count"]},
  {"key":"tour-2/completeness","tour":"tour-2","titles":{"en":"Later leaders","zh":"以后的领导者"},"steps":["completeness","late-copy","overlap","voter","winner","later-terms","passed-on","leader-completeness","voted-first","gap-in-proof","slow-confirmation","replaced","late-commit","older-term","turn-late","turn-late-answer"],"turns":["turn-late"]},
  {"key":"tour-2/disk","tour":"tour-2","titles":{"en":"On disk","zh":"磁盘上存什么"},"steps":["disk","grants","votes","forgets","two-leaders","voted-for","remembers","gives-way","slow-disk","early-yes","log-lost","disk-first","volatile","restored","turn-save","turn-save-answer","end"],"turns":["turn-save"]},
  {"key":"tour-3/no-answer","tour":"tour-3","titles":{"en":"No answer","zh":"没有回音"},"steps":["no-answer","waits","answer-lost","other-client","retry","twice","serial","same-serial","once","who-leads","redirect","found","turn-retry","turn-retry-answer"],"turns":["turn-retry"]},
  {"key":"tour-3/read","tour":"tour-3","titles":{"en":"Reads","zh":"读取"},"steps":["read","deposed","written","stale","read-again","asks-first","silent","fresh","lags","read-own-term","linearizable","turn-read","turn-read-answer"],"turns":["turn-read"]},
  {"key":"tour-3/timeouts","tour":"tour-3","titles":{"en":"Timeouts","zh":"超时设多长"},"steps":["timeouts","broadcast","room","quick","world","too-short","no-leader","longer","price","timing","turn-timeout","turn-timeout-answer"],"turns":["turn-timeout"]},
  {"key":"tour-3/grows","tour":"tour-3","titles":{"en":"Snapshots","zh":"快照"},"steps":["grows","outdated","needs-log","snapshot","last-included","each","behind","install","installed","turn-snapshot","turn-snapshot-answer"],"turns":["turn-snapshot"]},
  {"key":"tour-3/swap","tour":"tour-3","titles":{"en":"New servers","zh":"更换节点"},"steps":["swap","at-once","in-force","switched","old-list","two-majorities","swap-again","catch-up","joint","both","joint-commits","new-list","one-server","one-at-a-time","first-change","second-change","leave","leaves-early","undone","again","leave-again","leads-on","steps-down","turn-members","turn-members-answer","end"],"turns":["turn-members"]},
];
