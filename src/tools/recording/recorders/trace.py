import itertools, json, threading, time

class Trace:
    def __init__(self, path, nodes):
        self.file, self.lock, self.ids = open(path, "w"), threading.Lock(), itertools.count(1)
        self.write({"v": "raft-trace/1", "kind": "header", "nodes": nodes})

    def write(self, line):
        with self.lock:
            line["t"] = time.time() * 1000
            self.file.write(json.dumps(line) + "\n")
            self.file.flush()

    def event(self, node, kind, **fields):
        self.write({"node": node, "kind": kind, **fields})

    def send(self, type, sender, to, term, **fields):
        id = f"{sender}-{next(self.ids)}"  # goes along in the message, for recv
        msg = {"id": id, "type": type, "from": sender, "to": to, "term": term, **fields}
        self.event(sender, "send", msg=msg)
        return id

trace = Trace("raft.jsonl", ["n1", "n2", "n3"])
trace.event("n1", "becomeCandidate", state={"currentTerm": 1, "votedFor": "n1", "votesGranted": ["n1"]})
id = trace.send("RequestVote", "n1", "n2", 1, lastLogIndex=0, lastLogTerm=0)
trace.event("n2", "recv", id=id, state={"currentTerm": 1, "votedFor": "n1"})
trace.event("n2", "persist")
