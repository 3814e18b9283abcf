// Package netsplit runs nodes of a Netsplit cluster in Go 1.19 or newer: one file, no dependencies.
//
//	type Server struct{ netsplit.Node }
//
//	func (s *Server) OnMessage(from string, message netsplit.Value) { s.Send(from, message) }
//
//	func main() { netsplit.Run(netsplit.Roles{"server": &Server{}}, nil) }
//
// The same events must have the same effects. Take the time from Now and random numbers from Random, start no
// goroutines, and range over SortedKeys(m) instead of a map m. Keep data in a node's fields, and no closures or
// channels: tests that try every run copy and compare nodes.
package netsplit

import (
	"bufio"
	"encoding"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"reflect"
	"runtime"
	"sort"
	"strconv"
	"strings"
	"unicode/utf16"
	"unsafe"
)

// Node is embedded in the struct of each role. A crash resets all fields of that struct, and OnStart runs again.
type Node struct {
	ID     string   // The node's name, such as "s1".
	Peers  []string // The names of all other nodes.
	Random Random

	nowMs   float64
	disk    map[string]Value
	effects []string // Nil unless a handler runs.
}

// OnStart is called when the node starts, and again after each crash.
func (n *Node) OnStart() {}

// OnMessage is called when a message arrives.
func (n *Node) OnMessage(from string, message Value) {}

// OnTimer is called when a timer fires. The timer is no longer set.
func (n *Node) OnTimer(name string) {}

// OnRequest is called with a client's request. Answer with Respond, now or later.
func (n *Node) OnRequest(id string, request Value) {}

// Now reads the node's own clock, in milliseconds.
func (n *Node) Now() float64 { return n.nowMs }

// Send sends a message, which may be lost, late or duplicated.
func (n *Node) Send(to string, message any) { n.do("send", "to", to, "message", message) }

// Broadcast sends a message to all peers.
func (n *Node) Broadcast(message any) { n.do("broadcast", "message", message) }

// SetTimer calls OnTimer after a delay. It replaces a timer of the same name.
func (n *Node) SetTimer(name string, delayMs float64) {
	n.do("timer", "name", name, "delayMs", delayMs)
}

// CancelTimer cancels a timer, if it is set.
func (n *Node) CancelTimer(name string) { n.do("cancel", "name", name) }

// Respond answers a client's request.
func (n *Node) Respond(id string, response any) { n.do("respond", "id", id, "response", response) }

// Output tells the tests that something has happened, as the lab's contract asks.
func (n *Node) Output(kind string, data any) { n.do("output", "kind", kind, "data", data) }

// Note writes a line beside this event in the run's picture.
func (n *Node) Note(text string) { n.do("note", "text", text) }

// Logf prints a line that appears with a failure.
func (n *Node) Logf(format string, args ...any) { n.do("log", "text", fmt.Sprintf(format, args...)) }

// Write writes to the disk. A crash may lose writes that were not synced.
func (n *Node) Write(key string, value any) {
	n.disk[key] = ValueOf(value)
	n.do("write", "key", key, "value", n.disk[key])
}

// Delete removes a key from the disk.
func (n *Node) Delete(key string) {
	delete(n.disk, key)
	n.do("write", "key", key)
}

// Sync makes all writes outlive a crash.
func (n *Node) Sync() { n.do("sync") }

// Read returns the value of a key on the disk, and whether there is one. A key that a crash tore has none.
func (n *Node) Read(key string) (Value, bool) {
	value := n.disk[key]
	return value, value != ""
}

// Keys returns the keys on the disk, sorted. Those that a crash tore are among them.
func (n *Node) Keys() []string { return SortedKeys(n.disk) }

func (n *Node) base() *Node { return n }

// The node whose handler runs, or ran last.
var running *Node

func (n *Node) do(effect string, namesAndValues ...any) {
	if n.effects == nil {
		panic(effect + ": a node can act only while one of its own handlers runs")
	}
	if n != running && effect != "log" && effect != "note" {
		panic(effect + ": this is a copy of the node, and its changes are lost. Use a pointer: (n *Server), not (n Server)")
	}
	text := `{"do":"` + effect + `"`
	for i := 0; i < len(namesAndValues); i += 2 {
		text += `,"` + namesAndValues[i].(string) + `":` + string(ValueOf(namesAndValues[i+1]))
	}
	running.effects = append(running.effects, text+"}")
}

