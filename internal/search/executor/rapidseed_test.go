package executor

import _ "seedbed.example/internal/dev/rapidseed"
