package replog

import _ "seedbed.example/internal/dev/rapidseed"
