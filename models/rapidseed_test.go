package models

import _ "seedbed.example/internal/dev/rapidseed"
