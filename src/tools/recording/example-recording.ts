/** Examples for the panel that documents the recording format. Not translated. */

/** A recording of three servers, in which n1 is elected and one entry is replicated and committed. */
export const EXAMPLE_RECORDING = `{"v":"raft-trace/1","kind":"header","t":0,"nodes":["n1","n2","n3"]}
{"t":150,"node":"n1","kind":"timeout","state":{"currentTerm":1,"votedFor":"n1","role":"candidate","votesGranted":["n1"]}}
{"t":150,"node":"n1","kind":"send","msg":{"id":1,"type":"RequestVote","from":"n1","to":"n2","term":1,"lastLogIndex":0,"lastLogTerm":0}}
{"t":160,"node":"n2","kind":"recv","id":1,"state":{"currentTerm":1,"votedFor":"n1"}}
{"t":160,"node":"n2","kind":"persist"}
{"t":160,"node":"n2","kind":"send","msg":{"id":2,"type":"RequestVoteResponse","from":"n2","to":"n1","term":1,"voteGranted":true,"re":1}}
{"t":170,"node":"n1","kind":"recv","id":2,"state":{"role":"leader","votesGranted":["n1","n2"]}}
{"t":200,"node":"n1","kind":"clientRequest","cmd":"x=5","state":{"logDelta":{"from":1,"terms":[1],"cmds":["x=5"]}}}
{"t":200,"node":"n1","kind":"persist"}
{"t":200,"node":"n1","kind":"send","msg":{"id":3,"type":"AppendEntries","from":"n1","to":"n2","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[[1,"x=5"]]}}
{"t":210,"node":"n2","kind":"recv","id":3,"state":{"logDelta":{"from":1,"terms":[1],"cmds":["x=5"]}}}
{"t":210,"node":"n2","kind":"persist"}
{"t":210,"node":"n2","kind":"send","msg":{"id":4,"type":"AppendEntriesResponse","from":"n2","to":"n1","term":1,"success":true,"matchIndex":1,"re":3}}
{"t":220,"node":"n1","kind":"recv","id":4,"state":{"commitIndex":1,"lastApplied":1}}
`;

/** An example line for each entry in the panel's list of kinds. */
export const EXAMPLE_TRACE_LINES_BY_KIND = {
  header: '{"v":"raft-trace/1","kind":"header","nodes":["n1","n2","n3"]}',
  state: '{"t":150,"node":"n1","kind":"becomeLeader","state":{"currentTerm":2,"role":"leader"}}',
  recv: '{"t":160,"node":"n2","kind":"recv","id":7,"state":{"votedFor":"n1"}}',
  send: '{"t":150,"node":"n1","kind":"send","msg":{"id":7,"type":"RequestVote","from":"n1","to":"n2","term":2,"lastLogIndex":3,"lastLogTerm":1}}',
  timeout: '{"t":150,"node":"n1","kind":"timeout","state":{…}}',
  clientRequest:
    '{"t":200,"node":"n1","kind":"clientRequest","cmd":"x=5","state":{"logDelta":{"from":4,"terms":[2],"cmds":["x=5"]}}}',
  persist: '{"t":201,"node":"n1","kind":"persist"}',
  apply: '{"t":230,"node":"n1","kind":"apply","index":4,"term":2,"cmd":"x=5"}',
  crash: '{"t":300,"node":"n1","kind":"crash"}',
  drop: '{"t":310,"kind":"drop","id":9}',
  partition: '{"t":400,"kind":"partition","groups":[["n1"],["n2","n3"]]}',
  client: '{"t":190,"kind":"clientInvoke","client":"c1","op":1,"f":"put","key":"x","value":"5"}',
} as const;
