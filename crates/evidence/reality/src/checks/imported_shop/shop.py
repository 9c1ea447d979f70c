"""One service of R7's shop, as a WSGI application. SHOP_SERVICE holds its settings, in JSON.

It sleeps for a log-normal time, and then calls each of its dependencies in turn.
"""

import json
import os
import random
import time

import urllib3

SERVICE = json.loads(os.environ["SHOP_SERVICE"])
# The standard deviation of the logarithm of the service time.
SPREAD = 0.2

client = urllib3.PoolManager(timeout=SERVICE["timeout"], retries=urllib3.Retry(total=SERVICE["attempts"] - 1))


def application(environ, respond):
    time.sleep(SERVICE["median"] * random.lognormvariate(0, SPREAD))
    try:
        succeeded = all(client.request("GET", f"http://127.0.0.1:{port}/").status == 200 for port in SERVICE["calls"])
    except urllib3.exceptions.HTTPError:
        succeeded = False
    respond("200 OK" if succeeded else "503 Service Unavailable", [("Content-Length", "0")])
    return [b""]


def traced(application):
    from opentelemetry import trace
    from opentelemetry.exporter.otlp.json.file.trace_exporter import FileSpanExporter
    from opentelemetry.instrumentation.urllib3 import URLLib3Instrumentor
    from opentelemetry.instrumentation.wsgi import OpenTelemetryMiddleware
    from opentelemetry.sdk.resources import Resource
    from opentelemetry.sdk.trace import TracerProvider, sampling
    from opentelemetry.sdk.trace.export import SimpleSpanProcessor

    provider = TracerProvider(sampling.DEFAULT_ON, Resource({"service.name": SERVICE["name"]}))
    provider.add_span_processor(SimpleSpanProcessor(FileSpanExporter(SERVICE["traces"])))
    trace.set_tracer_provider(provider)
    URLLib3Instrumentor().instrument()
    return OpenTelemetryMiddleware(application)


def record_worker():
    """Tells the check which processes to pause."""
    with open(SERVICE["pids"], "a") as file:
        print(os.getpid(), file=file)


os.register_at_fork(after_in_child=record_worker)
if SERVICE["traces"]:
    application = traced(application)
