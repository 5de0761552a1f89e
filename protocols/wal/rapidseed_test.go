package wal

import _ "seedbed.example/internal/dev/rapidseed"
