package labrpc

// Writes what the Raft servers of a test do to the file in RAFT_TRACE, in the format raft-trace/1.
// Added by `raftarium instrument`; `raftarium instrument --undo` removes it. Without RAFT_TRACE it does nothing.

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"
)

type fields = map[string]interface{}

// What is known of one process of a server.
type traced struct {
	raft reflect.Value
	id   int
	lock interface {
		TryLock() bool
		Unlock()
	}
	// The state as it was last written, by field.
	told map[string]string
	// The last term that the server was seen to lead; -1: none.
	leads       int
	isCandidate bool
	isGone      bool
}

type tracer struct {
	sync.Mutex
	file    *os.File
	began   time.Time
	size    int
	ids     int
	servers map[int]*traced
	from    map[interface{}]*traced
	to      map[interface{}]int
	enabled map[interface{}]bool
	// The last entry of each AppendEntries under way, by its id.
	ends map[int]int64
	// Whether logs begin with a dummy entry. This can be detected only in a log without a snapshot.
	hasRoot bool
	// Added to indexes: 1 if the server counts them from 0.
	shift int
	// The one server of this process, since 2026; -1: all servers are in the tester's process.
	own int
}

// The tester tells the process of a server when the recording began, and whether the server had been stopped.
const since, wasStopped = "RAFT_TRACE_SINCE", "RAFT_TRACE_STOPPED"

var tracing = func() *tracer {
	path := os.Getenv("RAFT_TRACE")
	if path == "" {
		return nil
	}
	t, how := &tracer{began: time.Now(), own: -1}, os.O_TRUNC
	if began, err := strconv.ParseInt(os.Getenv(since), 10, 64); err == nil {
		t.began, how = time.UnixMicro(began), 0
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND|how, 0o644)
	if err != nil {
		panic(err)
	}
	t.file = file
	t.reset()
	return t
}()

func (t *tracer) reset() {
	t.size = 0
	t.servers = map[int]*traced{}
	t.from = map[interface{}]*traced{}
	t.to = map[interface{}]int{}
	t.enabled = map[interface{}]bool{}
	t.ends = map[int]int64{}
}

// Every test makes a network of its own, and with it a run.
func (t *tracer) network() {
	if t == nil {
		return
	}
	t.Lock()
	defer t.Unlock()
	for _, one := range t.servers {
		one.isGone = true
	}
	t.reset()
}

func (t *tracer) begin(size int) {
	if t.size > 0 {
		return
	}
	t.size = size
	nodes := []string{}
	for i := 0; i < size; i++ {
		nodes = append(nodes, called(i))
	}
	t.write(fields{"v": "raft-trace/1", "kind": "header", "nodes": nodes, "features": fields{"autoPersist": true}})
}

// Starting is called by the tester before it starts the process of a server, since 2026.
func Starting(server int, ends []string) {
	t := tracing
	if t == nil {
		return
	}
	t.Lock()
	defer t.Unlock()
	stopped := ""
	if t.servers[server] != nil {
		stopped = "yes"
	}
	one := &traced{id: server}
	t.servers[server] = one
	for i, end := range ends {
		t.from[end], t.to[end] = one, i
	}
	path, _ := filepath.Abs(os.Getenv("RAFT_TRACE"))
	os.Setenv("RAFT_TRACE", path)
	os.Setenv(since, strconv.FormatInt(t.began.UnixMicro(), 10))
	os.Setenv(wasStopped, stopped)
	t.begin(len(ends))
}

// Stopped is called by the tester after it has ended the process of a server, since 2026.
func Stopped(server int) { tracing.deleted(server) }

func (t *tracer) write(line fields) {
	if t.size == 0 {
		return
	}
	line["t"] = float64(time.Since(t.began).Microseconds()) / 1000
	text, _ := json.Marshal(line)
	t.file.Write(append(text, '\n'))
}

func called(id int) string { return "S" + strconv.Itoa(id) }

// Makes a field readable that is not exported.
func readable(v reflect.Value) reflect.Value {
	if !v.CanAddr() {
		return v
	}
	return reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
}