// SortedKeys returns the keys of a map in ascending order. Go ranges over a map in another order each time.
func SortedKeys[K ~string | ~int | ~int64 | ~uint32 | ~uint64 | ~float64, V any](m map[K]V) []K {
	keys := make([]K, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	sort.Slice(keys, func(i, j int) bool { return keys[i] < keys[j] })
	return keys
}

// Random gives a node's own random numbers. A repeated run draws the same ones.
type Random struct {
	state uint64
	asks  bool
}

// Fraction returns a number from 0 up to, but not including, 1.
func (r *Random) Fraction() float64 {
	if r.asks {
		output.WriteString("{\"ask\":\"draw\"}\n")
		return readLine().Value / (1 << 32)
	}
	// SplitMix64.
	r.state += 0x9e3779b97f4a7c15
	z := (r.state ^ r.state>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return float64((z^z>>31)>>11) / (1 << 53)
}

// Integer returns a whole number from least to most, both included.
func (r *Random) Integer(least, most int) int {
	return least + int(r.Fraction()*(float64(most-least)+1))
}

// Chance returns true with this probability.
func (r *Random) Chance(probability float64) bool { return r.Fraction() < probability }

// Shuffle puts the items of a slice into a random order, in place.
func (r *Random) Shuffle(slice any) {
	swap := reflect.Swapper(slice)
	for last := reflect.ValueOf(slice).Len() - 1; last > 0; last-- {
		swap(last, r.Integer(0, last))
	}
}

// Value is the text of a JSON value. Look at its Kind, and decode it with As.
type Value string

// ValueOf encodes like encoding/json, with two differences: nil slices and maps are empty instead of null, and a
// field with the tag `is:"echo"` always has that value.
func ValueOf(data any) Value { return Value(encoder{}.encode(reflect.ValueOf(data))) }

// As decodes a value, and panics if it does not fit the type.
func As[T any](value Value) (decoded T) {
	value.into(&decoded)
	return decoded
}

// Kind returns the field "kind" of an object, or "".
func (v Value) Kind() string {
	var object struct{ Kind string }
	if json.Unmarshal([]byte(v), &object) != nil {
		return ""
	}
	return object.Kind
}

// MarshalJSON returns the text, which encoding/json would otherwise put in quotes.
func (v Value) MarshalJSON() ([]byte, error) { return []byte(ValueOf(v)), nil }

// UnmarshalJSON keeps the text.
func (v *Value) UnmarshalJSON(text []byte) error {
	*v = Value(text)
	return nil
}

func (v Value) into(pointer any) {
	if err := json.Unmarshal([]byte(v), pointer); err != nil {
		panic(fmt.Sprintf("cannot decode %.200s: %v", v, err))
	}
}

// Sign returns a copy of content, signed by the node whose handler runs. A struct needs the fields "signer" and "signature".
func Sign[T any](content T) T {
	if running == nil || running.effects == nil {
		panic("a node can sign only while one of its handlers runs")
	}
	fields := As[map[string]Value](ValueOf(content))
	if reflect.Indirect(reflect.ValueOf(content)).Kind() == reflect.Struct && (fields["signer"] == "" || fields["signature"] == "") {
		panic(fmt.Sprintf(`Sign: %T needs fields with the JSON names "signer" and "signature"`, content))
	}
	fields["signer"], fields["signature"] = ValueOf(running.ID), ValueOf("")
	fields["signature"] = ValueOf(DigestOf(fields))
	return As[T](ValueOf(fields))
}

// Verify reports whether the signer has signed exactly this value. Signed values inside it need a check of their own.
func Verify(signed any) bool {
	fields, _ := As[any](ValueOf(signed)).(map[string]any)
	if _, hasSigner := fields["signer"].(string); !hasSigner {
		return false
	}
	signature := fields["signature"]
	fields["signature"] = ""
	return signature == hashOf(fields).String()
}

// DigestOf returns a short hash of a value's JSON. The order of fields does not matter.
func DigestOf(data any) string { return hashOf(As[any](ValueOf(data))).String() }

type hash struct{ a, b uint32 }

func (h hash) String() string { return "d" + strconv.FormatUint(uint64(h.a>>12)<<32|uint64(h.b), 36) }

func (h hash) mixed(text string, last int32) hash {
	mix := func(word uint32) {
		h.a = (h.a ^ word) * 0x7feb352d
		h.a ^= h.a >> 15
		h.b = (h.b + h.a + word) * 0x846ca68b
		h.b ^= h.b >> 16
	}
	for _, unit := range utf16.Encode([]rune(text)) {
		mix(uint32(unit))
	}
	mix(uint32(last))
	return h
}

func hashOf(decoded any) hash {
	var sum hash
	add := func(key string, item any) {
		part := hashOf(item).mixed(key, -2)
		sum = hash{sum.a + part.a, sum.b + part.b}
	}
	switch value := decoded.(type) {
	case string:
		return hash{a: 0x3c6ef372}.mixed(value, -1)
	case []any:
		sum.a = 1
		for i, item := range value {
			add(strconv.Itoa(i), item)
		}
	case map[string]any:
		sum.a = 2
		for key, item := range value {
			add(key, item)
		}
	default:
		// encoding/json writes numbers as JavaScript does, except for -0.
		if value == 0.0 {
			value = 0
		}
		text, _ := json.Marshal(value)
		return hash{a: 0x1b873593}.mixed(string(text), -1)
	}
	return sum.mixed("", -3)
}

// Handlers is a pointer to a struct that embeds Node.
type Handlers interface {
	OnStart()
	OnMessage(from string, message Value)
	OnTimer(name string)
	OnRequest(id string, request Value)
	base() *Node
}

// Roles has an initial node for each role of the lab. Each node starts as a deep copy of it.
type Roles map[string]Handlers

// Functions has the functions that the lab's contract names. Each returns one value.
type Functions map[string]any

// Run hosts the nodes until the input ends.
func Run(roles Roles, functions Functions) {
	nodes := map[int]Handlers{}
	for {
		output.WriteString(answer(readLine(), nodes, roles, functions) + "\n")
	}
}

// The rest of this file speaks the protocol.

type line struct {
	Type, Role, ID, From, Name string
	Node, Of                   int
	NowMs, Value               float64
	Seed                       uint64
	AsksDraws                  bool
	Forget                     []int
	Peers, Damaged             []string
	Disk                       map[string]Value
	Message, Request           Value
	Args                       []Value
}

var (
	input  = bufio.NewReaderSize(os.Stdin, 1<<16)
	output = bufio.NewWriterSize(os.Stdout, 1<<16)
)

// The standard output is for answers, so fmt.Println writes to the error output.
func init() { os.Stdout = os.Stderr }

func readLine() line {
	// One write answers a whole batch of lines.
	if input.Buffered() == 0 {
		output.Flush()
	}
	text, err := input.ReadString('\n')
	if err != nil {
		os.Exit(0)
	}
	return As[line](Value(text))
}

func answer(l line, nodes map[int]Handlers, roles Roles, functions Functions) string {
	for _, over := range l.Forget {
		delete(nodes, over)
	}
	switch l.Type {
	case "hello":
		return `{"protocol":1,"copies":true,"asksDraws":true,"language":"go"}`
	case "state":
		return `{"state":` + encoder{above: map[reference]bool{}}.encode(reflect.ValueOf(nodes[l.Node])) + "}"
	case "copy":
		nodes[l.Node] = copyOf(nodes[l.Of])
		return "{}"
	case "call":
		var result Value
		if failure := try(func() { result = call(functions, l) }); failure != "" {
			return "{" + failure + "}"
		}
		return `{"result":` + string(result) + "}"
	case "start":
		if roles[l.Role] == nil {
			return `{"error":{"message":` + quote("Run got no node for the role "+l.Role) + "}}"
		}
		for _, key := range l.Damaged {
			l.Disk[key] = ""
		}
		nodes[l.Node] = copyOf(roles[l.Role])
		*nodes[l.Node].base() = Node{ID: l.ID, Peers: l.Peers, Random: Random{l.Seed, l.AsksDraws}, disk: l.Disk}
	}
	return handle(nodes[l.Node], l)
}

func handle(handlers Handlers, l line) string {
	node := handlers.base()
	running = node
	node.nowMs, node.effects = l.NowMs, []string{}
	failure := try(func() {
		switch l.Type {
		case "start":
			handlers.OnStart()
		case "message":
			handlers.OnMessage(l.From, l.Message)
		case "timer":
			handlers.OnTimer(l.Name)
		case "request":
			handlers.OnRequest(l.ID, l.Request)
		}
	})
	text := `{"effects":[` + strings.Join(node.effects, ",") + "]"
	node.effects = nil
	if failure != "" {
		text += "," + failure
	}
	return text + "}"
}

func call(functions Functions, l line) Value {
	function := reflect.ValueOf(functions[l.Name])
	if function.Kind() != reflect.Func || function.Type().NumIn() != len(l.Args) {
		panic(fmt.Sprintf("Run got no function %s with %d parameters", l.Name, len(l.Args)))
	}
	args := make([]reflect.Value, len(l.Args))
	for i, arg := range l.Args {
		args[i] = reflect.New(function.Type().In(i)).Elem()
		arg.into(args[i].Addr().Interface())
	}
	return ValueOf(function.Call(args)[0].Interface())
}

// try returns the "error" member of an answer if the work panics.
func try(work func()) (failure string) {
	defer func() {
		thrown := recover()
		if thrown == nil {
			return
		}
		callers := make([]uintptr, 32)
		frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers)])
		var trace []string
		for frame, more := frames.Next(); more; frame, more = frames.Next() {
			name := frame.Function
			if !strings.HasSuffix(frame.File, "/netsplit.go") && !strings.HasPrefix(name, "runtime.") && name != "main.main" {
				trace = append(trace, fmt.Sprintf("%s:%d in %s", frame.File, frame.Line, name))
			}
		}
		failure = `"error":{"message":` + quote(fmt.Sprint("panic: ", thrown)) + `,"trace":` + quote(strings.Join(trace, "\n")) + "}"
	}()
	work()
	return ""
}

