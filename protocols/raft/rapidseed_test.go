package raft

import _ "seedbed.example/internal/dev/rapidseed"
