package fleet

import _ "seedbed.example/internal/dev/rapidseed"
