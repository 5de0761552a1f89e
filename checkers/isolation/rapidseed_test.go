package isolation

import _ "seedbed.example/internal/dev/rapidseed"
