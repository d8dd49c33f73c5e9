export const chapterCaptions = {
  tryIt:
    'Under “Clock and disk”, gradually slow down S1’s disk. How slow does a write have to be before the others elect a new leader?',
  parts: {
    leader: 'A slow disk',
    follower: 'On a follower',
    cure: 'What helps',
  },
  steps: {
    slow: {
      say: '{leader} is the leader, and all is well. Then another process starts keeping its disk busy, and each write takes {ms} ms.',
    },
    waits: {
      say: 'A heartbeat is due. In etcd, it may have to wait for the leader’s disk write to finish, so {actor} sends nothing.',
    },
    stands: {
      say: '{actor} times out. It can’t tell why {old} is silent, so it becomes a candidate.',
    },
    replaced: {
      say: '{leader} wins term {leaderTerm}. {old} is alive, but its disk holds up every write, so replacing it makes sense.',
      ask: 'Ask who is at fault here. No server has crashed, and they all followed the rules.',
    },
    late: {
      say: '{old}’s heartbeat finally arrives, and {actor} rejects it. etcd has a warning for this: “failed to send out heartbeat on time”.',
    },
    down: {
      say: '{actor} finally reads the vote request from term {actorTerm} and steps down. Its disk is still slow, so if it wins again, the same thing will happen.',
    },
    follower: {
      say: 'Now the slow disk is on a follower, {slow}. {known} have stored the write and form a majority without it, so clients don’t notice.',
      ask: 'The same disk does no harm this time. Ask what’s different.',
    },
    blame: {
      say: '{slow} is still writing, and {leader} is still the leader. If etcd warns about late heartbeats, check the leader’s disk, not the follower named in the warning.',
    },
    patient: {
      say: 'Longer timeouts let {leader} stay the leader, but they don’t make its disk any faster. This write took {ms} ms.',
    },
    'hand-over': {
      say: 'A better fix is to transfer leadership. {leader} has a fast disk and is the leader in term {leaderTerm}, while {old} is now just a follower.',
      ask: 'Ask which approach fixes the problem and which only hides it.',
    },
    quick: {
      say: 'Now a write takes {ms} ms. etcd and ZooKeeper both recommend a fast, dedicated disk.',
    },
  },
};
