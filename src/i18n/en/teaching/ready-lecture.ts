type BySlide = Readonly<Record<string, string | undefined>>;

export interface ListSlideText {
  readonly id: string;
  readonly heading: string;
  readonly lines: readonly string[];
  readonly speech?: string;
}

/** What a ready-made lecture adds to the text that it takes from the tours. */
export interface ReadyLectureText {
  readonly subtitle: string;
  /**
   * Captions and speaker notes for the slides of the core editions, by slide ID. These captions take priority over
   * the ones below. If the speech is omitted, it's the step's caption in the tour.
   */
  readonly script: Readonly<Record<string, readonly [caption: string, speech?: string] | undefined>>;
  /** Replacement captions, needed only for a slide that merges steps or is next to a skipped step. */
  readonly captions: BySlide;
  /** Like `captions`, but for slides where the short edition merges or skips more steps. */
  readonly shortCaptions: BySlide;
  /** The polls that a section adds, by slide ID. `answer` is the index of the right option. */
  readonly polls: Readonly<
    Record<
      string,
      { readonly question: string; readonly options: readonly string[]; readonly answer: number } | undefined
    >
  >;
  /** Section titles, keyed by the section's `title`. */
  readonly sectionTitles: BySlide;
  /** Openings, keyed by the section's first part. Each introduces the property that the section is about to break. */
  readonly openings: BySlide;
  readonly textSections: readonly ListSlideText[];
  readonly summaries: readonly ListSlideText[];
}

