package machine

import "compress/lzw"

// An HPACK decodes the header blocks of one direction of an HTTP/2 connection, in their order.
type HPACK = func(block []byte, field func(name, value string)) error

// NewHPACK returns the decoder of the standard library, which the overlay makes available. It returns nil in a binary
// that is not fit for machines.
func NewHPACK() HPACK {
	lender, ok := any(lzw.LSB).(interface{ SeedbedHPACK() HPACK })
	if !ok {
		return nil
	}
	return lender.SeedbedHPACK()
}
