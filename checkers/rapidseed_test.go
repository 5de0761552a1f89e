package checkers

import _ "seedbed.example/internal/dev/rapidseed"
