package partition

import _ "seedbed.example/internal/dev/rapidseed"
