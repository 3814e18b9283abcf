// Uses the parts of the library that first-contact does not need.
package main

import (
	"encoding/json"
	"fmt"
	"lab/netsplit"
)

type leader struct{ term int }

type Probe struct {
	netsplit.Node
	role   any
	starts int
	inner  *netsplit.Node
}

func (n *Probe) OnStart() {
	fmt.Println("printing does not break the protocol")
	if saved, found := n.Read("starts"); found {
		n.starts = netsplit.As[int](saved)
	}
	if len(n.Keys()) > 0 && n.starts == 0 {
		n.Note("torn")
	}
	n.starts++
	n.role = &leader{1}
	n.inner = &n.Node
	n.Write("starts", n.starts)
	n.Sync()
}

func (n *Probe) OnMessage(from string, message netsplit.Value) {
	list := netsplit.As[[]int](message)
	n.Random.Shuffle(list)
	n.Send(from, list)
}

func (n *Probe) OnRequest(id string, request netsplit.Value) {
	n.inner.Respond(id, []int{n.starts, n.Random.Integer(0, 3)})
}

// The receiver is a copy of the node: a mistake.
func (n Probe) OnTimer(name string) { n.Sync() }

type Level int

func (l Level) MarshalText() ([]byte, error) { return []byte("high"), nil }

func main() {
	netsplit.Run(netsplit.Roles{"probe": &Probe{}}, netsplit.Functions{
		"same": func(message AppendEntries) AppendEntries {
			message.Entries = append([]Entry(nil), message.Entries...)
			return message
		},
		"converted": func(text string) netsplit.Value { return netsplit.Value(text) },
		"both": func(value netsplit.Value) []any {
			record := struct {
				*Session
				Level Level
				Value netsplit.Value
			}{&Session{"c1", 1}, 1, value}
			text, _ := json.Marshal(record)
			return []any{record, json.RawMessage(text)}
		},
		"digest": func(value netsplit.Value) string { return netsplit.DigestOf(value) },
		"first":  func(texts []string) string { return texts[0] },
	})
}
