//go:build ignore

// A rebalancer for evenkeel: empties leaving nodes, then moves replicas from nodes above their share to those below.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
)

type object = map[string]any

type node struct {
	ID, Zone, Rack, Host, Membership string
	Accepts                          bool
	Weight                           float64
	excess                           float64 // bytes above its share
}

type partition struct {
	Number              int
	Replicas, Joining   []string
	Leaving, BarredFrom string
	Bytes               float64
	MovedMs             *float64 // nil if it has never moved
}

type view struct {
	Nodes      []*node
	Partitions []partition
}

type call struct {
	Call    string
	ID      *int
	Options struct{ HoldMs float64 }
	View    view
}

// nearness is the narrowest domain that n shares with one of the others: 0 none, 1 a zone, 2 a rack, 3 a host.
func nearness(n *node, others []*node) (near int) {
	for _, other := range others {
		for depth, shared := range []bool{n.Zone == other.Zone, n.Rack == other.Rack, n.Host == other.Host} {
			if !shared {
				break
			} else if depth >= near {
				near = depth + 1
			}
		}
	}
	return near
}

// membersOf sets the excess of the nodes that stay. Open moves count as done, or they would be planned again.
func membersOf(v view) map[string]*node {
	members, held := map[string]*node{}, map[string]float64{}
	var total, weights float64
	for _, n := range v.Nodes {
		if n.Membership != "draining" {
			members[n.ID] = n
			weights += n.Weight
		}
	}
	for _, p := range v.Partitions {
		for _, owner := range append(p.Replicas, p.Joining...) {
			if owner != p.Leaving {
				held[owner] += p.Bytes
				total += p.Bytes
			}
		}
	}
	for id, n := range members {
		n.excess = held[id] - total*n.Weight/weights
	}
	return members
}

// taker is the node that should get the replica on from, or nil.
func taker(v view, members map[string]*node, p partition, from string) (to *node) {
	source, owns, staying := members[from], map[string]bool{}, []*node{}
	// Neither node may cross its share, or replicas would move back and forth.
	if source != nil && (p.Bytes == 0 || p.Bytes > source.excess) {
		return nil
	}
	for _, owner := range p.Replicas {
		owns[owner] = true
		if owner != from && members[owner] != nil {
			staying = append(staying, members[owner])
		}
	}
	least := 0
	for _, n := range v.Nodes { // not members: the order of a map differs from run to run
		near := nearness(n, staying)
		suits := source == nil || p.Bytes <= -n.excess && n.ID != p.BarredFrom && near <= nearness(source, staying)
		if suits && n.Accepts && !owns[n.ID] && (to == nil || near < least || near == least && n.excess < to.excess) {
			to, least = n, near
		}
	}
	return to
}

func plan(v view, holdMs float64) (moves []object) {
	members, planned := membersOf(v), map[int]bool{}
	for _, draining := range []bool{true, false} {
		for _, p := range v.Partitions {
			for _, from := range p.Replicas {
				if len(p.Joining) > 0 || planned[p.Number] || draining == (members[from] != nil) {
					continue
				}
				to := taker(v, members, p, from)
				if to == nil {
					continue
				}
				move := object{"partition": p.Number, "from": from, "to": to.ID}
				move["cause"], move["why"] = "drain", from+" is leaving"
				if !draining {
					move["cause"], move["why"] = "load", from+" holds more than its share"
					if p.MovedMs != nil {
						move["notBeforeMs"] = *p.MovedMs + holdMs
					}
					members[from].excess -= p.Bytes
				}
				to.excess += p.Bytes
				moves, planned[p.Number] = append(moves, move), true
			}
		}
	}
	return moves
}

func main() {
	var holdMs float64
	// Standard output is for answers only. Print anything else with log.
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var c call
		if err := in.Decode(&c); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		var answer object
		switch c.Call {
		case "describe":
			answer = object{"protocol": 1, "family": "rebalancer", "options": object{"holdMs": 10000}}
		case "create":
			holdMs = c.Options.HoldMs
		case "plan":
			answer = object{"moves": plan(c.View, holdMs)}
		}
		if c.ID != nil {
			answer["id"] = c.ID
			if err := out.Encode(answer); err != nil {
				log.Fatal(err)
			}
		}
	}
}