// A service has come up: is it a Raft server?
func (t *tracer) service(receiver interface{}) {
	if t == nil {
		return
	}
	raft := reflect.ValueOf(receiver)
	if raft.Kind() != reflect.Ptr || raft.Elem().Kind() != reflect.Struct || !raft.MethodByName("GetState").IsValid() {
		return
	}
	me, peers, mu := raft.Elem().FieldByName("me"), raft.Elem().FieldByName("peers"), raft.Elem().FieldByName("mu")
	if !me.IsValid() || !peers.IsValid() || !mu.IsValid() {
		return
	}
	ends, isKnown := readable(peers).Interface().([]*ClientEnd)
	one := &traced{raft: raft.Elem(), id: int(number(readable(me))), told: map[string]string{}, leads: -1}
	lock := readable(mu)
	if lock.Kind() != reflect.Ptr {
		lock = lock.Addr()
	}
	one.lock, _ = lock.Interface().(interface {
		TryLock() bool
		Unlock()
	})
	if !isKnown || one.lock == nil {
		return
	}
	t.Lock()
	defer t.Unlock()
	for _, end := range ends {
		t.from[end.endname] = one
	}
	_, isBack := t.servers[one.id]
	t.servers[one.id] = one
	if os.Getenv(since) != "" {
		t.own, t.size, isBack = one.id, len(ends), os.Getenv(wasStopped) != ""
		t.ids = (one.id+1)*idsOfServer + int(time.Now().UnixMicro()%idsOfServer)
		for i, end := range ends {
			t.to[end.endname] = i
		}
	}
	t.begin(len(ends))
	if isBack {
		t.write(fields{"node": called(one.id), "kind": "restart", "state": one.changes()})
	}
	go t.watch(one)
}

// Polls a server, because some of its state, such as the role, changes without a message.
func (t *tracer) watch(one *traced) {
	state := one.raft.Addr().MethodByName("GetState")
	for {
		time.Sleep(time.Millisecond)
		out := state.Call(nil)
		t.Lock()
		isGone := one.isGone
		if out[1].Bool() {
			one.leads = int(out[0].Int())
		}
		t.Unlock()
		if isGone {
			return
		}
		if one.lock.TryLock() {
			t.Lock()
			t.tell(one)
			t.Unlock()
			one.lock.Unlock()
		}
	}
}

func (t *tracer) tell(one *traced) {
	if one.isGone {
		return
	}
	if state := one.changes(); len(state) > 0 {
		t.write(fields{"node": called(one.id), "kind": "change", "state": state})
	}
}

func number(v reflect.Value) int64 {
	for v.Kind() == reflect.Ptr && !v.IsNil() {
		v = v.Elem()
	}
	switch v.Kind() {
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return v.Int()
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return int64(v.Uint())
	}
	return -1
}

// Before logs exist, nextIndex - 1 may be -1.
func notBelow0(value int64) int64 {
	if value < 0 {
		return 0
	}
	return value
}

func isNumber(t reflect.Type) bool {
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64
}

func isLog(t reflect.Type) bool {
	if t.Kind() != reflect.Slice {
		return false
	}
	entry := t.Elem()
	if entry.Kind() == reflect.Ptr {
		entry = entry.Elem()
	}
	if entry.Kind() != reflect.Struct {
		return false
	}
	for i := 0; i < entry.NumField(); i++ {
		if strings.Contains(strings.ToLower(entry.Field(i).Name), "term") {
			return true
		}
	}
	return false
}

