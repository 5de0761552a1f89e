package saga

import _ "seedbed.example/internal/dev/rapidseed"
