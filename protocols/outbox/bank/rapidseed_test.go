package bank

import _ "seedbed.example/internal/dev/rapidseed"
