#!/usr/bin/env python3
"""A rebalancer for evenkeel: empties leaving nodes, then moves replicas from nodes above their share to those below."""
import json
import sys

DESCRIPTION = {"protocol": 1, "family": "rebalancer", "options": {"holdMs": 10000}}


def nearness(node, others):
    """The narrowest domain that it shares with one of them: 0 none, 1 a zone, 2 a rack, 3 a host."""
    for depth, level in enumerate(["zone", "rack", "host"]):
        others = [other for other in others if other[level] == node[level]]
        if not others:
            return depth
    return 3


class Rebalancer:
    def __init__(self, call):
        self.hold_ms = call["options"]["holdMs"]

    def plan(self, call):
        partitions = call["view"]["partitions"]
        members = {node["id"]: node for node in call["view"]["nodes"] if node["membership"] != "draining"}
        # Bytes above each member's share. Open moves count as done, or they would be planned again.
        excess = dict.fromkeys(members, 0)
        total = 0
        for partition in partitions:
            for owner in partition["replicas"] + partition["joining"]:
                if owner != partition.get("leaving"):
                    excess[owner] = excess.get(owner, 0) + partition["bytes"]
                    total += partition["bytes"]
        weights = sum(node["weight"] for node in members.values())
        for name, node in members.items():
            excess[name] -= total * node["weight"] / weights

        moves = {}
        for draining in (True, False):
            for partition in partitions:
                number, replicas, size = partition["number"], partition["replicas"], partition["bytes"]
                for source in replicas:
                    if partition["joining"] or number in moves or draining == (source in members):
                        continue
                    # Neither node may cross its share, or replicas would move back and forth.
                    if not draining and not 0 < size <= excess[source]:
                        continue
                    staying = [members[owner] for owner in replicas if owner != source and owner in members]
                    takers = [
                        (nearness(node, staying), excess[name], name)
                        for name, node in members.items()
                        if node["accepts"] and name not in replicas
                        if draining or (size <= -excess[name] and name != partition.get("barredFrom"))
                    ]
                    near, _, to = min(takers, default=(0, 0, None))
                    if to is None or (not draining and near > nearness(members[source], staying)):
                        continue
                    cause, why = ("drain", "is leaving") if draining else ("load", "holds more than its share")
                    move = {"partition": number, "from": source, "to": to, "cause": cause, "why": f"{source} {why}"}
                    if not draining and partition["movedMs"] is not None:
                        move["notBeforeMs"] = partition["movedMs"] + self.hold_ms
                    moves[number] = move
                    excess[source] -= size
                    excess[to] += size
        return {"moves": list(moves.values())}


def main():
    rebalancer = None
    for line in sys.stdin:
        call = json.loads(line)
        if call["call"] == "describe":
            answer = DESCRIPTION
        elif call["call"] == "create":
            rebalancer = Rebalancer(call)
        else:
            answer = getattr(rebalancer, call["call"])(call)
        if "id" in call:
            # Standard output is for answers only. Print anything else to sys.stderr.
            sys.stdout.write(json.dumps({"id": call["id"], **answer}) + "\n")
            sys.stdout.flush()


if __name__ == "__main__":
    main()