// A reference identifies a pointer or a map.
type reference struct {
	address uintptr
	of      reflect.Type
}

// An encoder writes a message, or a node's state if `above` is set. A state has private fields, and may have cycles.
type encoder struct{ above map[reference]bool }

var valueType, nodeType = reflect.TypeOf(Value("")), reflect.TypeOf(Node{})

func (e encoder) encode(v reflect.Value) string {
	switch {
	case !v.IsValid(), v.Type() == valueType && v.Len() == 0:
		return "null"
	case v.Type() == valueType && !json.Valid([]byte(v.String())):
		return e.withoutJSON(v.String(), "a Value holds JSON, so make it with netsplit.ValueOf, not netsplit.Value")
	case v.Type() == valueType:
		return v.String()
	case e.above == nil && encodesItself(v):
		text, err := json.Marshal(withAddress(v).Interface())
		if err != nil {
			panic(err)
		}
		return string(text)
	case v.CanInt() && -1<<53 <= v.Int() && v.Int() <= 1<<53:
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint() && v.Uint() <= 1<<53:
		return strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat() && !math.IsInf(v.Float(), 0) && !math.IsNaN(v.Float()):
		return strconv.FormatFloat(v.Float(), 'f', -1, 64)
	case v.CanInt(), v.CanUint(), v.CanFloat():
		return e.withoutJSON(fmt.Sprint(v), "numbers must be finite, and whole numbers at most 2^53")
	}
	var items []string
	switch v.Kind() {
	case reflect.Bool:
		return strconv.FormatBool(v.Bool())
	case reflect.String:
		return quote(v.String())
	case reflect.Interface:
		text, held := e.encode(v.Elem()), reflect.Indirect(v.Elem())
		// Structs of two types may have equal fields, and a search must not take them for one state.
		if e.above != nil && held.Kind() == reflect.Struct && text[0] == '{' {
			return strings.TrimSuffix(`{"$type":`+quote(held.Type().Name())+","+text[1:len(text)-1], ",") + "}"
		}
		return text
	case reflect.Pointer:
		if self := (reference{v.Pointer(), v.Type()}); e.above[self] {
			return quote("<" + v.Type().String() + ">")
		} else if e.above != nil {
			e.above[self] = true
			defer delete(e.above, self)
		}
		return e.encode(v.Elem())
	case reflect.Slice, reflect.Array:
		for i := 0; i < v.Len(); i++ {
			items = append(items, e.encode(v.Index(i)))
		}
		return "[" + strings.Join(items, ",") + "]"
	case reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			key := e.encode(entry.Key())
			if key[0] != '"' {
				key = quote(key)
			}
			items = append(items, key+":"+e.encode(entry.Value()))
		}
		sort.Strings(items)
		return "{" + strings.Join(items, ",") + "}"
	case reflect.Struct:
		return "{" + strings.Join(e.members(v), ",") + "}"
	}
	return e.withoutJSON("<"+v.Type().String()+">", "it is not data")
}

