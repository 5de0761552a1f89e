package choice

import _ "seedbed.example/internal/dev/rapidseed"
