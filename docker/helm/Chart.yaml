apiVersion: v2
name: jangada
description: A MapReduce engine with a replicated, fault-tolerant coordinator
version: 0.0.0
appVersion: 0.0.0
kubeVersion: ">=1.27.0-0"
