package watch

import _ "seedbed.example/internal/dev/rapidseed"
