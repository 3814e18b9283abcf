// Uses the parts of the library that first-contact does not need.
package main

import (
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
	n.starts++
	n.role = &leader{1}
	n.inner = &n.Node
	n.Write("starts", n.starts)
	n.Sync()
}

func (n *Probe) OnRequest(id string, request netsplit.Value) {
	n.inner.Respond(id, []int{n.starts, n.Random.Integer(0, 3)})
}

func main() {
	netsplit.Run(netsplit.Roles{"probe": &Probe{}}, netsplit.Functions{
		"same": func(message AppendEntries) AppendEntries {
			message.Entries = append([]Entry(nil), message.Entries...)
			return message
		},
		"first": func(texts []string) string { return texts[0] },
	})
}
