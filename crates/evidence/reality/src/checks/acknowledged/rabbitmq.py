"""R8's RabbitMQ client. It reads one command a line, and ends each response with END."""

import sys

import pika

port, queue_type, delivery_mode = sys.argv[1:]
connection = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", int(port), heartbeat=0, stack_timeout=60))
channel = connection.channel()
# From now on, basic_publish returns only after the broker's confirm, and raises an exception after a nack.
channel.confirm_delivery()
properties = pika.BasicProperties(delivery_mode=pika.DeliveryMode[delivery_mode])

for line in sys.stdin:
    command, *arguments = line.split()
    if command == "create":
        channel.queue_declare("records", durable=True, arguments={"x-queue-type": queue_type})
    elif command == "write":
        channel.basic_publish("", "records", arguments[0], properties, mandatory=True)
    elif command == "read":
        while (body := channel.basic_get("records")[2]) is not None:
            print(body.decode())
    print("END", flush=True)
