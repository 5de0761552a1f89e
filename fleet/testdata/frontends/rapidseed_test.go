package frontends

import _ "seedbed.example/internal/dev/rapidseed"