// The first field with one of these names, whatever their case; also within structs of the student's own.
func find(v reflect.Value, fits func(reflect.Type) bool, depth int, names ...string) (reflect.Value, bool) {
	if v.Kind() == reflect.Ptr {
		if v.IsNil() {
			return v, false
		}
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct {
		return v, false
	}
	for _, name := range names {
		for i := 0; i < v.NumField(); i++ {
			if strings.EqualFold(v.Type().Field(i).Name, name) && fits(v.Field(i).Type()) {
				return readable(v.Field(i)), true
			}
		}
	}
	for i := 0; depth > 0 && i < v.NumField(); i++ {
		kind := v.Field(i).Type()
		if kind.Kind() == reflect.Ptr {
			kind = kind.Elem()
		}
		if kind.Kind() == reflect.Struct && kind.PkgPath() == v.Type().PkgPath() && kind.Name() != "Persister" {
			if found, ok := find(readable(v.Field(i)), fits, depth-1, names...); ok {
				return found, true
			}
		}
	}
	return v, false
}

// The term, the command and the index of an entry; -1: it has no index.
func read(entry reflect.Value) (term int64, command interface{}, index int64) {
	index = -1
	if entry.Kind() == reflect.Ptr {
		entry = entry.Elem()
	}
	for i := 0; entry.Kind() == reflect.Struct && i < entry.NumField(); i++ {
		name, field := strings.ToLower(entry.Type().Field(i).Name), readable(entry.Field(i))
		switch {
		case strings.Contains(name, "term"):
			term = number(field)
		case strings.Contains(name, "index") || strings.Contains(name, "idx"):
			index = number(field)
		case field.Kind() == reflect.Interface && !field.IsNil() && field.CanInterface():
			command = short(field.Interface())
		}
	}
	return
}

func short(command interface{}) string {
	text := fmt.Sprint(command)
	if len(text) > 12 {
		text = strings.ToValidUTF8(text[:12], "") + "…"
	}
	return text
}

// The state of Figure 2, found by its usual field names. The server's lock is held, or the server is new.
func (one *traced) state() fields {
	state := fields{}
	if term, ok := find(one.raft, isNumber, 2, "currentTerm", "curTerm", "term"); ok {
		state["currentTerm"] = number(term)
		if number(term) < 0 {
			state["currentTerm"] = int64(0)
		}
	}
	if vote, ok := find(one.raft, isNumber, 2, "votedFor", "voteFor", "votedTo", "vote"); ok {
		state["votedFor"] = nil
		if id := number(vote); id >= 0 && id < 9 {
			state["votedFor"] = called(int(id))
		}
	}
	if commit, ok := find(one.raft, isNumber, 2, "commitIndex", "commitIdx", "committed"); ok {
		if number(commit) < 0 {
			tracing.shift = 1
		}
		state["commitIndex"] = number(commit) + int64(tracing.shift)
	}
	log, ok := find(one.raft, isLog, 2, "log", "logs", "entries", "logEntries")
	if !ok {
		return state
	}
	terms, commands := []int64{}, []interface{}{}
	base, baseTerm := one.snapshot()
	for i := 0; i < log.Len(); i++ {
		term, command, index := read(log.Index(i))
		if i == 0 && (term <= 0 || command == nil) {
			tracing.hasRoot = true
		}
		if i == 0 && tracing.hasRoot {
			if term > 0 {
				baseTerm = term
			}
			if index > base {
				base = index
			}
			continue
		}
		if len(terms) == 0 && base <= 0 && index > 0 {
			base = index - 1
		}
		terms, commands = append(terms, term), append(commands, command)
	}
	if base > 0 {
		state["base"] = fields{"index": base, "term": baseTerm}
	}
	state["log"], state["cmds"] = terms, commands
	return state
}

// The last entry that a snapshot has replaced, where the server has fields for it.
func (one *traced) snapshot() (index, term int64) {
	if v, ok := find(one.raft, isNumber, 2, "lastIncludedIndex", "lastIncludeIndex", "lastSnapshotIndex", "snapshotIndex",
		"lastSnapshotIdx", "snapshotLastIndex", "baseIndex", "logBase", "offset", "logOffset"); ok {
		index = number(v)
	}
	if v, ok := find(one.raft, isNumber, 2, "lastIncludedTerm", "lastIncludeTerm", "lastSnapshotTerm", "snapshotTerm",
		"snapshotLastTerm", "baseTerm"); ok && number(v) > 0 {
		term = number(v)
	}
	return
}

// What differs from what was last written.
func (one *traced) changes() fields {
	state := one.state()
	role := "follower"
	if one.leads >= 0 && state["currentTerm"] == int64(one.leads) {
		role = "leader"
	} else if one.isCandidate && state["votedFor"] == called(one.id) {
		role = "candidate"
	}
	one.isCandidate = role == "candidate"
	state["role"] = role
	changes := fields{}
	for name, value := range state {
		text, _ := json.Marshal(value)
		if one.told[name] != string(text) {
			one.told[name] = string(text)
			changes[name] = value
		}
	}
	if changes["log"] != nil || changes["cmds"] != nil || changes["base"] != nil {
		for _, name := range []string{"base", "log", "cmds"} {
			if state[name] != nil {
				changes[name] = state[name]
			}
		}
	}
	return changes
}

// For each message type, the fields that hold the index and the term of the entry that it refers to.
var nameOf = map[string][2]string{
	"RequestVote":     {"lastLogIndex", "lastLogTerm"},
	"AppendEntries":   {"prevLogIndex", "prevLogTerm"},
	"InstallSnapshot": {"lastIncludedIndex", "lastIncludedTerm"},
}

func typeOf(method string) string {
	method = strings.ToLower(method[strings.LastIndex(method, ".")+1:])
	switch {
	case strings.Contains(method, "vote"):
		return "RequestVote"
	case strings.Contains(method, "snap"):
		return "InstallSnapshot"
	}
	return "AppendEntries"
}

// The id of a message goes behind its bytes, where the decoder does not look.
const mark, digits = "raft-trace:", 12

// The number of message ids of a server that is its own process. It takes the first from the clock, so that a restart
// repeats none.
const idsOfServer = 1e11

func idOf(bytes []byte) int {
	end := len(bytes) - digits
	if end < len(mark) || string(bytes[end-len(mark):end]) != mark {
		return 0
	}
	id, _ := strconv.Atoi(string(bytes[end:]))
	return id
}

func (t *tracer) next() (int, []byte) {
	t.ids++
	return t.ids, []byte(fmt.Sprintf("%s%0*d", mark, digits, t.ids))
}

func (t *tracer) sent(end interface{}, method string, args interface{}) []byte {
	if t == nil {
		return nil
	}
	t.Lock()
	defer t.Unlock()
	one := t.from[end]
	to, isConnected := t.to[end]
	// The goroutines of a process that the tester has ended go on for a while.
	if one == nil || one.isGone || !isConnected {
		return nil
	}
	kind := typeOf(method)
	if kind == "RequestVote" {
		one.isCandidate = true
	}
	id, behind := t.next()
	message := fields{"id": id, "type": kind, "from": called(one.id), "to": called(to)}
	v := reflect.Indirect(reflect.ValueOf(args))
	index, term := nameOf[kind][0], nameOf[kind][1]
	for _, name := range []string{"term", index, term} {
		message[name] = int64(0)
	}
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if !isNumber(v.Type().Field(i).Type) {
			continue
		}
		// PrevLogIndex may be called PreLogIndex, and Term CandidateTerm.
		name, value := strings.ToLower(v.Type().Field(i).Name), number(v.Field(i))
		isLast := strings.Contains(name, "log") || strings.Contains(name, "last") || strings.HasPrefix(name, "pre") ||
			strings.Contains(name, "snap") || strings.Contains(name, "incl")
		switch {
		case strings.Contains(name, "commit"):
			message["leaderCommit"] = notBelow0(value + int64(tracing.shift))
		case strings.Contains(name, "term") && value >= 0 && isLast:
			message[term] = value
		case strings.Contains(name, "term") && value >= 0:
			message["term"] = value
		case isLast && (strings.Contains(name, "index") || strings.Contains(name, "idx")):
			message[index] = notBelow0(value + int64(tracing.shift))
		}
	}
	if kind == "AppendEntries" {
		entries := []interface{}{}
		if log, ok := find(v, isLog, 0, "entries", "log", "logs", "logEntries"); ok {
			for i := 0; i < log.Len(); i++ {
				term, command, _ := read(log.Index(i))
				entries = append(entries, []interface{}{term, command})
			}
		}
		message["entries"] = entries
		t.ends[id] = message["prevLogIndex"].(int64) + int64(len(entries))
	}
	t.write(fields{"node": called(one.id), "kind": "send", "msg": message})
	return behind
}

