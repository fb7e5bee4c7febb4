# SPDX-License-Identifier: Apache-2.0
# The scripted broker, and a controller that deletes topics in a real ZooKeeper.
test_programs += tests/peer/peer tests/peer/controller
tests_peer_controller_SOURCES = tests/peer/controller.c tests/bench/answers.c
tests_peer_controller_CPPFLAGS = $(ZOOKEEPER_TEST_CPPFLAGS)
