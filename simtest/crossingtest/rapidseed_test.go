package crossingtest

import _ "seedbed.example/internal/dev/rapidseed"
