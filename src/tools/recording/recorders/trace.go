package main

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"time"
)

type Fields map[string]any

type Trace struct {
	mu   sync.Mutex
	file *os.File
	ids  int
}

func NewTrace(path string, nodes []string) *Trace {
	file, err := os.Create(path)
	if err != nil {
		panic(err)
	}
	t := &Trace{file: file}
	t.write(Fields{"v": "raft-trace/1", "kind": "header", "nodes": nodes})
	return t
}

func (t *Trace) write(line Fields) {
	t.mu.Lock()
	defer t.mu.Unlock()
	line["t"] = float64(time.Now().UnixMicro()) / 1000
	text, _ := json.Marshal(line)
	t.file.Write(append(text, '\n'))
}

func (t *Trace) Event(node, kind string, fields Fields) {
	line := Fields{"node": node, "kind": kind}
	for name, value := range fields {
		line[name] = value
	}
	t.write(line)
}

func (t *Trace) Send(msg Fields) string {
	t.mu.Lock()
	t.ids++
	id := fmt.Sprintf("%v-%d", msg["from"], t.ids) // goes along in the message, for recv
	t.mu.Unlock()
	msg["id"] = id
	t.Event(msg["from"].(string), "send", Fields{"msg": msg})
	return id
}

func main() {
	t := NewTrace("raft.jsonl", []string{"n1", "n2", "n3"})
	t.Event("n1", "becomeCandidate", Fields{"state": Fields{"currentTerm": 1, "votedFor": "n1", "votesGranted": []string{"n1"}}})
	id := t.Send(Fields{"type": "RequestVote", "from": "n1", "to": "n2", "term": 1, "lastLogIndex": 0, "lastLogTerm": 0})
	t.Event("n2", "recv", Fields{"id": id, "state": Fields{"currentTerm": 1, "votedFor": "n1"}})
	t.Event("n2", "persist", nil)
}
