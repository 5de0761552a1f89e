package strategy

import _ "seedbed.example/internal/dev/rapidseed"
