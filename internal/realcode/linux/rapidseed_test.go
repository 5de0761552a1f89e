package linux_test

import _ "seedbed.example/internal/dev/rapidseed"
