package lsm

import _ "seedbed.example/internal/dev/rapidseed"
