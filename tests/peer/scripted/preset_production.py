# SPDX-License-Identifier: Apache-2.0
"""A cluster with the names and sizes of production, in ZooKeeper mode.

It has 30 brokers in three racks, each with six log dirs. Its 2,000 topics and 200 groups have names of 60 to
120 characters that differ in the middle, as those of Kafka Streams and Debezium do. The last broker is down,
so it blocks the deletion of BLOCKED. Some replicas move between brokers, and one between log dirs.
"""
import itertools
import random

from .state import Broker, Cluster, Group, Log, Member, Partition, Topic

FIRST_BROKER, BROKERS, TOPICS, GROUPS = 1001, 30, 2000, 200
RACKS = ["eu-central-1a", "eu-central-1b", "eu-central-1c"]
DIRS = [f"/var/lib/kafka/volumes/nvme-d{number}/kafka-logs/data" for number in (1, 2, 3, 10, 11, 12)]
BLOCKED = "payments-fraud-detection-prod-v0-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog"
MIB = 2**20

TEAMS = {"payments": ["fraud-detection", "fraud-scoring", "settlement-ledger"],
         "checkout": ["basket-enrichment", "order-validation"],
         "logistics": ["route-optimization", "parcel-tracking", "parcel-tracking-archive"],
         "identity": ["session-analytics", "consent-management"]}
APPLICATIONS = [f"{team}-{job}-{stage}-{version}" for team, jobs in TEAMS.items() for job in jobs
                for stage in ("prod", "staging") for version in ("v1", "v2")]
STORES = [f"{operator}-{number:010}-{kind}" for number in (3, 7, 13, 31)
          for operator, kind in [("KSTREAM-AGGREGATE-STATE-STORE", "changelog"),
                                 ("KSTREAM-AGGREGATE-STATE-STORE", "repartition"),
                                 ("KSTREAM-JOINTHIS", "store-changelog"),
                                 ("KSTREAM-JOINOTHER", "store-changelog"),
                                 ("KTABLE-SUPPRESS-STATE-STORE", "changelog")]]
TABLES = ["customer_addresses", "customer_address_history", "order_line_items", "order_line_item_discounts",
          "payment_authorizations", "shipment_events"]


def topic_names():
    streams = [f"{application}-{store}" for application in APPLICATIONS for store in STORES]
    captures = (f"debezium.eu-central-1.prod.aurora-postgres-commerce-shard-{shard:03}.public.{table}.cdc"
                for shard in itertools.count() for table in TABLES)
    return [BLOCKED, *streams, *itertools.islice(captures, TOPICS - len(streams) - 1)]


def broker(place):
    number = FIRST_BROKER + place
    host = f"b-{place + 1}.commerce-platform-prod.x7k2qp.c4.kafka.eu-central-1.cloud.example"
    return number, Broker(up=place < BROKERS - 1, rack=RACKS[place % len(RACKS)], address=f"{host}:9092",
                          log_dirs=dict.fromkeys(DIRS, "share"))


def partition(chance):
    """One replica in each rack, and none on the broker that is down."""
    places = [chance.choice(range(rack, BROKERS - 1, len(RACKS))) for rack in range(len(RACKS))]
    chance.shuffle(places)
    replicas = [FIRST_BROKER + place for place in places]
    return Partition(replicas=replicas, size=chance.randrange(20, 9000) * MIB)


def group(number, name, topic):
    """Every tenth group has stopped with unread records."""
    reads = {name: list(topic.partitions)}
    is_stopped = number % 10 == 0
    return Group(offsets={name: dict.fromkeys(topic.partitions, 40 if is_stopped else 100)},
                 members={} if is_stopped else {"member": Member(partitions=reads)})


def start():
    chance = random.Random(1)
    names = topic_names()
    topics = {name: Topic({number: partition(chance) for number in range(1 + place % 3)})
              for place, name in enumerate(names)}
    topics[BLOCKED] = Topic({0: Partition(replicas=[1001, 1002, FIRST_BROKER + BROKERS - 1])})
    for name in names[1:42:10]:
        copy = {1004: Log(size=1200 * MIB)}
        topics[name] = Topic({0: Partition(replicas=[1004, 1002, 1003, 1001], isr=[1001, 1002, 1003],
                                           adding=[1004], removing=[1001], size=4000 * MIB, logs=copy)})
    topics[names[2]] = Topic({0: Partition(replicas=[1007, 1008, 1009], size=4000 * MIB,
                                           logs={1007: Log(dir=DIRS[0], future_dir=DIRS[3])})})
    groups = {f"connect-warehouse-loader-prod-shard-{number:03}-exactly-once-sink-consumer-group":
              group(number, name, topics[name]) for number, name in enumerate(names[-GROUPS:])}
    return Cluster(controller=FIRST_BROKER, brokers=dict(map(broker, range(BROKERS))), topics=topics,
                   groups=groups, ends_deletions=False, ends_moves=False)
