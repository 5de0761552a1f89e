package historyfile

import (
	"bytes"
	"fmt"
	"testing"
)

// BenchmarkDecode reads 100,000 operations on 1,000 keys, half of which write a new value.
func BenchmarkDecode(b *testing.B) {
	const operations = 100_000
	for _, test := range []struct {
		format      Format
		write, read string // with the client, the time, the key and the value
	}{
		{JSONLines, `{"client":%d,"at":%d,"event":"invoke","f":"write","key":"k%d","value":"%d"}
{"client":%[1]d,"at":%[2]d,"event":"ok"}
`, `{"client":%d,"at":%d,"event":"invoke","f":"read","key":"k%d"}
{"client":%[1]d,"at":%[2]d,"event":"ok","found":true,"value":"%[4]d"}
`},
		{JepsenEDN, `{:time %[2]d, :type :invoke, :process %[1]d, :f :write, :value [%[3]d %[4]d]}
{:time %[2]d, :type :ok, :process %[1]d, :f :write, :value [%[3]d %[4]d]}
`, `{:time %[2]d, :type :invoke, :process %[1]d, :f :read, :value [%[3]d nil]}
{:time %[2]d, :type :ok, :process %[1]d, :f :read, :value [%[3]d %[4]d]}
`},
	} {
		var text []byte
		for i := range operations {
			text = fmt.Appendf(text, []string{test.write, test.read}[i%2], i%10, int64(i)*1e6, i/2%1000, i/2)
		}
		b.Run(string(test.format), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if r, err := Decode(bytes.NewReader(text), test.format); err != nil || r.History.Len() != operations {
					b.Fatal(err)
				}
			}
		})
	}
}
