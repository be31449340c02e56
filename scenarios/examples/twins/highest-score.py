#!/usr/bin/env python3
"""A placement for evenkeel: each node draws a score for the partition, scaled by its weight. The highest win."""
import json
import math
import sys

DESCRIPTION = {"protocol": 1, "family": "placement"}
LEVELS = ["zone", "rack", "host"]


def fraction(text):
    """A hash between 0 and 1. Python's own hash() differs from one process to the next."""
    word = 0
    for byte in text.encode() + b"..":
        word = ((word ^ byte) * 0x85EBCA6B) & 0xFFFFFFFF
        word ^= word >> 15
    return (word + 0.5) / 0x100000000


def nearness(node, others):
    """The narrowest domain that it shares with one of them: 0 none, 1 a zone, 2 a rack, 3 a host."""
    for depth, level in enumerate(LEVELS):
        others = [other for other in others if other[level] == node[level]]
        if not others:
            return depth
    return 3


class Placement:
    def __init__(self, call):
        self.nodes = call["nodes"]

    def replicas(self, call):
        partition = call["partition"]
        ranked = sorted(self.nodes, key=lambda node: node["weight"] / math.log(fraction(f"{partition}/{node['id']}")))
        owners = []
        while len(owners) < call["count"]:
            best = min(ranked, key=lambda node: nearness(node, owners))
            shared = nearness(best, owners)
            ranked.remove(best)
            owners.append(best)
        return {"nodes": [node["id"] for node in owners], "degraded": LEVELS[shared - 1] if shared else None}


def main():
    placement = None
    for line in sys.stdin:
        call = json.loads(line)
        if call["call"] == "describe":
            answer = DESCRIPTION
        elif call["call"] == "create":
            placement = Placement(call)
        else:
            answer = getattr(placement, call["call"])(call)
        if "id" in call:
            # Standard output is for answers only. Print anything else to sys.stderr.
            sys.stdout.write(json.dumps({"id": call["id"], **answer}) + "\n")
            sys.stdout.flush()


if __name__ == "__main__":
    main()
