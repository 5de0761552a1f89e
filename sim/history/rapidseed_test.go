package history

import _ "seedbed.example/internal/dev/rapidseed"