const first: ReadyLectureText = {
  subtitle: 'How servers agree even when some of them crash. Based on the 2014 paper by Ongaro and Ousterhout.',
  script: {
    'tour-copies': [
      'To survive crashes, a service uses **replication** to keep copies of its data on several servers.',
      'Our data is one word, “{word}”. Servers are also called nodes.',
    ],
    'tour-disagree': [
      'S1 was down when a client wrote “milk”, so now the servers disagree.',
      'Each server could answer differently.',
    ],
    'tour-users': [
      'Getting servers to agree despite crashes and lost messages is called **consensus**.',
      'Raft solves it for systems like etcd and CockroachDB.',
    ],
    'tour-followers': [
      'Every server starts out as a **follower**, waiting to hear from a **leader**.',
      'Agreeing is easier when one server decides the order of all writes.',
    ],
    'tour-candidate': [
      'A follower that hears nothing for a whole **election timeout** becomes a **candidate**.',
      'Each ring is a timer, and S1’s runs out first.',
    ],
    'tour-term': [
      'Each election starts a new **term**, shown as a color.',
      'Terms are numbered, so they act as a logical clock that exposes outdated leaders.',
    ],
    'tour-leader': [
      'S1 wins with **votes** from a **majority**, two out of three.',
      'Each server gets one vote per term, and S1 votes for itself. A majority is also called a quorum.',
    ],
    'tour-only-one': [
      'Any two majorities share a server, and that server votes only once per term.',
      'That’s why a term can’t have two leaders.',
    ],
    'tour-heartbeats': [
      'The leader sends regular **heartbeats** to prevent new elections.',
      'Each one resets a follower’s timer when it arrives.',
    ],
    'tour-ready': ['Clients send every write to the leader.', 'A follower would redirect them.'],
    'tour-log': [
      'The leader appends your **command**, “store {word}”, to its **log** as a new **entry**.',
      'The log puts all writes in one order. A dashed entry isn’t safe yet.',
    ],
    'tour-confirm': [
      'The leader replicates the entry, and each follower appends and acknowledges it.',
      'If a follower doesn’t answer, the leader keeps retrying. Duplicates do no harm.',
    ],
    'tour-committed': [
      'The leader’s new entry is **committed** once a majority stores it.',
      'From now on, it can’t be lost.',
    ],
    'tour-answer': [
      'S1 **applies** the committed entry and only then replies to you.',
      'Applying means running the command, which can’t be undone.',
    ],
    'tour-enough': [
      'Your next write, “milk”, commits without reaching S3.',
      'A majority is enough, so one slow server can’t stall the cluster.',
    ],
    'tour-machines': [
      'In a **replicated state machine**, every server applies the same committed entries in the same order.',
      'Commands are deterministic, so the same log gives the same state. The leader tells followers what’s committed.',
    ],
    'tour-what-if': [
      'S3 is missing “milk”, but the next leader must have every committed entry (**Leader Completeness**).',
      'What happens if S1 crashes now?',
    ],
    'tour-silence': [
      'S1 crashes, and the followers’ timers run down.',
      'The timeout should be much longer than a round trip but much shorter than the time between crashes.',
    ],
    'tour-split': [
      'Both followers time out at once and vote for themselves, causing a **split vote**.',
      'Neither gets a majority, so term 2 has no leader.',
    ],
    'tour-first': [
      'Servers pick a **random** timeout every time, so another tie is unlikely.',
      'This time S3 gets a head start and begins term 3, in which S2 can vote again.',
    ],
    'tour-lacks': [
      'You’re S2, and S3 wants your vote even though it’s missing “milk”.',
      'Every follower will end up with the winner’s log.',
    ],
    'tour-refused': [
      'You vote no, because S3’s log is behind yours.',
      'As the leader, S3 would erase the committed “milk”.',
    ],
    'tour-wins': [
      'Only a server that has “milk” can get a majority, and S2 wins term 4.',
      'Every majority includes a server that has the committed entry and rejects candidates without it.',
    ],
    'tour-five': ['What if five servers all keep running, but the network splits in two?', 'S2 is their leader.'],
    'tour-elect': [
      'The larger side of the **partition** elects S5, so two servers think they’re the leader.',
      'To that side, it looks as if S2 crashed.',
    ],
    'tour-stuck': [
      'The old leader can’t commit “milk”, because two out of five isn’t a majority.',
      'Unreachable servers still count toward the five.',
    ],
    'tour-commits': [
      'Only S5’s side has a majority and can commit “{word}”, so there’s no **split brain**.',
      'If both sides could commit, their data would diverge.',
    ],
    'tour-steps-down': [
      'When the network heals, S2’s heartbeats are rejected with a higher term, so it steps down.',
      'Every message carries its sender’s term.',
    ],
    'tour-overwritten': [
      'The new leader’s “{word}” replaces the uncommitted “milk”.',
      'That’s safe, because no client was told that “milk” succeeded.',
    ],
    'tour-roles': [
      'A timeout starts an election, a majority wins it, and a higher term makes any server a follower.',
      'A candidate also gives up when it hears from its term’s leader.',
    ],
    'tour-2-append-again': [
      'After a leader change, logs can have different entries at the same position, or **index**.',
      'S1 never replicated “jam” in term 1, and S2 put “cake” there in term 2.',
    ],
    'tour-2-prev-log': [
      'The **AppendEntries** **RPC** for “milk” names the preceding entry: **prevLogIndex** 2, **prevLogTerm** 2.',
      'RPC stands for remote procedure call.',
    ],
    'tour-2-check': [
      'S1’s entry 2 is from term 1, so the **consistency check** fails and S1 rejects the request.',
      'Otherwise, S1 would build on the wrong history.',
    ],
    'tour-2-log-matching': [
      'If two logs have the same term at an index, they’re identical up to that index (**Log Matching**).',
      'S3 passes the check and accepts “milk”. A leader writes each index only once, and every earlier entry passed this check too.',
    ],
    'tour-2-repair': [
      'Suppose S2 commits “milk” with S3 and is then reelected in term 3.',
      'It must repair S1’s log without knowing what’s in it.',
    ],
    'tour-2-no-holes': [
      'S2 guesses that the next entry to send, **nextIndex**, is 4, but S1 has no entry 3 and rejects its heartbeat.',
      'A heartbeat is an empty AppendEntries, so it’s checked too.',
    ],
    'tour-2-second-try': [
      'S2 lowers nextIndex to 3, and S1 rejects this request too.',
      'S1’s entry 2 is from a different term.',
    ],
    'tour-2-conflict': [
      'Entry 1 matches, so S1 deletes “jam”, which **conflicts** with “cake”, and appends the leader’s entries.',
      'A leader never overwrites its own log.',
    ],
    'tour-2-match-index': [
      'S1 acknowledges entry 3, and the leader records that as S1’s **matchIndex**.',
      'It now knows that their logs match up to there.',
    ],
    'tour-2-longest-again': [
      'In this new example, S1 has the longest log, but S3 has the committed “{word}”.',
      'The leader has crashed. Whose log is behind?',
    ],
    'tour-2-last-term': [
      'S3 votes no, because S1’s **RequestVote** says that its log ends in an older term.',
      'However long it is, that log may be missing committed entries.',
    ],
    'tour-2-restriction': [
      'Under this **election restriction**, S3 wins with its more **up-to-date** log, and “{word}” replaces “jam”.',
      'Length only breaks a tie.',
    ],
    'figure-7-who': [
      'In the paper’s Figure 7, S1 has crashed, and a candidate needs four votes.',
      'Each cell shows its entry’s term. Commits aren’t marked.',
    ],
    'figure-7-winners': [
      'Even S2 can win, with its own vote and those of S3, S6, and S7.',
      'S7’s log is long, but it ends in term 3.',
    ],
    'tour-2-on-majority': [
      'Suppose a leader commits any entry that a majority stores, no matter how old.',
      'A new leader can inherit uncommitted entries.',
    ],
    'tour-2-uncopied': ['S1 appends “{word}” in term 1 and crashes.', 'No follower has received it.'],
    'tour-2-rival': [
      'S3 wins term 2, appends “jam” at the same index, and also crashes.',
      'Neither entry is committed.',
    ],
    'tour-2-returns': [
      'S1 restarts with “{word}” and wins term 3 on its second try.',
      'S2 had already voted in term 2.',
    ],
    'tour-2-counted': ['S1 replicates “{word}” to S2 and treats it as committed.', 'That’s two out of three.'],
    'tour-2-rival-returns': [
      'S1 crashes, and S3 restarts and loses its first election.',
      'S2 has already voted in term 3.',
    ],
    'tour-2-rival-wins': [
      'S3 tries again and wins term 4 with S2’s vote.',
      'S3’s log ends in term 2, and S2’s only in term 1.',
    ],
    'tour-2-figure-8': [
      'S3 overwrites “{word}”, even though a majority stored it, as in the paper’s **Figure 8**.',
      'So counting replicas isn’t enough.',
    ],
    'tour-2-not-committed': [
      'Back in term 3, with Raft’s real rule, a majority stores “{word}” but S1’s **commitIndex** stays at 1.',
      'That’s the highest index that it knows is committed.',
    ],
    'tour-2-own-term': [
      'A leader counts replicas only for entries from its **current term**, and “{word}” is older.',
      'It could still lose to a rival like “jam”.',
    ],
    'tour-2-with-it': [
      'S1 commits “cake” in term 3, and that commits “{word}” too.',
      'Any log with “cake” has “{word}”. To avoid waiting for a write, real leaders append an empty no-op entry.',
    ],
    'tour-2-rival-refused': [
      'Now “{word}” is safe even if S1 crashes, because S3 loses every election.',
      'A majority of the logs end in term 3, and S3’s ends in term 2.',
    ],
    'tour-kept': [
      'Raft guarantees **safety**: committed entries are never lost, and all servers apply them in the same order.',
      'That never depends on timing.',
    ],
    'tour-available': [
      'A cluster of 2*f* + 1 servers stays **available** when *f* of them fail.',
      'Five servers can lose two, so “jam” commits.',
    ],
    'tour-waits': [
      'With three of the five servers down, “honey” has to wait.',
      'Raft gives up availability to stay safe.',
    ],
    'tour-2-disk-first': [
      'Before it replies, a server **persists** its **currentTerm**, **votedFor**, and log to disk.',
      'Otherwise, a crash could make it vote twice or forget an entry that it acknowledged.',
    ],
  },
  captions: {
    'tour-copies':
      'This service remembers one word, “{word}”. To survive crashes, it uses **replication**: it keeps a copy on several servers, also called nodes.',
    'tour-followers':
      'Agreeing is easier when one server decides the order of all writes, so Raft elects a **leader**. Every server starts out as a **follower**.',
    'tour-asks': 'The candidate **votes** for itself and asks the other servers for their votes.',
    'tour-heartbeats':
      'The leader sends regular **heartbeats**. When these arrive, they’ll reset the followers’ timers, so nobody will start another election.',
    'tour-log':
      'You send the **command** “store {word}”, and the leader appends it to its **log** as an **entry**. The log puts all writes in one order.',
    'tour-confirm':
      'A dashed entry isn’t safe yet. The leader replicates it, and each follower appends it and sends back an acknowledgment.',
    'tour-answer':
      'Now S1 **applies** the entry by running its command, and tells you that the write succeeded. It waited for the commit because neither can be undone.',
    'tour-enough':
      'Your next write, “milk”, doesn’t reach S3, but two out of three is enough to commit it. One slow server can’t stall the cluster.',
    'tour-silence':
      'S1 crashes, and the heartbeats just stop. The followers wait out a timeout that’s much longer than a round trip but much shorter than the time between crashes.',
    'tour-first':
      'Servers pick a **random** timeout every time, so another tie is unlikely. This time S3 gets a head start and begins term 3, in which S2 can vote again.',
    'tour-stuck':
      'A client sends “milk” to the old leader, S2, which can reach only S3. Two out of five isn’t a majority, so the entry stays uncommitted.',
    'tour-commits':
      'You send “{word}” to S5, and it commits with three out of five. **Only one side** can have a majority, and that prevents a split brain.',
    'tour-steps-down':
      'The network heals. Servers reject requests from an older term, and when S2 sees the higher term in a reply, it steps down.',
    'tour-2-commit-index':
      'An entry’s position is its **index**. S1 commits “{word}” at index 1, so its **commitIndex** is now 1. The followers will find out in the next message.',
    'tour-2-append-again':
      'Logs can diverge. Here S1 appended “jam” in term 1 but never replicated it. The next leader, S2, put “cake” at the same index in term 2.',
    'tour-2-no-holes':
      'A heartbeat is an empty AppendEntries, so it runs the consistency check too. It asks about entry 3, which S1 doesn’t have, so S1 rejects it.',
    'tour-2-only-conflict':
      'Why delete only on a conflict? If a late request made S2 delete everything after entry 1, S2 would lose the committed “{word}”.',
    'tour-2-longest-again':
      'What does it mean for a log to be behind? In this new example, the leader, S2, has crashed. S1 has the longest log, but S3 has the committed “{word}”.',
    'tour-2-disk-first':
      'All of this assumes that servers remember their promises after a crash. So each one **persists** its **currentTerm**, **votedFor**, and log to disk.',
  },
  shortCaptions: {
    'tour-misses': 'If S1 crashes, the other two can carry on. While it’s down, a client changes the word to “milk”.',
    'tour-users':
      'Getting servers to agree despite crashes and lost messages is called **consensus**. **Raft** solves it for systems like etcd and CockroachDB.',
    'tour-candidate':
      'Each ring is a timer, and S1’s runs out first. After this **election timeout**, S1 assumes there’s no leader and becomes a **candidate**.',
    'tour-leader':
      'Each server gets one **vote** per term. S1 votes for itself and asks the others. Two out of three is a **majority**, or quorum, so S1 wins.',
    'tour-machines':
      'Followers learn what’s committed from the leader’s next message. Each server applies those entries in order to its copy of the data, its **state machine**.',
    'tour-split':
      'By bad luck, both time out at once and vote for themselves. Neither gets a majority, and this **split vote** leaves term 2 without a leader.',
    'tour-elect':
      'No messages cross this **partition**. To S1, S4, and S5, it looks as if the leader crashed. They’re a majority, so they elect S5.',
    'tour-2-append-again':
      'Here’s a new example. In term 1, S1 put “jam” in the second position, or **index** 2, but never replicated it. The next leader, S2, put “cake” there in term 2.',
    'tour-2-prev-log':
      'S2 sends “milk” in an **AppendEntries** remote procedure call (**RPC**), which names the preceding entry: **prevLogIndex** 2, **prevLogTerm** 2.',
    'tour-2-chain':
      'A term’s leader writes each index only once, so S3’s entry 2 from term 2 must be the same as S2’s. S3 accepts “milk”.',
    'tour-2-log-matching':
      'Every earlier entry passed this check too. So if two logs have the same term at an index, they’re identical up to it. This is **Log Matching**.',
    'tour-2-repair':
      'S2 could repair S1’s log right away. To see the whole process, suppose S2 commits “milk” with S3, is reelected in term 3, and knows nothing about its followers’ logs.',
    'tour-2-no-holes':
      'S2 guesses that the next entry S1 needs, its **nextIndex**, is 4. So its heartbeat runs the check on entry 3. S1 has no such entry and rejects it.',
    'tour-2-conflict':
      'S2 backs up again, and entry 1 matches. S1 deletes the uncommitted “jam”, which **conflicts** with “cake”, and appends the leader’s entries.',
    'tour-2-match-index':
      'S1 acknowledges entry 3. The leader now knows that their logs match up to there, and records that as S1’s **matchIndex**.',
    'tour-2-not-committed':
      'Go back to term 3, with Raft’s real rule. A majority stores “{word}”, but S1’s **commitIndex**, the last index that it knows is committed, stays at 1.',
    'tour-2-last-term':
      'S1’s **RequestVote** RPC says that its log ends in term 1. S3’s ends in term 2, so S1 may be missing committed entries. S3 votes no.',
    'tour-2-restriction':
      'The **election restriction** compares last terms first, then length. S3’s log is more **up-to-date**, so it wins, and “{word}” replaces “jam”.',
    'tour-2-with-it':
      'S1 commits “cake” in term 3. Any log with “cake” also has “{word}”, so both are committed. To avoid waiting for a write, real leaders append an empty **no-op** entry.',
  },
  polls: {},
  sectionTitles: { roles: 'The three roles (Figure 4)', consistency: 'Log consistency and repair' },
  textSections: [
    {
      id: 'why-raft',
      heading: 'Why Raft?',
      lines: [
        'Paxos solves consensus too, but it’s hard to understand and to build on.',
        'Raft offers the same guarantees and was designed to be understandable.',
        'It separates **leader election**, **log replication**, and **safety**.',
        'It tolerates crashes and lost or late messages, but not servers that lie.',
      ],
      speech: 'It also limits how logs can differ.',
    },
    {
      id: 'figure-3',
      heading: 'Five safety properties (Figure 3)',
      lines: [
        '**Election Safety**: A term has at most one leader.',
        '**Leader Append-Only**: A leader never overwrites or deletes its entries.',
        '**Log Matching**: Logs with the same term at an index match up to there.',
        '**Leader Completeness**: Leaders of later terms have every committed entry.',
        '**State Machine Safety**: No two servers apply different entries at an index.',
      ],
      speech:
        'The election restriction and the commit rule give us Leader Completeness, and State Machine Safety follows from it.',
    },
  ],
  openings: {
    'tour-what-if':
      'A committed entry has to outlive the leader that committed it. So Raft guarantees that every new leader has all the committed entries. This property is called Leader Completeness.',
    'tour-2-append':
      'Two servers must never apply different commands at the same position in the log. This property is called State Machine Safety.',
  },
  summaries: [
    {
      id: 'state-and-rpcs',
      heading: 'Summary: state and RPCs',
      lines: [
        'Every server persists currentTerm, votedFor, and its log.',
        'Every server applies entries in order, up to its commitIndex.',
        'The leader tracks nextIndex and matchIndex for each follower.',
        'RequestVote carries the index and term of the candidate’s last entry.',
        'AppendEntries carries prevLogIndex, prevLogTerm, the new entries, and the leader’s commitIndex.',
      ],
    },
    {
      id: 'figure-2',
      heading: 'Summary: the rules (Figure 2)',
      lines: [
        'A server adopts any higher term it sees and rejects requests from lower ones.',
        'A timeout starts an election, and votes from a majority win it.',
        'A server votes once per term, and never for a candidate whose log is behind.',
        'A follower accepts entries only if the preceding one matches, and truncates its log at the first conflict.',
        'A leader commits an entry from its current term once a majority stores it.',
      ],
    },
  ],
};

