"""Drives botocore against an in-process fake, in virtual time. `check.py` describes the input and output.

The fake replaces the HTTP layer, so it raises that layer's `ReadTimeoutError` itself.
"""

import heapq
import itertools
import json
import os
import random
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import botocore.session
from botocore.awsrequest import AWSResponse
from botocore.config import Config
from botocore.exceptions import ClientError, ReadTimeoutError

TIMEOUT_S = 1
SUCCESS = b"<GetCallerIdentityResponse><GetCallerIdentityResult/></GetCallerIdentityResponse>"


class Clock:
    """Runs one thread at a time. When that thread sleeps or ends, the clock jumps to the next that is due."""

    def __init__(self):
        self.now, self.due, self.order = 0, [], itertools.count()

    def sleep(self, seconds):
        alarm = self.alarm(seconds)
        self.advance()
        alarm.wait()

    def alarm(self, seconds):
        alarm = threading.Event()
        heapq.heappush(self.due, (self.now + seconds, next(self.order), alarm))
        return alarm

    def advance(self):
        if self.due:
            self.now, _, alarm = heapq.heappop(self.due)
            alarm.set()


def run(session, script):
    (stall_from, stall_to), requests = script
    clock, current = Clock(), threading.local()
    time.sleep = clock.sleep

    def respond(request, **_):
        reply = current.replies[current.attempts]
        current.attempts += 1
        if reply is None or reply[0] >= TIMEOUT_S * 1000 or stall_from <= clock.now * 1000 < stall_to:
            clock.sleep(TIMEOUT_S)
            raise ReadTimeoutError(endpoint_url=request.url)
        delay, ok = reply
        clock.sleep(delay / 1000)
        body = SimpleNamespace(stream=lambda: [SUCCESS if ok else b""])
        return AWSResponse(request.url, 200 if ok else 500, {}, body)

    def call(alarm, replies):
        alarm.wait()
        current.replies, current.attempts = replies, 0
        try:
            client.get_caller_identity()
            return True, current.attempts
        except (ClientError, ReadTimeoutError):
            return False, current.attempts
        finally:
            clock.advance()

    client = session.create_client(
        "sts",
        region_name="fake",
        endpoint_url="http://127.0.0.1",
        aws_access_key_id="fake",
        aws_secret_access_key="fake",
        config=Config(read_timeout=TIMEOUT_S),
    )
    client.meta.events.register("before-send", respond)
    calls = []
    with ThreadPoolExecutor(len(requests)) as threads:
        for arrival, replies in requests:
            clock.sleep(arrival / 1000 - clock.now)
            calls.append(threads.submit(call, clock.alarm(0), replies))
        clock.advance()
    return [call.result() for call in calls]


# Ignore the user's AWS settings, and never look for instance metadata.
for name in [name for name in os.environ if name.startswith("AWS_")]:
    del os.environ[name]
os.environ.update(AWS_CONFIG_FILE=os.devnull, AWS_SHARED_CREDENTIALS_FILE=os.devnull, AWS_EC2_METADATA_DISABLED="true")
random.seed(1)
shared_session = botocore.session.get_session()
json.dump([run(shared_session, script) for script in json.load(sys.stdin)], sys.stdout)
