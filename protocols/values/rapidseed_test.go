package values

import _ "seedbed.example/internal/dev/rapidseed"
