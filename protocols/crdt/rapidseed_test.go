package crdt

import _ "seedbed.example/internal/dev/rapidseed"
