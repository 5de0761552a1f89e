package explore

import _ "seedbed.example/internal/dev/rapidseed"
