apiVersion: v2
name: jangada
description: A MapReduce engine whose coordinator cannot be lost
version: 0.1.0
appVersion: 0.1.0