func encodesItself(v reflect.Value) bool {
	if v = withAddress(v); !v.CanInterface() || v.Type().NumMethod() == 0 {
		return false
	}
	switch v.Interface().(type) {
	case json.Marshaler, encoding.TextMarshaler:
		return true
	}
	return false
}

// withAddress returns a pointer to v if there is one, because that may have more methods.
func withAddress(v reflect.Value) reflect.Value {
	if v.CanAddr() {
		return v.Addr()
	}
	return v
}

func (e encoder) members(v reflect.Value) (members []string) {
	for i := 0; i < v.NumField(); i++ {
		field, value := v.Type().Field(i), v.Field(i)
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		if field.Type == nodeType || name == "-" && e.above == nil || options == "omitempty" && value.IsZero() {
			continue
		}
		// A state keeps embedded structs apart, because their fields may have the same names.
		if field.Anonymous && name == "" && e.above == nil {
			if embedded := reflect.Indirect(value); !embedded.IsValid() {
				continue
			} else if embedded.Kind() == reflect.Struct {
				members = append(members, e.members(embedded)...)
				continue
			}
		}
		if !field.IsExported() && e.above == nil {
			panic(fmt.Sprintf("cannot encode the field %s of %s: begin its name with a capital letter", field.Name, v.Type()))
		}
		if name == "" || name == "-" {
			name = field.Name
		}
		text, isFixed := field.Tag.Lookup("is")
		if !isFixed {
			text = e.encode(value)
		} else if value.Kind() == reflect.String {
			text = quote(text)
		}
		members = append(members, quote(name)+":"+text)
	}
	return members
}

