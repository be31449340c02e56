#!/usr/bin/env python3
# The correct version of balancer-coin.faulty.py.
import json
import random
import sys

draws = {}
for line in sys.stdin:
    call = json.loads(line)
    answer = {}
    if call["call"] == "describe":
        answer = {"protocol": 1, "family": "balancer"}
    elif call["call"] == "create":
        draws[call["instance"]] = random.Random(call["seed"])
    elif call["call"] == "pick":
        fewest = min(each["inFlight"] for each in call["eligible"])
        for seen, each in enumerate(each for each in call["eligible"] if each["inFlight"] == fewest):
            if seen == 0 or draws[call["instance"]].random() < 1 / (seen + 1):
                answer = {"backend": each["id"]}
    if "id" in call:
        print(json.dumps({"id": call["id"], **answer}), flush=True)
