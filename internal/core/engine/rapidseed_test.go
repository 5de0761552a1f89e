package engine

import _ "seedbed.example/internal/dev/rapidseed"
