"""Books each transfer as a debit and a credit, in a transaction with the transfer's offset."""
import sys

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

bootstrap, name, transfers, entries, partitions = sys.argv[1:]
TIMEOUT_S = 30


def book(consumer, producer):
    records = [record for record in consumer.consume(100, 0.01) if not record.error()]
    if not records:
        return
    producer.begin_transaction()
    next_offsets = {}
    for record in records:
        payer, payee, amount = record.value().decode().split()
        for account, sign in ((payer, "-"), (payee, "+")):
            entry = f"{record.key().decode()} {account} {sign}{amount}"
            producer.produce(entries, entry, account, int(account) % int(partitions))
        next_offsets[record.partition()] = record.offset() + 1
    offsets = [TopicPartition(transfers, *position) for position in next_offsets.items()]
    producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), TIMEOUT_S)
    producer.commit_transaction(TIMEOUT_S)


def work():
    """Ends with the first failure. New clients fence the old producer and read its offsets."""
    common = {"bootstrap.servers": bootstrap, "reconnect.backoff.max.ms": 200}
    producer = Producer({**common, "transactional.id": name})
    producer.init_transactions(TIMEOUT_S)
    consumer = Consumer(
        {**common, "group.id": name, "enable.auto.commit": False, "auto.offset.reset": "earliest"}
    )
    try:
        consumer.subscribe([transfers])
        while True:
            book(consumer, producer)
    finally:
        consumer.close()


while True:
    try:
        work()
    except KafkaException as failure:
        print("Starting new clients after", failure, file=sys.stderr, flush=True)
