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
      say: 'All is well until another process starts keeping the leader’s disk busy. Now each disk write takes {ms} ms.',
    },
    waits: {
      say: 'In etcd, heartbeats can get stuck behind a disk write. {actor} sends nothing, and the followers’ timers keep running down.',
    },
    stands: { say: '{actor} times out. It can’t tell why {old} is silent, so it becomes a candidate.' },
    replaced: {
      say: 'To the followers, a silent leader looks dead, so they elect {leader}. That makes sense, because {old}’s disk was holding up every write.',
      ask: 'Ask who is at fault here. No server has crashed, and they all followed the rules.',
    },
    late: {
      say: '{old} finally gets a heartbeat out, but it’s too late, so {actor} rejects it. In this case, etcd logs “failed to send out heartbeat on time”.',
    },
    down: {
      say: '{actor} learns of the higher term and steps down. Its disk is still slow, so if it wins again, the same thing will happen.',
    },
    follower: {
      say: 'Now suppose the slow disk is a follower’s. The others make a majority without it. So if heartbeats are late, check the leader’s disk.',
      ask: 'The same disk does no harm this time. Ask what’s different.',
    },
    blame: {
      say: '{slow} is still writing, and the leader hasn’t changed. etcd’s warning names a follower, but that follower isn’t to blame.',
    },
    patient: {
      say: 'Here’s the slow leader again, with longer timeouts. It stays in charge, but its disk is no faster, so this write took {ms} ms.',
    },
    'hand-over': {
      say: 'A better fix is to transfer leadership to a server with a fast disk. {old} tells {leader} to start an election right away, and {leader} wins.',
      ask: 'Ask which approach fixes the problem and which only hides it.',
    },
    quick: {
      say: '{old} is still slow, but nobody waits for it, so this write took only {ms} ms. That’s why etcd and ZooKeeper recommend a fast, dedicated disk.',
    },
  },
};
