//go:build ignore

// A balancer for evenkeel: the replica with the fewest open requests. Chance decides between equals.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
)

type object = map[string]any

type backend struct {
	ID, Zone         string
	Weight, InFlight float64
}

type call struct {
	Call, Key, Outcome string
	ID                 *int
	Instance           int
	NowMs, LatencyMs   float64
	Seed, KeyHash      uint32
	Options            struct{ ByWeight bool }
	Backend            backend
	Backends, Eligible []backend
}

// Each gateway has its own balancer. Draw from the seed only: the same calls must give the same answers.
type balancer struct {
	byWeight bool
	state    uint32
}

// pick chooses among the live replicas that hold the block.
func (b *balancer) pick(eligible []backend) string {
	var best []string
	var least float64
	for _, each := range eligible {
		load := each.InFlight
		if b.byWeight {
			load /= each.Weight
		}
		if best == nil || load < least {
			best, least = nil, load
		}
		if load == least {
			best = append(best, each.ID)
		}
	}
	b.state = b.state*1664525 + 1013904223
	return best[int(b.state>>16)%len(best)]
}

func main() {
	balancers := map[int]*balancer{}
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
			answer = object{"protocol": 1, "family": "balancer", "options": object{"byWeight": false}}
		case "create":
			balancers[c.Instance] = &balancer{c.Options.ByWeight, c.Seed}
		case "update": // c.Backends is the new table of backends.
		case "onDone": // A request to c.Backend has ended with c.Outcome, after c.LatencyMs.
		case "pick":
			answer = object{"backend": balancers[c.Instance].pick(c.Eligible)}
		}
		if c.ID != nil {
			answer["id"] = c.ID
			if err := out.Encode(answer); err != nil {
				log.Fatal(err)
			}
		}
	}
}
