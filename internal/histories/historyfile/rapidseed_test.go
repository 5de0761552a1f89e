package historyfile

import _ "seedbed.example/internal/dev/rapidseed"