func (e encoder) withoutJSON(shown, why string) string {
	if e.above == nil {
		panic("cannot encode " + shown + ": " + why)
	}
	return quote(shown)
}

func quote(text string) string {
	quoted, _ := json.Marshal(text) // Every string has a JSON form.
	return string(quoted)
}

func copyOf(node Handlers) Handlers {
	detach(reflect.ValueOf(&node).Elem(), map[reference]reflect.Value{})
	return node
}

// detach replaces everything that v refers to with a copy. Two references to one thing get the same copy.
func detach(v reflect.Value, copies map[reference]reflect.Value) {
	// Reflection can set a private field only through its address.
	v = reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
	detached := func(original reflect.Value) reflect.Value {
		fresh := reflect.New(original.Type()).Elem()
		fresh.Set(original)
		detach(fresh, copies)
		return fresh
	}
	if v.IsZero() {
		return
	}
	switch v.Kind() {
	case reflect.Interface:
		v.Set(detached(v.Elem()))
	case reflect.Pointer:
		self := reference{v.Pointer(), v.Type()}
		if !copies[self].IsValid() {
			fresh := reflect.New(v.Type().Elem()).Elem()
			fresh.Set(v.Elem())
			register(v.Pointer(), fresh, copies)
			copies[self] = fresh.Addr()
			detach(fresh, copies)
		}
		v.Set(copies[self])
	case reflect.Map:
		self := reference{v.Pointer(), v.Type()}
		if !copies[self].IsValid() {
			copies[self] = reflect.MakeMap(v.Type())
			for entry := v.MapRange(); entry.Next(); {
				copies[self].SetMapIndex(detached(entry.Key()), detached(entry.Value()))
			}
		}
		v.Set(copies[self])
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		fallthrough
	case reflect.Array:
		for i := 0; i < v.Len(); i++ {
			detach(v.Index(i), copies)
		}
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			detach(v.Field(i), copies)
		}
	}
}

// register records the copies of a struct's fields, so that a pointer such as &s.Node points into the copy.
func register(address uintptr, fresh reflect.Value, copies map[reference]reflect.Value) {
	pointer := reflect.NewAt(fresh.Type(), unsafe.Pointer(fresh.UnsafeAddr()))
	copies[reference{address, pointer.Type()}] = pointer
	for i := 0; fresh.Kind() == reflect.Struct && i < fresh.NumField(); i++ {
		register(address+fresh.Type().Field(i).Offset, fresh.Field(i), copies)
	}
}
