package dynamo

import _ "seedbed.example/internal/dev/rapidseed"
