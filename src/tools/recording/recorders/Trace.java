import java.io.FileWriter;
import java.io.IOException;
import java.io.PrintWriter;

public class Trace {
    private final PrintWriter out;
    private int ids;

    Trace(String path, String... nodes) throws IOException {
        out = new PrintWriter(new FileWriter(path), true);
        write("\"v\":\"raft-trace/1\",\"kind\":\"header\",\"nodes\":[\"" + String.join("\",\"", nodes) + "\"]");
    }

    synchronized void write(String fields) {
        out.println("{\"t\":" + System.currentTimeMillis() + "," + fields + "}");
    }

    void event(String node, String kind, String fields) {
        write("\"node\":\"" + node + "\",\"kind\":\"" + kind + "\"" + (fields.isEmpty() ? "" : ",") + fields);
    }

    synchronized String send(String from, String to, String fields) {
        String id = from + "-" + ++ids; // goes along in the message, for recv
        event(from, "send", """
            "msg":{"id":"%s","from":"%s","to":"%s",%s}""".formatted(id, from, to, fields));
        return id;
    }

    public static void main(String[] args) throws IOException {
        Trace trace = new Trace("raft.jsonl", "n1", "n2", "n3");
        trace.event("n1", "becomeCandidate", """
            "state":{"currentTerm":1,"votedFor":"n1","votesGranted":["n1"]}""");
        String id = trace.send("n1", "n2", """
            "type":"RequestVote","term":1,"lastLogIndex":0,"lastLogTerm":0""");
        trace.event("n2", "recv", """
            "id":"%s","state":{"currentTerm":1,"votedFor":"n1"}""".formatted(id));
        trace.event("n2", "persist", "");
    }
}
