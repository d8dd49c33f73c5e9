export const chapterCaptions = {
  tryIt: 'Crash servers one by one. When does the leader stop committing? Try a new cluster of four as well.',
  parts: {
    majority: 'A majority',
    cut: 'Partition or crash?',
    sides: 'Two sides',
    stop: 'No majority',
  },
  steps: {
    votes: {
      say: '{voters} voted for {leader}. That’s {majority} of {all}, a majority, so {leader} is the leader in term {leaderTerm}.',
    },
    stored: {
      say: '{holders} store {command}. That’s a majority again, so it’s committed. In Raft, majorities decide everything.',
    },
    cut: {
      say: 'A partition separates {few} from {many}. {many} stop hearing from {leader} and can’t tell whether it has crashed.',
    },
    two: {
      say: 'They elect {leader}, while {old} is alive and still acting as the leader on the other side. Is it dangerous to have two leaders?',
    },
    shared: {
      say: '{one} elected {old}, and {other} elected {leader}. Majorities always share a server (here, {both}), so a term has at most one leader.',
    },
    few: {
      say: 'A client writes {command} to {old}, and {other} stores it too. But {copies} out of {all} isn’t a majority, so it can’t be committed.',
      tryIt: 'Wait as long as you like. Can {old} ever commit this entry while the partition lasts?',
    },
    many: {
      say: '{leader} has {command} on {copies} of {all} servers, so it’s committed. Only one side can ever have a majority.',
    },
    crash: {
      say: 'Now {dead} crashes too. Only {leader} and {other} are left on their side, and {left} out of {all} isn’t a majority.',
    },
    stuck: {
      say: '{command} is on {copies} servers, but it needs {majority}. The client waits, because no answer is better than a wrong one.',
    },
    restart: { say: '{actor} restarts and reloads its term, vote, and log from disk. Its side has a majority again.' },
    on: { say: '{leader} has reached a majority, so {command} is committed. It took longer, but nothing was lost.' },
    odd: {
      say: 'The client retried, so {command} is in the log twice but applied once. With {all} servers, you can lose {down}. With {more}, you need {larger} and can’t lose any more.',
    },
  },
};
