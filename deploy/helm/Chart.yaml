apiVersion: v2
name: penstock
description: Delivers the row changes of a Postgres database from a replicated log
version: 0.9.0
appVersion: 0.9.0
# The pods are numbered from 1, like the nodes.
kubeVersion: ">=1.27.0-0"
