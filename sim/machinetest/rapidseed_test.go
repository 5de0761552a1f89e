package machinetest

import _ "seedbed.example/internal/dev/rapidseed"
