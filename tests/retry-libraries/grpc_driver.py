"""Drives grpcio against a fake on loopback, in real time. `check.py` describes the input and output."""

import asyncio
import gc
import json
import sys
import time

import grpc

# The examples in gRFC A6.
SERVICE_CONFIG = {
    "methodConfig": [
        {
            "name": [{"service": "Fake"}],
            "retryPolicy": {
                "maxAttempts": 4,
                "initialBackoff": "0.1s",
                "maxBackoff": "1s",
                "backoffMultiplier": 2,
                "retryableStatusCodes": ["UNAVAILABLE"],
            },
        }
    ],
    "retryThrottling": {"maxTokens": 10, "tokenRatio": 0.1},
}
OPTIONS = [("grpc.service_config", json.dumps(SERVICE_CONFIG)), ("grpc.enable_http_proxy", 0)]

# Few enough to leave most of a core idle, because a late response would count as a timeout.
CONCURRENT_CLIENTS = 4
MAX_LAG_MS = 700


async def run(script, turn):
    (stall_from, stall_to), requests = script
    attempts = [0] * len(requests)

    def now():
        return (time.monotonic() - start) * 1000

    async def respond(message, context):
        number = int(message)
        reply = requests[number][1][attempts[number]]
        attempts[number] += 1
        if reply is None or stall_from <= now() < stall_to:
            await asyncio.Event().wait()
        delay, ok = reply
        await asyncio.sleep(delay / 1000)
        if not ok:
            await context.abort(grpc.StatusCode.UNAVAILABLE)
        return b""

    async def call(method, number):
        try:
            await method(b"%d" % number, timeout=1)
        except grpc.aio.AioRpcError:
            return False
        return True

    async with turn:
        handler = grpc.method_handlers_generic_handler("Fake", {"Get": grpc.unary_unary_rpc_method_handler(respond)})
        server = grpc.aio.server(handlers=[handler])
        port = server.add_insecure_port("127.0.0.1:0")
        await server.start()
        async with grpc.aio.insecure_channel(f"ipv4:127.0.0.1:{port}", OPTIONS) as channel:
            await asyncio.wait_for(channel.channel_ready(), 30)
            method, start, calls = channel.unary_unary("/Fake/Get"), time.monotonic(), []
            for number, (arrival, _) in enumerate(requests):
                await asyncio.sleep((arrival - now()) / 1000)
                if now() - arrival > MAX_LAG_MS:
                    raise RuntimeError("the machine is too busy to measure grpcio; try again when it is idle")
                calls.append(asyncio.create_task(call(method, number)))
            succeeded = await asyncio.gather(*calls)
        await server.stop(None)
    return list(zip(succeeded, attempts))


async def main():
    turn = asyncio.Semaphore(CONCURRENT_CLIENTS)
    scripts = json.load(sys.stdin)
    # Scanning the scripts would lengthen every GC pause.
    gc.freeze()
    json.dump(await asyncio.gather(*(run(script, turn) for script in scripts)), sys.stdout)


asyncio.run(main())
