package primarybackup

import _ "seedbed.example/internal/dev/rapidseed"