// A handler has run: tells what it changed, and what it answers.
func (t *tracer) handled(receiver reflect.Value, request reqMsg, reply reflect.Value) []byte {
	asked := idOf(request.args)
	if t == nil || asked == 0 {
		return nil
	}
	t.Lock()
	sender, from, one := t.from[request.endname], -1, t.servers[t.to[request.endname]]
	if sender != nil {
		from = sender.id
	}
	if t.own >= 0 {
		from, one = asked/idsOfServer-1, t.servers[t.own]
	}
	t.Unlock()
	if from < 0 || one == nil || one.raft.Addr().Pointer() != receiver.Pointer() {
		return nil
	}
	isLocked := false
	for i := 0; i < 20 && !isLocked; i++ {
		if isLocked = one.lock.TryLock(); !isLocked {
			time.Sleep(time.Millisecond / 2)
		}
	}
	if isLocked {
		defer one.lock.Unlock()
	}
	t.Lock()
	defer t.Unlock()
	if one.isGone {
		return nil
	}
	state := fields{}
	if isLocked {
		state = one.changes()
	}
	t.write(fields{"node": called(one.id), "kind": "recv", "id": asked, "state": state})
	id, behind := t.next()
	kind := typeOf(request.svcMeth)
	message := fields{"id": id, "type": kind + "Response", "from": called(one.id), "to": called(from), "re": asked, "term": 0}
	if term, ok := find(reply, isNumber, 0, "term"); ok && number(term) > 0 {
		message["term"] = number(term)
	}
	if verdict := map[string]string{"RequestVote": "voteGranted", "AppendEntries": "success"}[kind]; verdict != "" {
		message[verdict] = isYes(reply.Elem(), verdict)
	}
	if kind == "AppendEntries" {
		message["matchIndex"] = t.ends[asked]
		delete(t.ends, asked)
	}
	t.write(fields{"node": called(one.id), "kind": "send", "msg": message})
	return behind
}

