export const chapterCaptions = {
  tryIt:
    'Under “Clock and disk”, make the disk of S1 slower step by step. From which write time on do the others elect a new leader?',
  parts: {
    leader: 'A slow disk',
    follower: 'On a follower',
    cure: 'What helps',
  },
  steps: {
    slow: {
      say: '{leader} leads, and all is well. But now something else keeps its disk busy, and each write takes {ms} ms.',
    },
    waits: {
      say: 'A heartbeat is due. In etcd it may have to wait until the leader has written to its disk, so nothing leaves {actor}.',
    },
    stands: {
      say: '{actor} has heard nothing for too long. It can’t know why {old} is silent, so it becomes a candidate.',
    },
    replaced: {
      say: '{leader} wins term {leaderTerm}. {old} is alive, but a leader that can’t write can’t commit. It should lose its office.',
      ask: 'Ask who is at fault here. Nobody has crashed, and every server kept to the rules.',
    },
    late: {
      say: 'A heartbeat of {old} arrives at last, and {actor} refuses it. etcd has a warning for this: “failed to send out heartbeat on time”.',
    },
    down: {
      say: 'At last {actor} reads the request for its vote in term {actorTerm}, and steps down. Its disk is as slow as before: if it wins again, all this repeats.',
    },
    follower: {
      say: 'The same slow disk, but on the follower {slow}. {known} have stored the write, a majority without it. No client notices.',
      ask: 'Ask: the same disk, and no harm. What is different?',
    },
    blame: {
      say: '{slow} is still writing, and {leader} still leads. So if etcd warns of late heartbeats, check the leader’s disk, not the follower it names.',
    },
    patient: {
      say: 'Longer timeouts keep {leader} in office, but they make its disk no faster: this write took {ms} ms.',
    },
    'hand-over': {
      say: 'Better: hand over. {leader} has a good disk and leads term {leaderTerm}. {old}, with the slow one, only follows.',
      ask: 'Ask which of the two is a cure, and which only hides the trouble.',
    },
    quick: {
      say: 'Now a write takes {ms} ms. etcd and ZooKeeper both want a fast disk that they share with nobody.',
    },
  },
};
