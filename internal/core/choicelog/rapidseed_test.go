package choicelog

import _ "seedbed.example/internal/dev/rapidseed"
