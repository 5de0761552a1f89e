package readers

import _ "seedbed.example/internal/dev/rapidseed"
