apiVersion: v2
name: streams
version: 1.0.0
