package paxos

import _ "seedbed.example/internal/dev/rapidseed"
