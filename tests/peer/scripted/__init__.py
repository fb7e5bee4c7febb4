# SPDX-License-Identifier: Apache-2.0
"""The scripted cluster, whose state is data. See tests/README.md#a-scripted-test."""
