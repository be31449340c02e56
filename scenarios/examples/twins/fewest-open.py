#!/usr/bin/env python3
"""A balancer for evenkeel: the replica with the fewest open requests. Chance decides between equals."""
import json
import sys

DESCRIPTION = {"protocol": 1, "family": "balancer", "options": {"byWeight": False}}


class Balancer:
    """Each gateway has its own. Draw from the seed only: the same calls must give the same answers."""

    def __init__(self, call):
        self.by_weight = call["options"]["byWeight"]
        self.state = call["seed"]

    def update(self, call):
        """call["backends"] is the new table of backends."""

    def pick(self, call):
        """call["eligible"] are the live replicas that hold the block."""
        loads = [each["inFlight"] / (each["weight"] if self.by_weight else 1) for each in call["eligible"]]
        least = min(loads)
        best = [each for each, load in zip(call["eligible"], loads) if load == least]
        self.state = (self.state * 1664525 + 1013904223) & 0xFFFFFFFF
        return {"backend": best[(self.state >> 16) % len(best)]["id"]}

    def onDone(self, call):
        """A request to call["backend"] has ended with call["outcome"], after call["latencyMs"]."""


def main():
    balancers = {}
    for line in sys.stdin:
        call = json.loads(line)
        if call["call"] == "describe":
            answer = DESCRIPTION
        elif call["call"] == "create":
            balancers[call["instance"]] = Balancer(call)
        else:
            answer = getattr(balancers[call["instance"]], call["call"])(call)
        if "id" in call:
            # Standard output is for answers only. Print anything else to sys.stderr.
            sys.stdout.write(json.dumps({"id": call["id"], **answer}) + "\n")
            sys.stdout.flush()


if __name__ == "__main__":
    main()