// The field of this name, or else the first that is true or false.
func isYes(reply reflect.Value, name string) bool {
	isBool := func(t reflect.Type) bool { return t.Kind() == reflect.Bool }
	if verdict, ok := find(reply, isBool, 0, name); ok {
		return verdict.Bool()
	}
	for i := 0; i < reply.NumField(); i++ {
		if isBool(reply.Field(i).Type()) {
			return readable(reply.Field(i)).Bool()
		}
	}
	return false
}

func (t *tracer) answered(end interface{}, reply []byte) {
	id := idOf(reply)
	if t == nil || id == 0 {
		return
	}
	t.Lock()
	defer t.Unlock()
	if one := t.from[end]; one != nil && !one.isGone {
		t.write(fields{"node": called(one.id), "kind": "recv", "id": id})
	}
}

// Servers are numbers, or names such as server-0-2.
func serverOf(name interface{}) (int, bool) {
	text := fmt.Sprint(name)
	id, err := strconv.Atoi(text[strings.LastIndex(text, "-")+1:])
	return id, err == nil
}

func (t *tracer) connected(end, server interface{}) {
	if t == nil {
		return
	}
	t.Lock()
	defer t.Unlock()
	if id, ok := serverOf(server); ok {
		t.to[end] = id
	}
}

func (t *tracer) switched(end interface{}, on bool) {
	if t == nil {
		return
	}
	t.Lock()
	defer t.Unlock()
	was, isKnown := t.enabled[end]
	t.enabled[end] = on
	one := t.from[end]
	to := t.to[end]
	if one == nil || one.isGone || one.id == to || was == on || (!isKnown && on) {
		return
	}
	kind := "cut"
	if on {
		kind = "uncut"
	}
	t.write(fields{"kind": kind, "from": called(one.id), "to": called(to), "oneWay": true})
}

func (t *tracer) deleted(server interface{}) {
	if t == nil {
		return
	}
	t.Lock()
	defer t.Unlock()
	if id, ok := serverOf(server); ok && t.servers[id] != nil && !t.servers[id].isGone {
		t.servers[id].isGone = true
		t.write(fields{"node": called(id), "kind": "crash"})
	}
}

// Applied is called by the tester for each command, before it is checked: a wrong one ends the process at once.
func Applied(server, index int, command interface{}) {
	t := tracing
	if t == nil {
		return
	}
	t.Lock()
	one := t.servers[server]
	t.Unlock()
	if one == nil {
		return
	}
	isLocked := one.lock.TryLock()
	t.Lock()
	if isLocked {
		t.tell(one)
	}
	if !one.isGone {
		t.write(fields{"node": called(server), "kind": "apply", "index": index, "cmd": short(command)})
	}
	t.Unlock()
	if isLocked {
		one.lock.Unlock()
	}
}
