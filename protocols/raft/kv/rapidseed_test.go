package kv

import _ "seedbed.example/internal/dev/rapidseed"
