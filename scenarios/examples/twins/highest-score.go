//go:build ignore

// A placement for evenkeel: each node draws a score for the partition, scaled by its weight. The highest win.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math"
	"os"
	"sort"
)

type object = map[string]any

type node struct {
	ID, Zone, Rack, Host string
	Weight, score        float64
}

type call struct {
	Call             string
	ID               *int
	Nodes            []*node
	Partition, Count int
}

// fraction is a hash between 0 and 1.
func fraction(text string) float64 {
	var word uint32
	for _, b := range []byte(text + "..") {
		word = (word ^ uint32(b)) * 0x85ebca6b
		word ^= word >> 15
	}
	return (float64(word) + 0.5) / (1 << 32)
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

func replicas(nodes []*node, partition, count int) object {
	ranked := append([]*node{}, nodes...)
	for _, n := range ranked {
		n.score = -n.Weight / math.Log(fraction(fmt.Sprintf("%d/%s", partition, n.ID)))
	}
	sort.SliceStable(ranked, func(a, b int) bool { return ranked[a].score > ranked[b].score })
	owners, ids, shared := []*node{}, []string{}, 0
	for len(owners) < count {
		best := 0
		for at, n := range ranked {
			if near := nearness(n, owners); at == 0 || near < shared {
				best, shared = at, near
			}
		}
		owners, ids = append(owners, ranked[best]), append(ids, ranked[best].ID)
		ranked = append(ranked[:best], ranked[best+1:]...)
	}
	return object{"nodes": ids, "degraded": []any{nil, "zone", "rack", "host"}[shared]}
}

func main() {
	var nodes []*node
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
			answer = object{"protocol": 1, "family": "placement"}
		case "create":
			nodes = c.Nodes
		case "replicas":
			answer = replicas(nodes, c.Partition, c.Count)
		}
		if c.ID != nil {
			answer["id"] = c.ID
			if err := out.Encode(answer); err != nil {
				log.Fatal(err)
			}
		}
	}
}
