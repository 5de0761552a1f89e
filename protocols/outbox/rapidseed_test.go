package outbox

import _ "seedbed.example/internal/dev/rapidseed"
