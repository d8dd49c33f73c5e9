use std::fs::File;
use std::io::Write;
use std::sync::Mutex;
use std::time::{SystemTime, UNIX_EPOCH};

struct Trace(Mutex<(File, u64)>);

impl Trace {
    fn new(path: &str, nodes: &[&str]) -> Trace {
        let trace = Trace(Mutex::new((File::create(path).unwrap(), 0)));
        trace.write(&format!(r#""v":"raft-trace/1","kind":"header","nodes":{:?}"#, nodes));
        trace
    }

    fn write(&self, fields: &str) {
        let mut out = self.0.lock().unwrap();
        let t = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs_f64() * 1000.0;
        writeln!(out.0, r#"{{"t":{t:.3},{fields}}}"#).unwrap();
    }

    fn event(&self, node: &str, kind: &str, fields: &str) {
        let comma = if fields.is_empty() { "" } else { "," };
        self.write(&format!(r#""node":"{node}","kind":"{kind}"{comma}{fields}"#));
    }

    fn send(&self, from: &str, to: &str, fields: &str) -> String {
        let id = {
            let mut out = self.0.lock().unwrap();
            out.1 += 1;
            format!("{from}-{}", out.1) // goes along in the message, for recv
        };
        let msg = format!(r#""msg":{{"id":"{id}","from":"{from}","to":"{to}",{fields}}}"#);
        self.event(from, "send", &msg);
        id
    }
}

fn main() {
    let trace = Trace::new("raft.jsonl", &["n1", "n2", "n3"]);
    trace.event("n1", "becomeCandidate", r#""state":{"currentTerm":1,"votedFor":"n1","votesGranted":["n1"]}"#);
    let id = trace.send("n1", "n2", r#""type":"RequestVote","term":1,"lastLogIndex":0,"lastLogTerm":0"#);
    trace.event("n2", "recv", &format!(r#""id":"{id}","state":{{"currentTerm":1,"votedFor":"n1"}}"#));
    trace.event("n2", "persist", "");
}
