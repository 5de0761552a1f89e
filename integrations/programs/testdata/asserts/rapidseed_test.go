package main

import _ "seedbed.example/internal/dev/rapidseed"
