package faults_test

import _ "seedbed.example/internal/dev/rapidseed"
