package live

import _ "seedbed.example/internal/dev/rapidseed"
