module seedbed.example/integrations/services

go 1.26.0

require (
	google.golang.org/grpc v1.85.0
	seedbed.example v0.0.0
)

require github.com/gofrs/flock v0.12.1 // indirect

require (
	github.com/sony/gobreaker/v2 v2.4.0
	golang.org/x/net v0.60.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	golang.org/x/text v0.42.0 // indirect
	google.golang.org/genproto/googleapis/rpc v0.0.0-20260817212433-ac3dfec99bb1 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)

replace seedbed.example => ../..