const second: ReadyLectureText = {
  subtitle:
    'Last time, we saw the election restriction and the commit rule. Today we’ll sketch a proof that they keep every committed entry safe, and then see what it takes to run Raft in a real system.',
  script: {
    'tour-2-completeness': [
      'S1 created “{word}” in term 2 and committed it in that same term.',
      'We’ll try to elect a later leader without it, and see every attempt fail.',
    ],
    'tour-2-late-copy': [
      'The last copy gets lost, so S4 and S5 are missing “{word}”.',
      'We control the network and the timers.',
    ],
    'tour-2-assumption': [
      'Try to make S4 the **first** new leader without “{word}”, which means that any before it have the entry.',
      'If there’s any such leader, one has the lowest term. We’ll try four ways to elect it.',
    ],
    'tour-2-overlap': [
      'Without the servers that stored “{word}”, S4 gets only two votes, so it needs one of them, say S3.',
      'Any two majorities overlap.',
    ],
    'tour-2-early-vote': [
      'If S3 votes before its copy arrives, S4 wins, but “{word}” isn’t committed yet.',
      'The win counts only if S1 still commits the entry in term 2.',
    ],
    'tour-2-voter': [
      'Once S3 has helped elect S4, it rejects “{word}”, so the entry never commits and the win doesn’t count.',
      'The vote moved S3 to term 3. A copy counts toward the commit only if it arrives before the vote.',
    ],
    'tour-2-still-has': [
      'If we elect another leader before S4, that leader has “{word}”, so S3 keeps it.',
      'Only a conflicting entry could remove it, and any new leader before S4 has it. Why not elect S5? Then S5 would be the first leader without it, and the same four ways would fail.',
    ],
    'tour-2-fails': [
      'S3 votes no, because S4’s log is less up-to-date than its own.',
      'There are two ways to be at least as up-to-date.',
    ],
    'tour-2-winner': [
      'To end in **term 2** like S3, S4 needs an entry like “jam”, which brings “{word}” along.',
      'Its log has to be at least as long as S3’s, and it rejects “jam” until the entries before it match S1’s.',
    ],
    'tour-2-later-terms': [
      'For its log to end in a **higher term**, S4 needs an entry from a new leader, like “cake”.',
      'Timing out raises only S4’s current term. If we elected S5, S5 would be the first leader without the entry.',
    ],
    'tour-2-passed-on': [
      'S4 rejects “cake” until “{word}” comes along with it.',
      'That entry’s leader comes after term 2 but before S4, so it has “{word}”.',
    ],
    'tour-2-no-first': [
      'S3 has to vote before it gets “{word}”, after losing it, or while it has it.',
      'The same goes for any voter that helped commit it. All three fail, so no leader can be the first without the entry.',
    ],
    'tour-2-leader-completeness': [
      'Any server that wins has “{word}” and all before it, so it has every entry committed in an earlier term (**Leader Completeness**).',
      'That includes an entry that commits after its own term, because it commits only along with a newer one like “{word}”.',
    ],
    'tour-2-disk': [
      'Suppose servers keep their votes only in memory.',
      'Disk writes are slow, so it’s tempting to skip this one.',
    ],
    'tour-2-votes': [
      'S1 wins term 1 with S2’s vote.',
      'The link to S3 is broken, so S3 hasn’t heard about the election.',
    ],
    'tour-2-forgets': ['S2 crashes and restarts with no memory of its vote.', 'S1 is still the leader in term 1.'],
    'tour-2-two-leaders': [
      'S2 votes again, so term 1 has two leaders.',
      'They could create different entries with the same index and term, which would break Log Matching too.',
    ],
    'tour-2-voted-for': [
      'A Raft server **persists** its **currentTerm** and **votedFor** before it replies.',
      'It needs both, because a vote is only good for one term.',
    ],
    'tour-2-remembers': [
      'This time, S2 remembers its vote and turns S3 down.',
      'To the other servers, a restart now looks like nothing more than a delay.',
    ],
    'tour-2-disk-first': [
      'A follower also persists each **log** entry before acknowledging it.',
      'The leader counts that copy toward a majority, so it has to survive a crash.',
    ],
    'tour-2-volatile': [
      'After a restart, S2 has lost its commitIndex and its state machine.',
      'It has also lost lastApplied, the index of the last entry that it applied.',
    ],
    'tour-2-restored': [
      'The next heartbeat says what’s committed, and S2 replays its log.',
      'A state machine that lives on disk would have to persist lastApplied, or commands would run twice.',
    ],
    'tour-3-no-answer': [
      'You’re client 1, and all you ever see is the replies to your requests.',
      'We’ve hidden the logs, because a client can’t see them either.',
    ],
    'tour-3-waits': ['You send “{word}”, and no reply comes back.', 'Imagine that this write is a payment.'],
    'tour-3-answer-lost': [
      'The write committed, and only the reply was lost.',
      'A lost request or a crashed leader would have looked the same to you.',
    ],
    'tour-3-other-client': [
      'Meanwhile, another client reads “{word}” and replaces it with “milk”.',
      'Your write has already had an effect, but you still don’t know that.',
    ],
    'tour-3-retry': [
      'Suppose you retry, and the servers treat that like any other write.',
      'Nothing in the request tells them that they’ve seen it before.',
    ],
    'tour-3-twice': [
      'Your write takes effect twice and wipes out “milk”.',
      'Entries 1 and 3 are the same request. If it were a payment, you’d have paid twice.',
    ],
    'tour-3-serial': [
      'A Raft client gives each write a **serial number**.',
      'Together with the client’s ID, that number identifies the request.',
    ],
    'tour-3-same-serial': [
      'Your retry becomes entry 3, with the same serial number as entry 1.',
      'Raft replicates and commits it like any other entry.',
    ],
    'tour-3-once': [
      'The state machine recognizes the number and skips the command, so “milk” stays.',
      'It saved your first result and returns that again.',
    ],
    'tour-3-read': [
      'Suppose the leader answers reads straight from its state machine.',
      'That seems harmless, since a read changes nothing.',
    ],
    'tour-3-deposed': [
      'S2 is cut off, and S1 wins term 2.',
      'No message reaches S2, so it still thinks it’s the leader.',
    ],
    'tour-3-written': ['You send “{word}” to S1, and the write succeeds.', 'S1 and S3 are a majority.'],
    'tour-3-stale': [
      'S2 returns “milk” after your write has completed, which is a **stale read**.',
      'Writes are safe from an old leader because they need a majority. This read skipped that check.',
    ],
    'tour-3-read-again': [
      'Here’s how Raft handles the same read.',
      'We could put the read in the log, but there’s a way that needs no disk writes.',
    ],
    'tour-3-asks-first': [
      'After the read arrives, S2 sends heartbeats to check that it’s still the leader.',
      'Earlier heartbeats don’t count, because it could have been replaced since then.',
    ],
    'tour-3-silent': [
      'S2 doesn’t hear from a majority, so it doesn’t answer.',
      'The client is left waiting, but it never sees a stale value.',
    ],
    'tour-3-fresh': [
      'S1 does hear from a majority, so it returns “{word}”.',
      'It records its commitIndex before the heartbeats and applies that far before answering. This is called ReadIndex.',
    ],
    'tour-3-lags': [
      'A new leader, S2, has “{word}” but doesn’t know that it’s committed.',
      'A majority would confirm S2 as the leader, yet its state machine still says “milk”.',
    ],
    'tour-3-read-own-term': [
      'A new leader serves no reads until it commits an entry from its own term.',
      'An empty no-op entry will do, and it brings the commitIndex up to date.',
    ],
    'tour-3-linearizable': [
      'Now reads are **linearizable**, so each one sees every write that completed before it began.',
      'Neither of the two checks depends on clocks.',
    ],
    'tour-3-timeouts': [
      'How long should the election timeout be?',
      'A follower can’t tell a crashed leader from a slow one, so any timeout is a guess.',
    ],
    'tour-3-broadcast': [
      'A round trip to all the other servers, the **broadcast time**, takes 10 ms here.',
      'In a real data center, much of that is the time to write to disk.',
    ],
    'tour-3-room': [
      'A timeout of 150 to 300 ms leaves room for a slow heartbeat.',
      'The range is wide enough that one candidate usually wins before another starts.',
    ],
    'tour-3-world': [
      'Now spread the servers around the world, so that the broadcast time is 320 ms.',
      'S1 has just started an election.',
    ],
    'tour-3-too-short': [
      'S1 times out again while its votes are still in flight.',
      'By the time they arrive, they’ll be for an old term.',
    ],
    'tour-3-no-leader': [
      'The cluster holds one election after another and gets no work done.',
      'Every server is healthy. In production, the symptom is a term that keeps climbing.',
    ],
    'tour-3-longer': [
      'With timeouts of 3 to 6 seconds, the outdated requests are rejected and S1 has time to win.',
      'That’s about 10 to 20 times the broadcast time.',
    ],
    'tour-3-price': [
      'The leader crashed 2.5 seconds ago, and no follower has noticed yet.',
      'That’s the price of a long timeout. Every client is waiting.',
    ],
    'tour-3-timing': [
      'S3 finally wins, after an outage of about one election timeout.',
      'That’s tolerable because a server typically runs for months between crashes.',
    ],
    'tour-3-grows': [
      'Every write makes the log longer.',
      'Eventually it would fill the disk, even though our state is just one word.',
    ],
    'tour-3-outdated': [
      'S3 crashes and misses “{word}”, while the others apply all three entries.',
      'Only the last of them still affects the value.',
    ],
    'tour-3-needs-log': [
      'After a restart, S2 needs those entries to rebuild its state machine.',
      'The state machine was only in memory.',
    ],
    'tour-3-snapshot': [
      'S2 saves its state machine as a **snapshot** and then discards the entries that it covers.',
      'This is log compaction. The gray block holds only the result of those three writes.',
    ],
    'tour-3-last-included': [
      'The snapshot records the index and term of the last entry that it covers.',
      'Entry 4’s consistency check needs both. The snapshot also records the cluster’s membership.',
    ],
    'tour-3-each': [
      'Each server takes snapshots on its own, as S1 does now.',
      'That’s cheaper than having the leader send its snapshot to every follower.',
    ],
    'tour-3-behind': [
      'S3 comes back and needs entry 3, but the leader has discarded it.',
      'A new server with an empty log would have the same problem.',
    ],
    'tour-3-install': [
      'The leader sends its snapshot instead, using the **InstallSnapshot** RPC.',
      'A real snapshot can be large, so it’s sent in chunks.',
    ],
    'tour-3-installed': [
      'S3 replaces its log with the snapshot and has caught up.',
      'If its log had contained the snapshot’s last entry, it would have kept the entries after that one.',
    ],
    'tour-3-swap': [
      'The set of servers that count toward a majority is the **configuration**.',
      'We want to change it without stopping the cluster, so we store it in the log like any other entry.',
    ],
    'tour-3-at-once': [
      'Suppose the leader goes from three servers to five with a single entry.',
      'A majority is two servers before that entry and three after it.',
    ],
    'tour-3-in-force': [
      'A server uses a configuration as soon as it’s in its log, committed or not.',
      'Waiting for the commit wouldn’t help, because servers learn about that at different times too.',
    ],
    'tour-3-switched': [
      'A partition cuts off S1 and S2, but three out of five commit the change.',
      'Look at each log before you answer.',
    ],
    'tour-3-old-list': [
      'S1 and S2 are a majority of the old configuration, so they elect S2.',
      'They’ve never heard of S4 or S5. To them, it looks as if S3 crashed.',
    ],
    'tour-3-two-majorities': [
      'The two majorities share no server, so each commits a different entry 2.',
      'That’s a split brain. Our proof needed a server that was in both majorities.',
    ],
    'tour-3-swap-again': [
      'Here’s how Raft makes the same change, with S1 and S2 cut off again.',
      'It adds a phase in between, so that the two configurations can never both act alone.',
    ],
    'tour-3-catch-up': [
      'The new servers first catch up as **learners**, which don’t count toward a majority.',
      'If they counted while their logs were empty, commits might have to wait for them.',
    ],
    'tour-3-joint': [
      'S3 starts **joint consensus** by appending an entry that holds both configurations.',
      'The paper calls it C_old,new. If S3 crashed now, a later leader would either finish the change or overwrite it.',
    ],
    'tour-3-both': [
      'With that entry, S3 needs a majority of **each** configuration, so it has to wait.',
      'It has three of the new five but only one of the old three. S1 and S2 could still elect a leader, but then only their side could commit.',
    ],
    'tour-3-joint-commits': [
      'When the network heals, the joint entry commits, and S3 appends the new configuration.',
      'Every future leader will have the joint entry, so the old configuration can’t act alone anymore.',
    ],
    'tour-3-new-list': [
      'The change is complete once a majority of the new configuration stores that entry.',
      'Adding just one server needs no joint entry, because the majorities always overlap. The leader must first commit any previous change and an entry from its own term.',
    ],
  },
  captions: {
    'tour-2-voter':
      'If S3 votes before its copy arrives, S4 wins. But S3 then rejects “{word}” from term 2, so it was never committed, and the win doesn’t count.',
    'tour-2-still-has':
      'You elect S2, but only a leader without “{word}” could make S3 delete it. If you elected S5, it would be the first leader without “{word}” and face the same four ways.',
    'tour-2-winner':
      'One option is a log that ends in **term 2**, like S3’s, and is at least as long. But S4 rejects “jam” until the entries before it match S1’s, so “jam” brings “{word}” along.',
  },
  shortCaptions: {},
  polls: {
    'tour-2-fails': { question: 'Which log would get S3’s vote?', options: ['Terms 1, 1, 1', 'Terms 1, 2'], answer: 1 },
  },
  sectionTitles: {},
  textSections: [
    {
      id: 'proof-outline',
      heading: 'The proof in five steps',
      lines: [
        'Take an entry committed in its own term, and the **first** later leader without it.',
        'Majorities overlap, so one of that leader’s voters **accepted** the entry.',
        'That voter accepted it **before** voting and still had it.',
        'The winner’s log ended in the **same term** as the voter’s and was at least as long, or it ended in a **higher term**.',
        'Either way, by Log Matching, the winner had the entry, which is a **contradiction**.',
      ],
      speech:
        'The third step relies on the commit rule, and the fourth is the election restriction. Log Matching extends the result to earlier entries. State Machine Safety follows, because servers apply only committed entries.',
    },
    {
      id: 'one-server',
      heading: 'A shortcut: one server at a time',
      lines: [
        'If only **one** server joins or leaves, the old and new majorities always overlap, so there’s no need for a joint entry.',
        'For example, two of the old three and three of the new four must share a server.',
        'Two changes at once could lose that overlap.',
        'So a leader first commits the previous change and an entry from its own term.',
      ],
      speech:
        'Ongaro’s dissertation recommends this method, and the sandbox uses it when you add a server. The entry from the leader’s own term, a later fix, rules out an earlier leader’s unfinished change. With either method, a leader that removes itself stays until the change commits.',
    },
  ],
  openings: {
    'tour-2-disk':
      'Our proof sketch assumed that servers remember their entries. They also have to remember their votes, so that each term has at most one leader. That property is called Election Safety.',
    'tour-3-no-answer':
      'To its clients, the cluster should look like a single server, where each request takes effect exactly once, sometime between the call and the reply. This property is called linearizability.',
    'tour-3-swap':
      'Leader Completeness depends on any two majorities having a server in common. How do we keep that true while the set of servers is changing?',
  },
  summaries: [
    {
      id: 'summary',
      heading: 'Summary',
      lines: [
        'New leaders have every committed entry.',
        'Servers persist their term, vote, and log before replying.',
        'Serial numbers make it safe for clients to retry.',
        'To answer a read, a leader needs a commit in its term and a majority’s confirmation.',
        'Timeouts must be much longer than a round trip.',
        'Snapshots keep the log from growing forever.',
        'Membership changes keep majorities overlapping.',
      ],
    },
  ],
};

export const readyLectureTexts = { '45-minutes': first, 'second-lecture': second };
