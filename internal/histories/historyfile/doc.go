// Package historyfile reads recorded histories.
//
// [Decode] reads the JSON lines described below, Jepsen's and Maelstrom's
// histories in EDN, in JSON and in logs, and the key-value logs of Porcupine.
// [Detect] finds out the format of a file.
//
// # JSON lines
//
// A file has one JSON object per line, in UTF-8. This is a complete example:
//
//	{"seedbed-history":1,"model":"kv"}
//	{"client":1,"at":1200000,"event":"invoke","f":"write","key":"x","value":"1"}
//	{"client":2,"at":1300000,"event":"invoke","f":"read","key":"x"}
//	{"client":1,"at":3400000,"event":"ok"}
//	{"client":2,"at":3500000,"event":"ok","found":true,"value":"1"}
//	{"client":2,"at":3600000,"event":"invoke","f":"cas","key":"x","old":"1","value":"2"}
//	{"client":2,"at":9100000,"event":"unknown"}
//
// The first line is the header. It may be left out:
//
//	seedbed-history  required: the version of the format, 1
//	model            optional: the model to check the history with, such as kv
//	events           optional: the number of lines after the header, to
//	                 detect truncated files
//
// Without a model in the header, pass it to the command:
// seedbed check FILE --model kv.
//
// Each other line is an event: the call of an operation, or its return. All
// events have these fields:
//
//	client  an integer that identifies the client
//	at      nanoseconds since the start of the recording, an integer;
//	        or in all events a time of RFC 3339: "2026-01-02T10:00:00.5Z"
//	event   "invoke" for a call; "ok", "fail" or "unknown" for a return,
//	        depending on the outcome
//
// Events are in the order in which they happened, and at never decreases. So
// take all times from one clock, preferably a monotonic one, and merge the
// events of all clients before you write them. Times of RFC 3339, and nanoseconds
// since 1970, are counted from the first event.
//
// A client has at most one operation at a time. A return belongs to the last
// call of the same client and need not repeat its fields. After an event
// "unknown" the client may call the next operation. A call without a return
// counts as unknown. If an application has concurrent requests, record each of
// its threads or connections as a client.
//
// A call also has the field f, the name of the operation, and the fields of
// that operation. An event "ok" has the fields of the answer. Events "fail" and
// "unknown" need no other fields.
//
//	f         call              ok            operation
//	read                        found, value  read a value
//	write     value                           set a value
//	append    value                           append to a value or list
//	cas       old, value        applied       replace old by value
//	delete                                    delete a value
//	propose   value             found, value  propose a value, get the decided one
//	enqueue   value                           add to the end of a queue
//	dequeue                     found, value  remove the front of a queue
//	add       amount                          add to a counter
//	deposit   to, amount                      add money to an account
//	transfer  from, to, amount  applied       move money between accounts
//	acquire   value             found, value  acquire a lock, get a fencing token
//	release   value                           release a lock
//	txn       value             value         read, write and append to several objects
//	insert    value                           add an element to a set
//	drain                       found, value  remove all values from a queue: [a b]
//	generate                    found, value  get a unique ID
//	send      value             value         append to logs: x=a, y=b; with offsets: x=a@0, y=b@7
//	poll                        value         get the next records of logs: x=a@0, x=c@1
//	send-poll value             value         both in one transaction; the records sent come first
//	assign    value                           choose the logs to poll: [x y]
//	subscribe value                           the same, but the server may move the positions
//
// All these fields are required, with one exception: if found is false, because
// there was no value, value is left out. Their types:
//
//	old, value, from, to  strings or numbers; 42, 42.0 and "42" are the same
//	amount                a 64-bit integer
//	found                 true or false: whether there was a value
//	applied               true or false: whether a cas found the old value, or
//	                      an account had enough money for a transfer
//
// Calls of all operations may have the field key, a string. It names the
// register, key, list, queue, counter, bank, lock or set of registers; objects
// with different keys are independent. Without it the key is "".
//
// By default, all objects are empty when the recording starts: reads find nothing, counters and accounts are
// 0, and locks are free. If registers have initial values, begin with writes of those values, or pass
// --initial.
//
// The value of an acquire or release is the owner; if locks have no owners, it is "".
// An operation that a lock refuses ends with the event "fail". If the answer has a
// fencing token, an integer, it is the value and found is true.
//
// The value of a txn is its micro-operations: "r x, w y 1, append z 2" reads the register x, writes 1 to
// y and appends 2 to the list z. The answer repeats them with the values read,
// "r x 7, w y 1, append z 2"; "r x" if there was none. A list is read as "r z [1 2]". Names
// have no spaces, values no comma before a space, and elements neither spaces nor brackets.
// history.Transaction and history.Answer return such values.
//
// In the answer of a transaction with several polls, a bar separates the polls: "x=a@0 | x=b@1". A record
// after a rebalance is marked: "x=b@1, x=a@0 rebalanced". The events "fail" and "unknown" of an operation on
// logs may have such a value too, with the offsets and records that the client had by then.
//
// The call of a read or an assign may have "final":true: see history.Input.Final.
//
// Reads of some models return composed values: a list is its elements,
// separated by spaces ("a b c"), a counter is a decimal number ("42"), and a
// bank is all accounts that are not 0, sorted by name ("alice=3 bob=7").
//
// The layout is free: objects may span several lines, or be in one array, and comments and trailing commas
// are allowed. Integers may be written as strings. If an answer lacks the field found, found is true unless
// the value is null. A field that an event does not use may be null, "", 0 or false. Extra fields are ignored
// and named in a note.
//
// These are errors: an extra field that resembles a missing one, such as "Key" or "time"; a
// repeated field; a return that repeats its call with other values; and an event longer than
// 1 MiB.
//
// # Jepsen and Porcupine
//
// Jepsen and Maelstrom write the same events in several formats:
//
//	jepsen-edn   history.edn: {:process 0, :type :invoke, :f :write, :value 1}, with or
//	             without tags, and in a vector or not
//	jepsen-json  the same in JSON, with strings for keywords, as elle-cli reads it
//	jepsen-log   history.txt, jepsen.log, or the output on the console: 0 :invoke :write 1
//
// Prefer history.edn, because the logs have no times of events, no :final?, no :rebalance-log and no
// :seek-to-beginning?. So in a log, each :assign resets its client's positions. Only events of the loggers
// jepsen.util and jepsen.print are read. In history.txt, an error's continuation lines are ignored with a
// note, unless they begin with an integer and a type. Terminal colors are removed.
//
// The events are of one of these workloads, which also gives the default model:
//
//	registers     :read, :write, :cas [OLD NEW]; in a key-value store of strings also
//	              :append and :delete
//	locks         :acquire, :release; any values are ignored
//	transactions  :txn [[:r KEY VALUE] [:w KEY VALUE] [:append KEY VALUE] ...], also
//	              without :f, or with :read and :write for :r and :w; or :read or :write
//	              with such a vector, as in long fork, or with a map {KEY VALUE ...}
//	counters      :add INTEGER, :read
//	sets          :add or :broadcast ELEMENT, :read of a vector or set
//	queues        :enqueue, :dequeue, :drain of a vector
//	banks         :transfer {:from A, :to B, :amount N}, :read of {ACCOUNT BALANCE ...}
//	unique IDs    :generate
//	Kafka's logs  :send, :poll or :txn with [:send KEY VALUE] and [:poll];
//	              :assign, :subscribe, :crash
//
// The model says whether an :add is of a counter or of a set. Without a model, the reads decide.
//
// If there are many objects, a value [KEY VALUE] belongs to the one named KEY. But if a set or queue is read
// without a key, such pairs are its elements. Values are kept as written: 1 and "1" differ, but the order in
// maps and sets has no meaning. The value in a read's call is ignored. A read of nil has found nothing,
// unless nil is written to that register or a :cas expects it. Then nil is a value, and the history begins
// with a write of it by client -1. A transaction cannot write nil.
//
// Outcome :info is read as Unknown, and :fail as Failed. In old logs, whose lines begin with
// "INFO jepsen.util -", :fail of a :cas with its two values and no error means that another value was
// found; it is read as OK and not applied.
//
// The process of a client is a number. Events of :nemesis and other keywords are ignored, with a note
// unless they are faults of the nemesis. If no event has a process, calls and returns must alternate.
//
// The order of lines is the order of events. Missing times are 0. If times decrease, as Jepsen's do a little,
// the history is also checked in the order of its times. It is an error if one order holds and the other is
// violated. A note says if a process's time decreases, or if times and lines put two operations in opposite
// orders.
//
// In these cases, Seedbed may have misread the file. A note names the first line of each case, and the
// verdict of "seedbed check" is unknown:
//
//   - A process named by a keyword accesses data, in an event other than an :info. If it only
//     reads, a violation still counts. For the nemesis, only changes of registers, locks and transactions
//     count, since faults may have names such as :crash and :add.
//   - An answer has no :value, but a key such as :result or :val.
//   - Operations have different values for :key, which only Porcupine's logs use.
//   - The :index of an event without a time decreases.
//   - A log has operations of another logger, or a line that looks like a damaged operation.
//   - A :rebalance-log is malformed, or a Kafka operation's :info or :fail has malformed micro-operations.
//     A violation still counts.
//
// Porcupine's key-value logs (porcupine-kv) have the functions :get, :put and :append, and a :key.
package historyfile
